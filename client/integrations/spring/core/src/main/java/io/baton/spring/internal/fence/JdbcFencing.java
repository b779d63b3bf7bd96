package io.baton.spring.internal.fence;

import io.baton.fence.FencedException;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.EnclosingTransaction;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.TransactionFencing;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Prepares the fence table at startup, claims epochs, and recognizes the fence's failures. */
final class JdbcFencing implements TransactionFencing, SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);

  private static final Duration LONGER_THAN_POOL_TIMEOUT = Duration.ofMinutes(1);

  private final List<DatabaseFences> databases;

  private volatile boolean running;

  JdbcFencing(List<DatabaseFences> databases) {
    this.databases = databases;
  }

  /**
   * Prepares the fence table. Spring calls this after all singletons have been created, so schema
   * migrations have already run.
   */
  @Override
  public void start() {
    try {
      for (DatabaseFences database : databases) {
        database.prepare();
      }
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

  static boolean isConnectionFailure(SQLException e) {
    return e instanceof SQLTransientConnectionException
        || String.valueOf(e.getSQLState()).startsWith("08");
  }

  @Override
  public void requireReachable(boolean failFast) throws SQLException {
    for (DatabaseFences database : databases) {
      database.requireReachable(failFast ? DatabaseFences.QUICKLY : LONGER_THAN_POOL_TIMEOUT);
    }
  }

  @Override
  public void claim(FencingToken token, boolean failFast) throws SQLException {
    for (DatabaseFences database : databases) {
      database.claim(token, failFast);
    }
  }

  @Override
  public void claimForCaller(FencingToken token) throws SQLException {
    coverEnclosingTransaction(token);
    for (DatabaseFences database : databases) {
      // Inside a transaction, the first check claims the epoch, so that no second connection is
      // needed. That would reach only one target of a router.
      if (!EnclosingTransaction.exists() || database.routes()) {
        database.claim(token, false);
      }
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
        .<RuntimeException>flatMap(each -> each.explain(failure, token).stream())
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
