package io.baton.jepsen.fence;

import io.baton.jepsen.server.SqlServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cell's own schema, and the user of the same name who owns it and has no other privileges. The
 * table {@code ledger} records who wrote, and {@code account} has rows to compete for.
 */
record Schema(Database database, Driver driver, SqlServer server, String name) {
  static final int ACCOUNTS = 2 * Pool.SIZE;

  private static final AtomicInteger NAMES = new AtomicInteger();

  static Schema create(Database database, Driver driver, SqlServer server) throws SQLException {
    String name = "u" + NAMES.incrementAndGet();
    try (Connection admin = server.connect()) {
      Sql.execute(admin, "CREATE USER " + name);
      if (database.isPostgres()) {
        Sql.execute(admin, "CREATE SCHEMA " + name + " AUTHORIZATION " + name);
      } else {
        Sql.execute(admin, "CREATE DATABASE " + name);
        Sql.execute(admin, "GRANT ALL ON " + name + ".* TO " + name);
      }
    }
    Schema schema = new Schema(database, driver, server, name);
    try (Connection owner = DriverManager.getConnection(schema.url(Duration.ZERO))) {
      Sql.execute(owner, "CREATE TABLE ledger (entry VARCHAR(40) NOT NULL)");
      Sql.execute(owner, "CREATE TABLE account (id INT PRIMARY KEY, balance INT NOT NULL)");
      for (int id = 1; id <= ACCOUNTS; id++) {
        Sql.execute(owner, "INSERT INTO account VALUES (" + id + ", 100)");
      }
    }
    return schema;
  }

  /** Returns the URL for the members' pools. */
  String url(Duration networkTimeout) {
    return driver.url(server.address(), name, networkTimeout);
  }

  /** Opens a session for the test itself, which PostgreSQL never picks as a deadlock's victim. */
  Connection connect() throws SQLException {
    Connection connection = server.connect();
    Sql.execute(
        connection,
        database.isPostgres()
            ? "SET search_path = " + name + "; SET deadlock_timeout = '1h'"
            : "USE " + name);
    return connection;
  }
}
