package io.baton.fence.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The trigger that takes the fence key of {@link PostgresLocks} for every statement that raises an
 * epoch. A claim in plain SQL thus waits for transactions that have not locked the row. Without the
 * trigger, transactions have to lock the row. Thread-safe.
 *
 * <p>A table lock would block other resources, and a check at the commit is impossible if a
 * framework commits.
 */
final class PostgresTrigger {
  /**
   * An SQL expression that is true if the trigger is in effect. On a partitioned table, which has
   * no file node, it is not: it would derive the key from the partition.
   */
  static final String IS_ENABLED =
      "EXISTS (SELECT FROM pg_trigger WHERE tgrelid = 'baton_fence'::regclass"
          + " AND tgname = 'baton_fence_claim' AND tgenabled IN ('O', 'A')"
          + " AND pg_relation_filenode(tgrelid) IS NOT NULL)";

  private static final String FILE = "postgresql-trigger.sql";

  /** How long the installation waits for the table's writers. Claims queue behind it meanwhile. */
  private static final long INSTALL_WAIT_MILLIS = 500;

  private final AtomicBoolean warned = new AtomicBoolean();

  /**
   * Adds the trigger if possible. A missing privilege or a frozen writer must not keep a member
   * from starting.
   */
  static void tryInstall(Dialect dialect, Connection connection) throws SQLException {
    try {
      boolean _ =
          Transaction.run(
              connection,
              c -> dialect.bounded(c, INSTALL_WAIT_MILLIS, PostgresTrigger::installIfMissing));
    } catch (SQLException e) {
      if (SqlErrors.isConnectionLost(e)) {
        throw e;
      }
      FenceLog.log(
          Level.INFO,
          "Fence: this member did not add the trigger baton_fence_claim: " + e.getMessage());
    }
  }

  private static boolean installIfMissing(Sql sql) throws SQLException {
    boolean missing = !sql.test("SELECT " + IS_ENABLED);
    if (missing) {
      sql.execute(FenceTable.load(FILE));
    }
    return missing;
  }

  /** Logs the cost of the missing trigger, once. */
  void warnOfAbsence() {
    if (!warned.getAndSet(true)) {
      FenceLog.log(
          Level.WARNING,
          "Fence: baton_fence lacks the trigger baton_fence_claim, so transactions lock its row. That is safe,"
              + " but concurrent ones create multixacts. As the table's owner, call Fence.createTable(),"
              + " or run io/baton/fence/jdbc/"
              + FILE
              + " from the jar");
    }
  }
}
