package io.baton.fence.internal;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fences the successive transactions of one connection. Like the connection, an instance is used by
 * one thread at a time.
 *
 * <p><b>The rule: before anything that can commit, the database confirms that the transaction holds
 * the fence lock of every grant under which it has run a statement.</b> No error code is trusted to
 * tell whether the database has rolled a transaction back.
 *
 * <p>A lock is also acquired before the first statement under its grant, and again after anything
 * that can have released it. That makes a superseded caller fail early, and lets a successor find
 * the session of a frozen one. Only the transaction's settings come first, because databases refuse
 * them after a query.
 */
public final class FencedTransaction {
  /** A call to the driver. */
  interface Execution {
    @Nullable Object run() throws Throwable;
  }

  private final Connection target;
  private final Supplier<List<FenceLock>> grants;
  private final TransactionLocks locks;

  /** Whether the transaction may have run a statement. */
  private boolean begun;

  /** Whether the transaction has run anything besides its settings. */
  private boolean pastSettings;

  /** The last {@code SET TRANSACTION} before any other statement, or empty. */
  private String pendingSetting = "";

  /** Why the transaction must not commit, or null. */
  private @Nullable Exception doomed;

  /** Whether a successor has terminated the session. */
  private boolean terminated;

  /**
   * Creates the state of a connection that has no open transaction.
   *
   * @param grants returns the locks of the grants that the calling thread works under
   */
  public FencedTransaction(Connection target, Supplier<List<FenceLock>> grants) {
    this.target = target;
    this.grants = grants;
    this.locks = new TransactionLocks(target);
  }

  /** Finds the instance behind a {@linkplain #connection fenced connection} and its wrappers. */
  public static Optional<FencedTransaction> of(Connection connection) throws SQLException {
    return connection.isWrapperFor(FencedTransaction.class)
        ? Optional.of(connection.unwrap(FencedTransaction.class))
        : Optional.empty();
  }

  /** Returns a wrapper of the connection, whose statements and commits pass through this object. */
  public Connection connection() {
    return JdbcProxies.create(Connection.class, new FencedConnection(target, this));
  }

  /** Acquires a lock now, and verifies it at the commit. */
  public void add(FenceLock lock) throws SQLException {
    begun = true;
    locks.require(lock);
    long newest = locks.of(lock.resource()).epoch();
    if (newest > lock.epoch()) {
      throw new FencedException(lock.resource(), lock.epoch(), newest);
    }
    acquireLocks();
  }

  /** Acquires the locks of the thread's grants now. A failure is thrown by the commit. */
  public void lockOrFailAtCommit() {
    begun = true;
    try {
      grants.get().forEach(locks::require);
      acquireLocks();
    } catch (SQLException | RuntimeException e) {
      doomed = e;
    }
  }

  /** {@linkplain #add Adds} a job's lock, and stores the due time; see {@link FenceLock}. */
  public boolean recordDueTime(FenceLock lock, Instant dueTime, boolean scheduled)
      throws SQLException {
    add(lock);
    return locks.of(lock.resource()).recordDueTime(target, dueTime, scheduled);
  }

  /** Stores the due time of the run of a resource that the calling thread works under. */
  public boolean recordDueTime(String resource, Instant dueTime, boolean scheduled)
      throws SQLException {
    FenceLock lock =
        grants.get().stream()
            .filter(each -> each.resource().equals(resource))
            .findFirst()
            .orElseThrow();
    return recordDueTime(lock, dueTime, scheduled);
  }

  @Nullable Object execute(FencedStatement statement, String sql, Execution execution)
      throws Throwable {
    List<FenceLock> current = grants.get();
    if (target.getAutoCommit()) {
      return current.isEmpty() ? execution.run() : executeAlone(statement, sql, execution);
    }
    begun = true;
    current.forEach(locks::require);
    if (pastSettings && locks.isEmpty()) {
      return execution.run();
    }
    StatementKind kind = StatementKind.of(sql);
    if (kind.isSetting() && !pastSettings) {
      Object result = execution.run();
      pendingSetting = kind == StatementKind.SET_TRANSACTION ? sql : "";
      return result;
    }
    if (kind == StatementKind.DIAGNOSTIC || kind == StatementKind.ROW_COUNT) {
      return execution.run();
    } else if (kind == StatementKind.LOCK_TABLES && !locks.isEmpty()) {
      throw refusal(
          "LOCK TABLES", "Lock rows with SELECT ... FOR UPDATE, or do this work outside the fence");
    }
    boolean plain = kind == StatementKind.PLAIN;
    if (!plain) {
      locks.doubt();
    }
    return explaining(() -> {
      // A rollback needs no lock, and is all that PostgreSQL accepts after a failure.
      if (kind != StatementKind.ROLLBACK) {
        acquireLocks();
      }
      Object result = execution.run();
      if (!plain) {
        locks.doubt();
      }
      return result;
    });
  }

  /** Gives an auto-commit statement a transaction of its own, because a lock needs one. */
  private @Nullable Object executeAlone(FencedStatement statement, String sql, Execution execution)
      throws Throwable {
    StatementKind kind = StatementKind.of(sql);
    if (kind == StatementKind.BEGIN || kind == StatementKind.ROW_COUNT || statement.isUpdatable()) {
      throw refusal(
          "BEGIN, ROW_COUNT() or an updatable ResultSet in auto-commit mode",
          "Turn auto-commit off, for example with @Transactional");
    } else if (kind.isSetting() || kind == StatementKind.DIAGNOSTIC) {
      return execution.run();
    }
    statement.fetchAllRows();
    target.setAutoCommit(false);
    Object result;
    try {
      result = execute(statement, sql, execution);
      statement.keepWarnings();
      commit(() -> {
        target.commit();
        return true;
      });
    } catch (Throwable failure) {
      try {
        rollBack();
        target.setAutoCommit(true);
      } catch (SQLException broken) {
        failure.addSuppressed(broken);
      }
      throw failure;
    }
    target.setAutoCommit(true);
    return result;
  }

  private static SQLException refusal(String what, String remedy) {
    return new SQLNonTransientException(
        "Baton's fence does not support " + what + ". " + remedy, "25000");
  }

  /** Acquires the locks first, so that a rollback to the savepoint keeps them. */
  void beforeSavepoint() throws SQLException {
    if (!target.getAutoCommit()) {
      grants.get().forEach(locks::require);
      acquireLocks();
    }
  }

  /** A rollback to a savepoint releases the locks that were taken after it. */
  void onRollbackToSavepoint() {
    locks.doubt();
  }

  /** The caller can now run statements that this class does not see. */
  void onUnwrapped() throws SQLException {
    begun |= !target.getAutoCommit();
    locks.doubt();
  }

  /** Verifies the locks and commits, or rolls back. */
  void commit(Execution commit) throws Throwable {
    try {
      var _ =
          explaining(() -> {
            verify();
            return commit.run();
          });
    } catch (Throwable failure) {
      try {
        if (!locks.isEmpty()) {
          rollBack();
        }
      } catch (SQLException broken) {
        failure.addSuppressed(broken);
      }
      throw failure;
    } finally {
      forget();
    }
  }

  /**
   * Verifies the locks, which may also commit. The caller commits next, or rolls back after an
   * exception.
   */
  public void verify() throws SQLException {
    if (doomed instanceof SQLException failure) {
      throw failure;
    } else if (doomed instanceof RuntimeException failure) {
      throw failure;
    }
    if (begun) {
      grants.get().forEach(locks::require);
      locks.verifyBeforeCommit();
    }
  }

  void rollBack() throws SQLException {
    forget();
    // The rollback would fail, and frameworks would report that instead of the FencedException.
    if (!terminated) {
      target.rollback();
    }
  }

  private @Nullable Object explaining(Execution execution) throws Throwable {
    try {
      return execution.run();
    } catch (SQLException e) {
      locks.doubt();
      SQLException explained = e;
      try {
        for (FenceLock lock : locks.all()) {
          explained = lock.explain(target, e);
        }
      } catch (FencedException fenced) {
        terminated = true;
        throw fenced;
      }
      throw explained;
    }
  }

  private void acquireLocks() throws SQLException {
    String setting = pendingSetting;
    pendingSetting = "";
    pastSettings = true;
    if (!setting.isEmpty() && !locks.isEmpty()) {
      beginWith(setting);
    }
    locks.acquire();
  }

  /**
   * On MariaDB and MySQL, begins the transaction that a {@code SET TRANSACTION} is for. The fence
   * could otherwise run transactions of its own first, which would use up the setting.
   */
  private void beginWith(String setting) throws SQLException {
    if (target.getMetaData().getDatabaseProductName().matches("MariaDB|MySQL")) {
      try (Statement statement = target.createStatement()) {
        // This fails if the unwrapped connection has begun work, which the start would commit.
        statement.execute(setting);
        statement.execute("START TRANSACTION");
      }
    }
  }

  private void forget() {
    doomed = null;
    begun = false;
    pastSettings = false;
    pendingSetting = "";
    locks.clear();
  }
}
