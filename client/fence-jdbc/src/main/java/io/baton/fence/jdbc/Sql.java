package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the fence's statements on a connection.
 *
 * @param prefix text that precedes every statement
 * @param timeoutSeconds the JDBC query timeout; 0 leaves it unset
 */
record Sql(Connection connection, String prefix, int timeoutSeconds) {
  static final String READ_ROW = "SELECT epoch, holder FROM baton_fence WHERE resource = ?";
  static final String INSERT_ROW =
      "INSERT INTO baton_fence (resource, epoch, holder) VALUES (?, ?, ?)";

  private static final int MYSQL_QUERY_INTERRUPTED = 1317;

  /** With {@code innodb_snapshot_isolation}: the row has changed since the snapshot. */
  private static final int MARIADB_RECORD_CHANGED = 1020;

  /** A function that may fail with a database error. */
  @FunctionalInterface
  interface Function<A, R> {
    R apply(A argument) throws SQLException;
  }

  Sql(Connection connection) {
    this(connection, "", 0);
  }

  /** Rounds up to a JDBC query timeout. */
  static int seconds(long millis) {
    return (int) Math.min(Integer.MAX_VALUE / 1000, Math.max(1, (millis + 999) / 1000));
  }

  void execute(String text, Object... parameters) throws SQLException {
    try (PreparedStatement statement = prepare(text, parameters)) {
      statement.execute();
    } catch (SQLException e) {
      throw translate(e);
    }
  }

  /** Runs a statement that controls the transaction. Servers cannot prepare all of those. */
  static void control(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }

  /** Returns whether any row was changed. */
  boolean update(String text, Object... parameters) throws SQLException {
    try (PreparedStatement statement = prepare(text, parameters)) {
      return statement.executeUpdate() > 0;
    } catch (SQLException e) {
      throw translate(e);
    }
  }

  <T> List<T> list(String text, Function<ResultSet, T> mapper, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = prepare(text, parameters)) {
      // MySQL Connector/J refuses executeQuery for text that begins with SET STATEMENT.
      statement.execute();
      List<T> result = new ArrayList<>();
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          result.add(mapper.apply(rows));
        }
      }
      return result;
    } catch (SQLException e) {
      throw translate(e);
    }
  }

  /**
   * Gives a conflict with the snapshot the SQLSTATE that it has in other databases. Also translates
   * the error of a statement that MySQL Connector/J has canceled at its query timeout. With {@code
   * useServerPrepStmts}, that driver passes on the server's error for {@code KILL QUERY}. Without a
   * query timeout, the error has another cause, and Galera may have rolled back the whole
   * transaction.
   */
  private SQLException translate(SQLException e) {
    if (e.getErrorCode() == MARIADB_RECORD_CHANGED) {
      return ClaimStepRunner.rolledBack(e);
    }
    return timeoutSeconds > 0 && e.getErrorCode() == MYSQL_QUERY_INTERRUPTED
        ? new SQLTimeoutException(e.getMessage(), e.getSQLState(), e.getErrorCode(), e)
        : e;
  }

  /** Returns whether the query has a row whose first column is true. */
  boolean test(String text, Object... parameters) throws SQLException {
    return list(text, row -> row.getBoolean(1), parameters).contains(true);
  }

  /** Runs a query whose only row has a text in its first column. */
  String text(String text, Object... parameters) throws SQLException {
    return list(text, row -> row.getString(1), parameters).get(0);
  }

  /** Reads a resource's row, with an optional locking clause. */
  FenceRow row(String resource, String locking) throws SQLException {
    List<FenceRow> rows =
        list(READ_ROW + locking, row -> new FenceRow(row.getLong(1), row.getString(2)), resource);
    return rows.isEmpty() ? FenceRow.MISSING : rows.get(0);
  }

  /**
   * Moves an existing row to the token's epoch. Returns false if the row does not have an earlier
   * epoch.
   */
  boolean advanceRow(FenceToken token) throws SQLException {
    return update(
        "UPDATE baton_fence SET epoch = ?, holder = ? WHERE resource = ? AND epoch < ?",
        token.epoch(),
        token.holder(),
        token.resource(),
        token.epoch());
  }

  /** Inserts the token's row. Returns false if the resource has a row already. */
  boolean insertRow(FenceToken token) throws SQLException {
    try {
      return update(INSERT_ROW, token.resource(), token.epoch(), token.holder());
    } catch (SQLException e) {
      if (SqlErrors.isDuplicateKey(e)) {
        return false;
      }
      throw e;
    }
  }

  /** Prepares a statement that the caller must close. */
  PreparedStatement prepare(String text, Object... parameters) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(prefix + text);
    try {
      if (timeoutSeconds > 0) {
        statement.setQueryTimeout(timeoutSeconds);
      }
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      return statement;
    } catch (SQLException e) {
      statement.close();
      throw e;
    }
  }
}
