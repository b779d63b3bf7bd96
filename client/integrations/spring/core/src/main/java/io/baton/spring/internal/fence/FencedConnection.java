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
import java.util.Locale;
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
 *
 * <p>Only the transaction's {@linkplain TransactionControl settings} may precede the check, because
 * databases refuse them after a query.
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

  private static final String ACTIVE_TRANSACTION = "25001";

  private final Connection target;
  private final DatabaseFences fences;

  /** The tokens under which the current transaction has executed statements. */
  private final Set<FencingToken> used = new LinkedHashSet<>();

  /** The tokens whose fence lock the current transaction holds. */
  private final Set<FencingToken> checked = new HashSet<>();

  private boolean inTransaction;

  /** Whether the transaction has run anything besides its settings. */
  private boolean pastSettings;

  /** The last {@code SET TRANSACTION} before any other statement, or empty. */
  private String pendingSetting = "";

  /** Whether a setting may have made the transaction read-only, so that the check took no lock. */
  private boolean recheckAtCommit;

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
        ? FencedStatement.wrap(
            statement,
            method.getReturnType(),
            this,
            (Connection) proxy,
            FencedStatement.sqlIn(arguments, ""))
        : result;
  }

  /** Executes a statement, after checking the tokens that this transaction has not checked yet. */
  @Nullable Object execute(Statement statement, String sql, Execution execution) throws Throwable {
    List<FencingToken> tokens = FenceScope.tokens();
    if (target.getAutoCommit()) {
      return tokens.isEmpty() ? execution.run() : executeAlone(statement, execution);
    }
    inTransaction = true;
    TransactionControl control =
        pastSettings && tokens.isEmpty() && used.isEmpty()
            ? TransactionControl.NONE
            : TransactionControl.of(sql);
    if (control.isSetting() && !pastSettings) {
      Object result = execution.run();
      used.addAll(tokens);
      pendingSetting = control == TransactionControl.SET_TRANSACTION ? sql : "";
      recheckAtCommit |= sql.toLowerCase(Locale.ROOT).contains("only");
      return result;
    }
    check(tokens);
    try {
      return runChecked(execution);
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith(TRANSACTION_ROLLBACK)) {
        // The fence's locks are gone. A caller that goes on is in a new transaction.
        checked.clear();
      }
      throw e;
    } finally {
      if (control != TransactionControl.NONE) {
        // The locks may be gone. On MariaDB, even START TRANSACTION commits.
        checked.clear();
      }
    }
  }

  private @Nullable Object runChecked(Execution execution) throws Throwable {
    try {
      return execution.run();
    } catch (SQLException e) {
      if (checked.isEmpty() || !ACTIVE_TRANSACTION.equals(e.getSQLState())) {
        throw e;
      }
      throw new SQLException(
          e.getMessage()
              + ". Baton's fence has already run a query in this transaction. Use"
              + " @Transactional(isolation = ...), or, outside @RunOnce, send SET TRANSACTION alone"
              + " as the first statement. For a statement that allows no transaction, use Unfenced",
          e.getSQLState(),
          e.getErrorCode(),
          e);
    }
  }

  /**
   * On MariaDB and MySQL, begins the transaction that a {@code SET TRANSACTION} is for. The fence
   * could otherwise run transactions of its own first, which would use up the setting.
   */
  private void endSettings() throws SQLException {
    String setting = pendingSetting;
    pendingSetting = "";
    pastSettings = true;
    if (!setting.isEmpty()
        && !used.isEmpty()
        && target.getMetaData().getDatabaseProductName().matches("MariaDB|MySQL")) {
      try (Statement statement = target.createStatement()) {
        // This fails if the unwrapped connection has begun work, which the start would commit.
        statement.execute(setting);
        statement.execute("START TRANSACTION");
      }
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
      result = runChecked(execution);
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
    endSettings();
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
        pendingSetting = "";
        if (recheckAtCommit) {
          checked.clear();
        }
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
    endSettings();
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
    pastSettings = false;
    pendingSetting = "";
    recheckAtCommit = false;
    used.clear();
    checked.clear();
  }
}
