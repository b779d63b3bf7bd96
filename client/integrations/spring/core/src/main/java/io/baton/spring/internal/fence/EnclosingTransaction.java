package io.baton.spring.internal.fence;

import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.FencingToken;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Keeps a {@link FenceScope} open until the commit of a Spring transaction that began before the
 * scope was opened.
 */
final class EnclosingTransaction {
  private static final boolean SPRING_TX =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronization",
          EnclosingTransaction.class.getClassLoader());

  private EnclosingTransaction() {}

  static boolean exists() {
    return SPRING_TX && TransactionSynchronizationManager.isSynchronizationActive();
  }

  static void fenceCommit(FencingToken token) {
    if (exists()) {
      CommitScope.register(token);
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
      scope = FenceScope.enter(token);
    }

    @Override
    public void afterCompletion(int status) {
      if (scope != null) {
        scope.close();
      }
    }
  }
}
