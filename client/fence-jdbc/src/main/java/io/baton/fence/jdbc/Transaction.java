package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs work in transactions, and restores the connection's settings afterwards. */
final class Transaction {
  /** Work without a result. */
  @FunctionalInterface
  interface Action {
    void run(Connection connection) throws SQLException;
  }

  private Transaction() {}

  /** Commits the work, or rolls it back if it fails. Auto-commit must be off. */
  static <T, E extends Exception> T run(Connection connection, FencedWork<T, E> work)
      throws SQLException, E {
    try {
      T result = work.run(connection);
      connection.commit();
      return result;
    } catch (Throwable e) {
      try {
        rollBack(connection);
      } catch (SQLException lost) {
        e.addSuppressed(lost);
      }
      throw e;
    }
  }

  /**
   * Rolls back in SQL, and then tells the pool. Drivers omit a commit or a rollback if they believe
   * that no transaction is open. They can be wrong after a failed statement, and {@code SET
   * TRANSACTION} would stay in effect for the connection's next user.
   */
  static void rollBack(Connection connection) throws SQLException {
    try {
      Sql.control(connection, "ROLLBACK");
    } finally {
      connection.rollback();
    }
  }

  /**
   * Lends the work a connection that has auto-commit off and no open transaction. The work must end
   * every transaction that it begins.
   */
  static <T, E extends Exception> T borrow(DataSource database, FencedWork<T, E> work)
      throws SQLException, E {
    try (Connection connection = database.getConnection()) {
      return withoutAutoCommit(connection, work);
    }
  }

  /** Runs the work like {@link #withoutAutoCommit}, and then closes the connection. */
  static void use(Connection borrowed, Action action) throws SQLException {
    try (borrowed) {
      boolean _ =
          withoutAutoCommit(
              borrowed,
              connection -> {
                action.run(connection);
                return true;
              });
    }
  }

  /** Runs the work like {@link #borrow}, on a connection that was just taken from a pool. */
  static <T, E extends Exception> T withoutAutoCommit(Connection connection, FencedWork<T, E> work)
      throws SQLException, E {
    if (!connection.getAutoCommit()) {
      // A pool's test query may have begun a transaction. A rollback would also undo the pool's
      // own initialization of the connection, such as its schema.
      connection.commit();
      return work.run(connection);
    }
    connection.setAutoCommit(false);
    T result;
    try {
      result = work.run(connection);
    } catch (Throwable e) {
      try {
        // Switching auto-commit on would commit a transaction that is still open.
        rollBack(connection);
        connection.setAutoCommit(true);
      } catch (SQLException lost) {
        e.addSuppressed(lost);
      }
      throw e;
    }
    try {
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      // The work has committed, so it must not be reported as failed just because the session ended
      // afterwards.
      if (!SqlErrors.isConnectionLost(e)) {
        throw e;
      }
    }
    return result;
  }
}
