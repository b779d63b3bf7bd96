package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of a claim on one connection, so that a failed step leaves nothing behind.
 *
 * @param ownTransactions true if each step is a transaction of its own; false if the caller's
 *     transaction is open, and each step runs under a savepoint in it
 */
record ClaimStepRunner(Connection connection, Dialect dialect, boolean ownTransactions) {
  private static final long QUERY_MILLIS = 250;

  FenceRow read(String resource) throws SQLException {
    return run("READ COMMITTED", QUERY_MILLIS, sql -> dialect.read(sql, resource), row -> false);
  }

  /** Runs a step that returns whether it changed the row. If it did not, its locks are released. */
  boolean write(long waitMillis, Sql.Function<Sql, Boolean> step) throws SQLException {
    return run("READ COMMITTED", waitMillis, step, changed -> changed);
  }

  /** Runs a step that inspects other sessions, and their uncommitted claims if possible. */
  <T> T inspect(Sql.Function<Sql, T> step) throws SQLException {
    return run("READ UNCOMMITTED", QUERY_MILLIS, step, result -> false);
  }

  String tableLocation() throws SQLException {
    return run("READ COMMITTED", QUERY_MILLIS, dialect::tableLocation, location -> false);
  }

  private <T> T run(
      String isolation, long waitMillis, Sql.Function<Sql, T> step, Sql.Function<T, Boolean> keep)
      throws SQLException {
    if (ownTransactions) {
      return dialect.transaction(connection, isolation, c -> dialect.bounded(c, waitMillis, step));
    }
    Savepoint savepoint = connection.setSavepoint();
    T result;
    try {
      result = dialect.bounded(connection, waitMillis, step);
    } catch (SQLException e) {
      undo(savepoint, e);
      throw e;
    }
    if (!keep.apply(result)) {
      connection.rollback(savepoint);
    }
    connection.releaseSavepoint(savepoint);
    return result;
  }

  private void undo(Savepoint savepoint, SQLException failure) throws SQLException {
    try {
      connection.rollback(savepoint);
      connection.releaseSavepoint(savepoint);
    } catch (SQLException gone) {
      failure.addSuppressed(gone);
      if (SqlErrors.isTimeout(failure)) {
        // A retry would continue without the caller's earlier writes (innodb_rollback_on_timeout).
        throw rolledBack(failure);
      }
    }
  }

  /** Reports an error after which the caller's transaction no longer exists. */
  static SQLException rolledBack(@Nullable SQLException cause) {
    return new SQLException(
        "the transaction was rolled back while it waited for the fence; retry it",
        SqlErrors.SERIALIZATION_FAILURE,
        cause);
  }
}
