package io.baton.spring.internal.fence;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.fence.jdbc.Fence;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One database with a fence table: a fenced data source, or a target of it. Thread-safe. */
final class TargetDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);
  private static final int MYSQL_READ_ONLY = 1290;
  private static final int VALIDATION_SECONDS = 5;

  private final String name;
  private final DataSource source;
  private final FenceThreads threads;
  private volatile boolean prepared;
  private volatile boolean readOnly;
  private @Nullable Future<?> probe;

  TargetDatabase(String name, DataSource source, FenceThreads threads) {
    this.name = name;
    this.source = source;
    this.threads = threads;
  }

  String name() {
    return name;
  }

  DataSource source() {
    return source;
  }

  /** Creates and verifies the table, unless that has been done. */
  void prepare(boolean createTable) throws SQLException {
    if (!prepared) {
      Fence table = new Fence(source, "", "");
      if (createTable) {
        table.createTable();
      }
      table.verify();
      BackgroundLog.submit(() -> LOG.info("Fencing the transactions of guarded work on {}", name));
      prepared = true;
    }
  }

  boolean isPrepared() {
    return prepared;
  }

  /** Returns whether the database has refused the latest write, as a read replica does. */
  boolean isReadOnly() {
    return readOnly;
  }

  /** Runs work that writes, and notes whether the database is read-only. */
  void write(FenceThreads.Work work) throws SQLException {
    try {
      work.run();
      readOnly = false;
    } catch (SQLException e) {
      if (!JdbcFencing.isConnectionFailure(e)) {
        readOnly =
            "25006".equals(e.getSQLState())
                || e.getErrorCode() == MYSQL_READ_ONLY
                || hasReadOnlyConnections();
      }
      throw e;
    }
  }

  boolean hasTable() {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      return statement.execute("SELECT epoch FROM baton_fence WHERE 1 = 0");
    } catch (SQLException missing) {
      return false;
    }
  }

  private boolean hasReadOnlyConnections() {
    try (Connection connection = source.getConnection()) {
      return connection.isReadOnly();
    } catch (SQLException unknown) {
      return false;
    }
  }

  /** Throws unless a connection works within the limit. */
  void requireReachable(Duration limit) throws SQLException {
    if (!FenceThreads.await(probe(), limit)) {
      throw new SQLTransientConnectionException(
          "the DataSource "
              + name
              + " has given no working connection within "
              + limit.toMillis()
              + " ms",
          "08001");
    }
  }

  /** Callers share a probe, so that threads do not pile up while the database is down. */
  private synchronized Future<?> probe() {
    if (probe == null || probe.isDone()) {
      probe = threads.start(this::validateConnection);
    }
    return probe;
  }

  private void validateConnection() throws SQLException {
    try (Connection connection = source.getConnection()) {
      if (!connection.isValid(VALIDATION_SECONDS)) {
        throw new SQLTransientConnectionException(
            "the DataSource " + name + " does not respond", "08006");
      }
    }
  }
}
