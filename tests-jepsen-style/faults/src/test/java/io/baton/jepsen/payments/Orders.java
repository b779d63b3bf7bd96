package io.baton.jepsen.payments;

import io.baton.jepsen.server.SqlServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.Map;

/** The service's tables, as the test sees them. Thread-safe. */
final class Orders implements AutoCloseable {
  private static final String JOINED = "purchase_order o LEFT JOIN payment p ON p.order_id = o.id";

  private final Connection connection;
  private long lastId;

  Orders(SqlServer database) throws SQLException {
    connection = database.connect();
    execute("CREATE TABLE purchase_order (id BIGINT PRIMARY KEY, way VARCHAR(20))");
    execute("CREATE TABLE payment (id VARCHAR(36) PRIMARY KEY, order_id BIGINT, payer VARCHAR(9))");
    execute("CREATE INDEX payment_of_order ON payment (order_id)");
  }

  /** Adds an order for each way. */
  synchronized void add() throws SQLException {
    for (Way way : Way.values()) {
      execute("INSERT INTO purchase_order VALUES (%d, '%s')".formatted(++lastId, way));
    }
  }

  long unpaid() throws SQLException {
    return count(JOINED + " WHERE p.id IS NULL");
  }

  long payments(Way way, Instance payer) throws SQLException {
    return count(JOINED + " WHERE o.way = '%s' AND p.payer = '%s'".formatted(way, payer));
  }

  /** Returns the number of orders that have several payments, for the ways that have any. */
  Map<Way, Long> paidTwice() throws SQLException {
    Map<Way, Long> counts = new EnumMap<>(Way.class);
    for (Way way : Way.values()) {
      String orders = "SELECT o.id FROM " + JOINED + " WHERE o.way = '" + way + "'";
      long count = count("(" + orders + " GROUP BY o.id HAVING COUNT(*) > 1) twice");
      if (count > 0) {
        counts.put(way, count);
      }
    }
    return counts;
  }

  private synchronized long count(String rows) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT COUNT(*) FROM " + rows)) {
      result.next();
      return result.getLong(1);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
