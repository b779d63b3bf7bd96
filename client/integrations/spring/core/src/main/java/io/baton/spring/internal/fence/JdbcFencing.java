package io.baton.spring.internal.fence;

import io.baton.fence.FencedException;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.TransactionFencing;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Prepares the fence table at startup, claims epochs, and recognizes the fence's failures. */
final class JdbcFencing implements TransactionFencing, SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);
  private static final int MYSQL_READ_ONLY = 1290;

  private final List<DatabaseFences> databases;
  private final boolean createTable;
  private volatile boolean running;

  JdbcFencing(List<DatabaseFences> databases, boolean createTable) {
    this.databases = databases;
    this.createTable = createTable;
  }

  /**
   * Prepares the fence table. Spring calls this after all singletons have been created, so schema
   * migrations have already run.
   */
  @Override
  public void start() {
    try {
      onEveryDatabase(database -> database.prepare(createTable));
    } catch (SQLException e) {
      if (!isConnectionFailure(e)) {
        throw new ConfigurationException(
            "baton.fence.enabled",
            "the database cannot be fenced: " + e.getMessage(),
            "Correct the database's setup. The application creates the table baton_fence itself"
                + " unless baton.fence.create-table is false.",
            e);
      }
      LOG.warn(
          "Cannot reach the database to prepare the fence; trying again at promotion: {}",
          e.getMessage());
    }
    running = true;
  }

  private static boolean isConnectionFailure(SQLException e) {
    return e instanceof SQLTransientConnectionException
        || String.valueOf(e.getSQLState()).startsWith("08");
  }

  private interface Step {
    void run(DatabaseFences database) throws SQLException;
  }

  /** Skips the read replicas among a routing data source's targets, to which nobody can write. */
  private void onEveryDatabase(Step step) throws SQLException {
    for (DatabaseFences database : databases) {
      List<DatabaseFences> targets = database.targets();
      int refusals = 0;
      for (DatabaseFences target : targets.isEmpty() ? List.of(database) : targets) {
        try {
          step.run(target);
        } catch (SQLException e) {
          if (!isReadOnly(e) || ++refusals >= targets.size()) {
            throw e;
          }
        }
      }
    }
  }

  private static boolean isReadOnly(SQLException e) {
    return "25006".equals(e.getSQLState()) || e.getErrorCode() == MYSQL_READ_ONLY;
  }

  @Override
  public void claim(FencingToken token) throws SQLException {
    onEveryDatabase(
        database -> {
          database.prepare(createTable);
          claim(database, token);
        });
  }

  private static void claim(DatabaseFences database, FencingToken token) throws SQLException {
    try {
      database.of(token).claim(token.epoch());
    } catch (FencedException e) {
      LOG.warn(
          "Cannot claim the fence on {}: {}. If this repeats, another cluster (such as a"
              + " development server) has used this database. Once none of that cluster's members"
              + " is running, delete the row '{}' from baton_fence and restart this application",
          database.beanName(),
          e.getMessage(),
          token.resource());
      throw e;
    }
  }

  @Override
  public void coverEnclosingTransaction(FencingToken token) {
    EnclosingTransaction.fenceCommit(token);
  }

  /**
   * Searches the failure's causes for a {@code FencedException}, and queries the databases if there
   * is none. Both steps are needed: frameworks wrap the exception of a rejected commit, and replace
   * the original exception if the rollback also fails.
   */
  @Override
  public Optional<RuntimeException> explain(Throwable failure, FencingToken token) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (cause instanceof FencedException fenced) {
        return Optional.of(fenced);
      }
    }
    return databases.stream()
        .flatMap(each -> Stream.concat(Stream.of(each), each.targets().stream()))
        .<RuntimeException>flatMap(each -> each.of(token).explain(failure, token.epoch()).stream())
        .findFirst();
  }

  @Override
  public void stop() {
    running = false;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
