package io.baton.jepsen.real;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;

/**
 * The table in which jobs record their execution: one row per job, in execution order. Only the
 * fence prevents two schedulers from executing the same job.
 */
final class JobLedger {
  private JobLedger() {}

  /**
   * Creates db-scheduler's table as its documentation specifies, and the table of executed jobs.
   */
  static void createTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      var _ =
          statement.execute(
              """
              CREATE TABLE scheduled_tasks (
                task_name TEXT NOT NULL, task_instance TEXT NOT NULL, task_data BYTEA,
                execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL, picked_by TEXT,
                last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT,
                last_heartbeat TIMESTAMPTZ, version BIGINT NOT NULL, priority SMALLINT,
                PRIMARY KEY (task_name, task_instance));
              CREATE INDEX ON scheduled_tasks (execution_time);
              CREATE TABLE done (line BIGSERIAL PRIMARY KEY, job TEXT NOT NULL, epoch BIGINT NOT NULL);
              CREATE INDEX ON done (job)
              """);
    }
  }

  /**
   * Executes a job by inserting its row. Does nothing if the row exists, as it does if a scheduler
   * executed the job and died before it marked the job as complete.
   */
  static void recordExecution(Connection connection, String job, long epoch) throws SQLException {
    try (PreparedStatement entry =
        connection.prepareStatement(
            "INSERT INTO done (job, epoch) SELECT ?, ?"
                + " WHERE NOT EXISTS (SELECT 1 FROM done WHERE job = ?)")) {
      entry.setString(1, job);
      entry.setLong(2, epoch);
      entry.setString(3, job);
      var _ = entry.executeUpdate();
    }
  }

  static Set<String> executedJobs(Connection connection) throws SQLException {
    Set<String> jobs = new TreeSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT job FROM done")) {
      while (rows.next()) {
        jobs.add(rows.getString(1));
      }
    }
    return jobs;
  }

  /** Returns the number of duplicate executions. */
  static long countDuplicates(Connection connection) throws SQLException {
    return queryLong(connection, "SELECT count(*) - count(DISTINCT job) FROM done");
  }

  /**
   * Returns the number of jobs that were executed with an epoch after a job with a newer epoch had
   * been executed.
   */
  static long countStaleExecutions(Connection connection) throws SQLException {
    return queryLong(
        connection,
        "SELECT count(*) FROM (SELECT epoch, max(epoch) OVER (ORDER BY line) AS newest FROM done)"
            + " AS lines WHERE epoch < newest");
  }

  private static long queryLong(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      var _ = row.next();
      return row.getLong(1);
    }
  }
}
