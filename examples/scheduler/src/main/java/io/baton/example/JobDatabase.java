package io.baton.example;

import io.baton.fence.jdbc.Fence;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;

/**
 * The scheduler's database, outside of every node, named by its JDBC URL.
 *
 * <p>{@code jobs} holds what is to be done, {@code runs} what was done by whom under which epoch.
 * Nothing in the schema stops a job from running twice; that is left to the fence, so that the
 * proof proves it.
 */
record JobDatabase(String url, DataSource pool) {
  private static final String LOCK_TIMEOUT_MILLIS = "500";

  private static final String SCHEMA =
      """
      CREATE TABLE IF NOT EXISTS jobs (
        id BIGINT PRIMARY KEY,
        state VARCHAR(8) NOT NULL,
        run_count INT NOT NULL,
        outcome VARCHAR(64));
      CREATE INDEX IF NOT EXISTS jobs_by_state ON jobs (state, id);
      CREATE TABLE IF NOT EXISTS runs (
        id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        job_id BIGINT NOT NULL,
        epoch BIGINT NOT NULL,
        member VARCHAR(63) NOT NULL,
        at TIMESTAMP(3) WITH TIME ZONE NOT NULL);
      """;

  JobDatabase(String url) {
    this(url, JdbcConnectionPool.create(url, "sa", ""));
  }

  /** The fence of a group; every write of its active goes through it. */
  Fence fence(String group, String member) {
    return new Fence(pool, group, member);
  }

  /** A new connection that waits at most half a second for a lock. */
  Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url, "sa", "");
    try (Statement set = connection.createStatement()) {
      set.execute("SET LOCK_TIMEOUT " + LOCK_TIMEOUT_MILLIS);
    }
    return connection;
  }

  /** Creates the tables that are missing. */
  void createSchema() throws SQLException {
    try (Connection connection = connect();
        Statement create = connection.createStatement()) {
      create.execute(SCHEMA);
    }
    fence("", "").createTable();
  }
}
