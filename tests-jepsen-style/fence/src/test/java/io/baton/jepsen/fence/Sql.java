package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs single statements. */
final class Sql {
  private Sql() {}

  static void execute(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }

  /** Returns the first value of a query's result. */
  static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).as(query).isTrue();
      return row.getLong(1);
    }
  }

  /** Adds an entry to the ledger. */
  static void write(Connection connection, String entry) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger VALUES (?)")) {
      insert.setString(1, entry);
      insert.executeUpdate();
    }
  }

  static long balance(Connection connection, int account) throws SQLException {
    return number(connection, "SELECT balance FROM account WHERE id = " + account);
  }

  /** Adds one to an account's balance, which locks its row. */
  static void credit(Connection connection, int account) throws SQLException {
    execute(connection, "UPDATE account SET balance = balance + 1 WHERE id = " + account);
  }
}
