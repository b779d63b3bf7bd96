package io.baton.spring.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Extends a guard to the end of a Spring transaction that began before the guarded method. */
public final class EnclosingTransaction {
  private static final boolean SPRING_TX =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronization",
          EnclosingTransaction.class.getClassLoader());

  private EnclosingTransaction() {}

  /** Returns whether this thread is in a Spring transaction. */
  public static boolean exists() {
    return SPRING_TX && TransactionSynchronizationManager.isSynchronizationActive();
  }

  /** Fences the commit of this thread's transaction, if there is one. */
  public static void fenceCommit(FencingToken token) {
    if (exists()) {
      CommitScope.register(token);
    }
  }

  /** Runs the action when this thread's transaction has ended, or now if there is none. */
  public static void afterEnd(Runnable action) {
    if (exists()) {
      AfterEnd.register(action);
    } else {
      action.run();
    }
  }

  /** This class is loaded only if spring-tx is present. */
  private record AfterEnd(Runnable action) implements TransactionSynchronization {
    static void register(Runnable action) {
      TransactionSynchronizationManager.registerSynchronization(new AfterEnd(action));
    }

    @Override
    public void afterCompletion(int status) {
      action.run();
    }
  }

  /**
   * Holds the code that depends on Spring's transaction support. This class is loaded only if
   * spring-tx is present.
   */
  private static final class CommitScope implements TransactionSynchronization {
    private final FencingToken token;
    private @Nullable FenceScope scope;

    private CommitScope(FencingToken token) {
      this.token = token;
    }

    static void register(FencingToken token) {
      if (TransactionSynchronizationManager.getSynchronizations().stream()
          .noneMatch(each -> each instanceof CommitScope other && other.token.equals(token))) {
        TransactionSynchronizationManager.registerSynchronization(new CommitScope(token));
      }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
      scope =
          ThreadScope.open(
              new FenceScope(token),
              frame ->
                  PlatformTransactionManager.class.isAssignableFrom(frame.getDeclaringClass())
                      && frame.getMethodName().equals("commit"));
    }

    @Override
    public void afterCompletion(int status) {
      if (scope != null) {
        scope.close();
      }
    }
  }
}
