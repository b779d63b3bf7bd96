package io.baton.jepsen.jobs;

import io.baton.jepsen.server.Postgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tables in which the jobs record starts and commits. No constraint prevents a duplicate. */
final class RunDatabase implements AutoCloseable {
  private static final String SCHEMA =
      """
      CREATE TABLE starts (
        job text, due_millis bigint, machine text, clock_millis bigint,
        at timestamptz DEFAULT clock_timestamp());
      CREATE TABLE commits (LIKE starts INCLUDING DEFAULTS);
      CREATE TABLE hangs (job text, seconds int);
      CREATE TABLE shedlock (
        name varchar(64) PRIMARY KEY, lock_until timestamp NOT NULL,
        locked_at timestamp NOT NULL, locked_by varchar(255) NOT NULL);
      """;

  private final Connection connection;

  RunDatabase(Postgres server) throws SQLException {
    connection = server.connect();
    try (Statement statement = connection.createStatement()) {
      statement.execute(SCHEMA);
    }
  }

  JobHistory history(Set<DueTime> reported) throws SQLException {
    return new JobHistory(count("starts"), count("commits"), Set.copyOf(reported));
  }

  private Map<DueTime, Integer> count(String table) throws SQLException {
    Map<DueTime, Integer> counts = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT job, due_millis, count(*) FROM " + table + " GROUP BY 1, 2")) {
      while (rows.next()) {
        counts.put(new DueTime(rows.getString(1), rows.getLong(2)), rows.getInt(3));
      }
    }
    return counts;
  }

  /** Returns by how much the clock of any job was ahead of the database's. */
  Duration maxClockLead() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT max(clock_millis - 1000 * extract(epoch FROM at))::bigint FROM starts")) {
      return Duration.ofMillis(rows.next() ? rows.getLong(1) : 0);
    }
  }

  /** Returns a machine that has just started a job of that kind, and so is still running it. */
  Optional<String> busyMachine(JobKind kind) throws SQLException {
    return busyMachine(kind.prefix() + "[0-9]+");
  }

  /** Like {@link #busyMachine(JobKind)}, for the jobs whose names match a pattern. */
  Optional<String> busyMachine(String jobs) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT machine FROM starts WHERE job ~ ? AND at > now() - interval '400 ms'")) {
      statement.setString(1, "^" + jobs + "$");
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
      }
    }
  }

  /** Makes the job's next run hang inside its transaction. */
  void orderHang(TrialJob job, Duration length) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("INSERT INTO hangs VALUES (?, ?)")) {
      statement.setString(1, job.name());
      statement.setLong(2, length.toSeconds());
      statement.execute();
    }
  }

  /** Returns whether a run has taken each order to hang. */
  boolean haveHangsBegun() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT 1 FROM hangs")) {
      return !rows.next();
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
