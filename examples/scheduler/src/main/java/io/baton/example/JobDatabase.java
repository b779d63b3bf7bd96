package io.baton.example;

import io.baton.fence.jdbc.GrantFence;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.mariadb.jdbc.MariaDbPoolDataSource;

/**
 * The scheduler's database, which all nodes share and identify by its JDBC URL: H2, or MariaDB,
 * also as a Galera cluster.
 *
 * <p>The table {@code jobs} holds the work to do, and {@code runs} records which member ran each
 * job under which epoch. The schema deliberately has no constraint that stops a job from running
 * twice, so that {@link JobAudit} tests the fence alone.
 */
record JobDatabase(String url, DataSource pool) {
  private static final String LOCK_TIMEOUT_MILLIS = "500";

  private static final String SCHEMA =
      """
      CREATE TABLE IF NOT EXISTS jobs (
        id BIGINT PRIMARY KEY, state VARCHAR(8) NOT NULL, run_count INT NOT NULL, outcome VARCHAR(64));
      CREATE INDEX IF NOT EXISTS jobs_by_state ON jobs (state, id);
      CREATE TABLE IF NOT EXISTS runs (
        id BIGINT AUTO_INCREMENT PRIMARY KEY, job_id BIGINT NOT NULL,
        epoch BIGINT NOT NULL, member VARCHAR(63) NOT NULL, at TIMESTAMP(3) NOT NULL)
      """;

  JobDatabase(String url) {
    this(url, isMariadb(url) ? mariadbPool(url) : JdbcConnectionPool.create(url, "sa", ""));
  }

  private static boolean isMariadb(String url) {
    return url.startsWith("jdbc:mariadb:");
  }

  /** The URL names the user, and can name several nodes. */
  private static DataSource mariadbPool(String url) {
    try {
      return new MariaDbPoolDataSource(url);
    } catch (SQLException e) {
      throw new IllegalArgumentException("invalid --database-url: " + e.getMessage(), e);
    }
  }

  /** Returns the fence of a group. Every write of the active member goes through it. */
  GrantFence fence(String member) {
    return new GrantFence(pool, member);
  }

  /** Opens a connection that is not pooled. On H2, it waits at most half a second for a lock. */
  Connection connect() throws SQLException {
    if (isMariadb(url)) {
      return DriverManager.getConnection(url);
    }
    Connection connection = DriverManager.getConnection(url, "sa", "");
    try (Statement set = connection.createStatement()) {
      set.execute("SET LOCK_TIMEOUT " + LOCK_TIMEOUT_MILLIS);
    }
    return connection;
  }

  /** Creates any missing tables. */
  void createSchema() throws SQLException {
    try (Connection connection = connect();
        Statement create = connection.createStatement()) {
      for (String statement : SCHEMA.split(";", -1)) {
        create.execute(statement);
      }
    }
    fence("").createTable();
  }
}
