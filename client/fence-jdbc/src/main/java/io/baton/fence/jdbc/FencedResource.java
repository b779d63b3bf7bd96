package io.baton.fence.jdbc;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Claims and checks the epochs of one resource, and decides which connection does that. {@link
 * Fence} describes the behavior. Thread-safe.
 */
final class FencedResource {
  private static final long SPARE_CONNECTION_MILLIS = 100;
  private static final long REPAIR_MILLIS = 2_000;
  private static final long RECONNECT_PAUSE_MILLIS = 50;

  /** The length of the table's columns. */
  private static final int MAX_KEY_CHARS = 255;

  /**
   * What the fences of all resources in a database have in common.
   *
   * @param gracePeriod how long a transaction of an earlier epoch may take to finish
   * @param timeout how long a call keeps waiting for locks after the grace period
   */
  record Database(DataSource source, FenceTable table, Duration gracePeriod, Duration timeout) {
    Database(DataSource source, Duration gracePeriod, Duration timeout) {
      this(source, new FenceTable(), gracePeriod, timeout);
    }

    Database {
      if (timeout.isNegative() || timeout.isZero()) {
        throw new IllegalArgumentException("the fence's timeout must be positive: " + timeout);
      }
    }
  }

  private final Database database;
  private final String resource;
  private final String holder;
  private final EpochCache memory = new EpochCache();
  private final ClaimedTables claimedTables = new ClaimedTables();

  FencedResource(Database database, String resource, String holder) {
    this.database = database;
    this.resource = keyOf(resource);
    this.holder = holder;
  }

  /** A lock's resource can be longer than the column, and then ends with its hash. */
  private static String keyOf(String resource) {
    if (resource.codePointCount(0, resource.length()) <= MAX_KEY_CHARS) {
      return resource;
    }
    String hash = "#" + MarkerRows.sha1(resource);
    return resource.substring(0, resource.offsetByCodePoints(0, MAX_KEY_CHARS - hash.length()))
        + hash;
  }

  FenceToken token(long epoch) {
    return new FenceToken(resource, epoch, holder);
  }

  Dialect dialect(Connection connection) throws SQLException {
    return database.table().detect(connection);
  }

  /** Begins a call's attempts to claim or lock, unless the epoch is known to be superseded. */
  EpochClaimer newClaimer(FenceToken token) {
    memory.requireNotSuperseded(token);
    return new EpochClaimer(
        token,
        new FenceDeadline(database.gracePeriod(), database.timeout()),
        memory,
        claimedTables);
  }

  void claim(FenceToken token) throws SQLException {
    EpochClaimer claimer = newClaimer(token);
    while (true) {
      try {
        Transaction.use(
            database.source().getConnection(),
            connection -> claimedTables.add(claimer.claimAnywhere(ownSteps(connection))));
        return;
      } catch (SQLException e) {
        // A pool can also hand out a connection that a restart of the database has broken.
        if (!claimer.canResumeAfter(e)
            && !(SqlErrors.isConnectionLost(e) && claimer.hasTimeLeft())) {
          throw FenceTable.withRemedy(e);
        }
      }
      FenceDeadline.pause(RECONNECT_PAUSE_MILLIS);
    }
  }

  /** Prepares a connection that has no open transaction for the fence's own transactions. */
  ClaimStepRunner ownSteps(Connection connection) throws SQLException {
    return new ClaimStepRunner(connection, database.table().safeDialect(connection, true), true);
  }

  /**
   * Fences the caller's transaction.
   *
   * @param upgrade whether the transaction has the lock of an earlier epoch
   */
  void check(Connection connection, FenceToken token, boolean upgrade) throws SQLException {
    EpochClaimer claimer = newClaimer(token);
    try {
      Dialect dialect = dialect(connection);
      if (!memory.wasClaimed(token)
          && !upgrade
          && !dialect.isUntouched(connection)
          && !dialect.isReadOnly(connection)
          && dialect.seesConcurrentClaims(connection)) {
        claimOnSpareConnection(claimer);
      }
      boolean claimDue = !memory.wasClaimed(token);
      boolean restartable =
          dialect.isRestartable(connection, claimDue) && (!claimDue || canRestart(connection));
      claimer.enter(
          new ClaimStepRunner(
              connection,
              database.table().safeDialect(connection, restartable && claimDue),
              restartable));
      ProgressSigns.give();
    } catch (SQLException e) {
      Optional<FencedException> fenced =
          SqlErrors.isSerializationFailure(e) ? explain(e, token) : Optional.empty();
      if (fenced.isPresent()) {
        throw fenced.get();
      }
      throw FenceTable.withRemedy(e);
    }
  }

  /**
   * Tries to claim the epoch on a second connection. A separately committed claim survives the
   * caller's rollback, and delays no other caller.
   */
  private void claimOnSpareConnection(EpochClaimer claimer) throws SQLException {
    Optional<Connection> spare =
        SpareConnection.tryAcquire(database.source(), SPARE_CONNECTION_MILLIS);
    if (spare.isEmpty()) {
      return;
    }
    try {
      Transaction.use(spare.get(), connection -> claimer.claimInKnownTable(ownSteps(connection)));
    } catch (SQLException e) {
      if (!claimer.canResumeAfter(e)) {
        throw e;
      }
      claimOnSpareConnection(claimer);
    }
  }

  /**
   * Tries to end an empty transaction, and returns whether that succeeded. It fails on a connection
   * that is part of a global (XA) transaction.
   */
  private static boolean canRestart(Connection connection) {
    try {
      connection.rollback();
      return true;
    } catch (SQLException managedElsewhere) {
      return false;
    }
  }

  /** Stores a due time in a fenced transaction. Returns false if it has committed before. */
  boolean storeDueTime(Connection connection, Instant dueTime, boolean scheduled)
      throws SQLException {
    DueTimeRow row =
        scheduled ? DueTimeRow.ofSchedule(resource) : DueTimeRow.ofRequestedRuns(resource);
    Dialect dialect = dialect(connection);
    try {
      return dialect.bounded(
          connection,
          database.timeout().toMillis(),
          sql -> row.advance(sql, dialect, dueTime.toEpochMilli()));
    } catch (DueTimeRow.MissingFloorException e) {
      try {
        addMissingFloor(row, dialect);
      } catch (SQLException unrepaired) {
        e.addSuppressed(unrepaired);
      }
      throw e;
    }
  }

  /** The caller rolls back, so the repair needs a transaction of its own. */
  private void addMissingFloor(DueTimeRow row, Dialect dialect) throws SQLException {
    Optional<Connection> spare = SpareConnection.tryAcquire(database.source(), REPAIR_MILLIS);
    if (spare.isPresent()) {
      FencedWork<Boolean, SQLException> repair =
          own -> dialect.bounded(own, REPAIR_MILLIS, sql -> row.addMissingFloor(sql, dialect));
      Transaction.use(spare.get(), own -> Transaction.run(own, repair));
    }
  }

  Optional<FencedException> explain(Throwable failure, FenceToken token) {
    return failure instanceof FencedException fenced
        ? Optional.of(fenced)
        : new SupersessionDetector(database.source(), database.table(), memory)
            .explain(failure, token);
  }
}
