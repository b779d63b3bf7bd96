package io.baton.spring.internal.fence;

import io.baton.fence.FencedException;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.EnclosingTransaction;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.TransactionFencing;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Prepares the fence table at startup, claims epochs, and recognizes the fence's failures.
 *
 * <p>Promotions and runs claim their epochs in the application's main databases before they begin.
 * Any other epoch, and any other database, is claimed when the work first uses the database, so
 * that work does not depend on a database that it never uses.
 */
final class JdbcFencing implements TransactionFencing, SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);

  private static final Duration LONGER_THAN_POOL_TIMEOUT = Duration.ofMinutes(1);

  /** How long the startup waits for a database. The first claim prepares the table otherwise. */
  private static final Duration STARTUP_WAIT = Duration.ofSeconds(15);

  /** PostgreSQL: shutting down, crashed, starting, too many connections. H2: connection broken. */
  private static final Set<String> UNAVAILABLE_STATES =
      Set.of("57P01", "57P02", "57P03", "53300", "90067");

  private static final int MAX_CAUSES = 20;

  static final String OPT_OUT =
      " To run without the fence, so that a paused instance can repeat work, set baton.fence.enabled=false.";

  /** How long the startup waits for a new table to reach a replica. */
  private static final Duration REPLICATION_WAIT = Duration.ofSeconds(3);

  private final FencedDataSources dataSources;
  private final List<String> names;
  private final List<String> mainNames;
  private final BooleanSupplier needed;
  private volatile boolean unused;
  private volatile boolean running;

  /**
   * Creates the bean.
   *
   * @param needed tells at startup whether the application works under grants
   */
  JdbcFencing(FencedDataSources dataSources, BooleanSupplier needed) {
    this.dataSources = dataSources;
    this.names = dataSources.selection().names();
    this.mainNames =
        names.size() == 1
            ? names
            : names.stream().filter(dataSources.selection()::isChosen).toList();
    this.needed = needed;
  }

  /**
   * Prepares the fence table. Spring calls this after all singletons have been created, so schema
   * migrations have already run.
   */
  @Override
  public void start() {
    unused = !needed.getAsBoolean();
    if (!unused) {
      names.forEach(dataSources.selection()::requireDataSource);
      dataSources.requireAllFenced();
      Map<DatabaseFences, SQLException> failures = new LinkedHashMap<>();
      for (DatabaseFences database : dataSources.fencesOf(names)) {
        try {
          prepare(database);
        } catch (SQLException e) {
          failures.put(database, e);
        }
      }
      // A replica can have the table only after its primary has been prepared.
      failures.forEach(this::refuseUnlessTemporary);
    }
    running = true;
  }

  private static void prepare(DatabaseFences database) throws SQLException {
    if (!database.prepare(STARTUP_WAIT)) {
      throw new SQLTransientConnectionException(
          "it has not responded within " + STARTUP_WAIT.toSeconds() + " s");
    }
  }

  private void refuseUnlessTemporary(DatabaseFences database, SQLException failure) {
    if (isConnectionFailure(failure)
        || (database.isReadOnly() && database.awaitTable(REPLICATION_WAIT))) {
      LOG.info(
          "Cannot prepare the fence on {} now, and will try again when work uses it: {}",
          database.beanName(),
          failure.getMessage());
      return;
    }
    String remedy =
        failure instanceof SQLFeatureNotSupportedException
            ? "Use a supported database."
            : "Correct the database's setup. The application creates the table baton_fence itself unless baton.fence.create-table is false.";
    if (names.size() > 1) {
      remedy +=
          " If guarded work does not write to this DataSource, list the others in baton.fence.data-sources.";
    }
    throw new ConfigurationException(
        "baton.fence.enabled",
        "the database cannot be fenced (DataSource "
            + database.beanName()
            + "): "
            + failure.getMessage(),
        remedy + OPT_OUT,
        failure);
  }

  /** Searches the causes, because some pools wrap the driver's exception. */
  static boolean isConnectionFailure(SQLException failure) {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(cause -> cause instanceof SQLException e && isUnavailable(e));
  }

  private static boolean isUnavailable(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    return state.startsWith("08")
        || UNAVAILABLE_STATES.contains(state)
        || e instanceof SQLTransientConnectionException;
  }

  private List<DatabaseFences> claimedInAdvance() {
    return unused ? List.of() : dataSources.fencesOf(mainNames);
  }

  @Override
  public void requireReachable(boolean failFast) throws SQLException {
    for (DatabaseFences database : claimedInAdvance()) {
      database.requireReachable(failFast ? DatabaseFences.QUICKLY : LONGER_THAN_POOL_TIMEOUT);
    }
  }

  @Override
  public void claim(FencingToken token, boolean failFast) throws SQLException {
    for (DatabaseFences database : claimedInAdvance()) {
      database.claim(token, failFast);
    }
  }

  @Override
  public void claimForCaller(FencingToken token) throws SQLException {
    coverEnclosingTransaction(token);
    for (DatabaseFences database : claimedInAdvance()) {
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
    return dataSources.fencesOf(names).stream()
        .filter(each -> mainNames.contains(each.beanName()) || each.isClaimed(token))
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

  /** Follows the phase in which the role methods are found. */
  @Override
  public int getPhase() {
    return Integer.MIN_VALUE + 1;
  }
}
