package io.baton.spring.internal.fence;

import io.baton.agent.job.JobRun;
import io.baton.agent.lock.LockLostException;
import io.baton.fence.jdbc.Fence;
import io.baton.spring.internal.FenceScope;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.RunScope;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts a JDBC connection, and checks the thread's {@linkplain FenceScope fencing tokens} in
 * each transaction. Because this happens below Spring's transaction managers, it applies equally to
 * JDBC, JPA and any other library, and to statements outside a transaction.
 *
 * <p>A token is checked before the first statement that runs under it. A transaction may have begun
 * before the token's scope, so the commit checks any tokens that have not been checked yet. Like
 * the connection, an instance is used by one thread at a time.
 */
final class FencedConnection implements InvocationHandler {
  /** The execution of one statement. */
  interface Execution {
    @Nullable Object run() throws Throwable;
  }

  /** Stores a due time in the open transaction. {@code unwrap} finds it behind other proxies. */
  interface DueTimeStore {
    /** Returns false if the due time has already committed. */
    boolean record(FencingToken token, JobRun run) throws SQLException;
  }

  /** The class of SQLSTATEs with which a database reports that it has rolled back. */
  private static final String TRANSACTION_ROLLBACK = "40";

  private final Connection target;
  private final DatabaseFences fences;

  /** The tokens under which the current transaction has executed statements. */
  private final Set<FencingToken> used = new LinkedHashSet<>();

  /** The tokens whose fence lock the current transaction holds. */
  private final Set<FencingToken> checked = new HashSet<>();

  private boolean inTransaction;

  private FencedConnection(Connection target, DatabaseFences fences) {
    this.target = target;
    this.fences = fences;
  }

  static Connection wrap(Connection target, DatabaseFences fences) {
    return JdbcProxies.create(Connection.class, new FencedConnection(target, fences));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    switch (method.getName()) {
      case "commit" -> beforeCommit();
      case "setAutoCommit" -> {
        // Turning auto-commit on commits the open transaction.
        if (Objects.requireNonNull(arguments)[0].equals(true)) {
          beforeCommit();
        }
      }
      case "setSavepoint" -> {
        // Check the tokens before the savepoint is set, so that a rollback to this savepoint keeps
        // the fence's lock.
        if (!target.getAutoCommit()) {
          check(FenceScope.tokens());
        }
      }
      case "rollback" -> {
        // A rollback to a savepoint releases the locks that were taken after it.
        checked.clear();
        if (method.getParameterCount() == 0) {
          forgetTransaction();
        }
      }
      case "isWrapperFor", "unwrap" -> {
        if (DueTimeStore.class.equals(Objects.requireNonNull(arguments)[0])) {
          DueTimeStore store = this::recordDueTime;
          return method.getName().equals("unwrap") ? store : true;
        }
      }
      default -> {}
    }
    Object result = JdbcProxies.forward(proxy, target, method, arguments);
    return result instanceof Statement statement
        ? FencedStatement.wrap(statement, method.getReturnType(), this, (Connection) proxy)
        : result;
  }

  /** Executes a statement, after checking the tokens that this transaction has not checked yet. */
  @Nullable Object execute(Statement statement, Execution execution) throws Throwable {
    List<FencingToken> tokens = FenceScope.tokens();
    if (target.getAutoCommit()) {
      return tokens.isEmpty() ? execution.run() : executeAlone(statement, execution);
    }
    inTransaction = true;
    check(tokens);
    try {
      return execution.run();
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith(TRANSACTION_ROLLBACK)) {
        // The fence's locks are gone. A caller that goes on is in a new transaction.
        checked.clear();
      }
      throw e;
    }
  }

  /**
   * Executes an auto-commit statement in its own transaction, because the fence check needs a
   * transaction.
   */
  private @Nullable Object executeAlone(Statement statement, Execution execution) throws Throwable {
    // The commit would close a cursor, so the driver has to fetch the whole result.
    statement.setFetchSize(0);
    target.setAutoCommit(false);
    Object result;
    try {
      check(FenceScope.tokens());
      result = execution.run();
      checkRunTime();
      target.commit();
    } catch (Throwable failure) {
      try {
        target.rollback();
        target.setAutoCommit(true);
      } catch (SQLException broken) {
        failure.addSuppressed(broken);
      }
      throw failure;
    } finally {
      forgetTransaction();
    }
    target.setAutoCommit(true);
    return result;
  }

  private boolean recordDueTime(FencingToken token, JobRun run) throws SQLException {
    inTransaction = true;
    used.add(token);
    Fence fence = fences.of(token);
    boolean recorded =
        run.isScheduled()
            ? fence.recordDueTime(target, token.epoch(), run.dueTime())
            : fence.recordRequestedRun(target, token.epoch(), run.dueTime());
    checked.add(token);
    return recorded;
  }

  private void beforeCommit() throws SQLException {
    try {
      if (inTransaction) {
        check(FenceScope.tokens());
        checkRunTime();
      }
    } catch (SQLException | RuntimeException failure) {
      try {
        target.rollback();
      } catch (SQLException broken) {
        failure.addSuppressed(broken);
      }
      throw failure;
    } finally {
      forgetTransaction();
    }
  }

  private void check(List<FencingToken> tokens) throws SQLException {
    used.addAll(tokens);
    for (FencingToken token : used) {
      if (!checked.contains(token)) {
        fences.of(token).check(target, token.epoch());
        checked.add(token);
      }
    }
  }

  /** A run that has exceeded its maximum time is recorded as interrupted, so it must not commit. */
  private void checkRunTime() {
    RunScope scope = RunScope.current().orElse(null);
    if (scope != null && used.contains(scope.token()) && scope.run().hasTimedOut()) {
      throw new LockLostException(scope.run().name(), scope.run().epoch());
    }
  }

  private void forgetTransaction() {
    inTransaction = false;
    used.clear();
    checked.clear();
  }
}
