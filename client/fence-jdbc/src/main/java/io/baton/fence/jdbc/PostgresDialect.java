package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Implements the fence for PostgreSQL. Transactions and claims exclude each other with the advisory
 * locks of {@link PostgresLocks}. Transactions lock the row only if the {@link PostgresTrigger} is
 * missing, because shared row locks create multixacts.
 */
final class PostgresDialect implements Dialect {
  private static final long POLL_MILLIS = 10;

  /**
   * The labels of the transaction's tokens. PostgreSQL resets it whenever it releases their locks.
   */
  private static final String EVIDENCE = "current_setting('baton.fenced', true)";

  private static final String LEAVE_EVIDENCE =
      "set_config('baton.fenced', concat(" + EVIDENCE + ", ?::text), true)";

  /** The table need not be in the first schema of the search path. */
  private static final String LOCATION =
      "current_database() || '.' || (pg_identify_object('pg_class'::regclass, 'baton_fence'::regclass, 0)).schema";

  /**
   * Locks the fence with two statements in one round trip. The first takes the locks only if the
   * row matches the token, and never waits. The second reads the row again: at READ COMMITTED its
   * snapshot is newer than the locks.
   */
  private static final String LOCK =
      "SELECT current_setting('transaction_read_only') = 'on', "
          + "current_setting('transaction_isolation') LIKE 'read %', "
          + "f.epoch, f.holder, "
          + "CASE WHEN f.epoch = k.epoch AND f.holder = ? "
          + "AND current_setting('transaction_read_only') = 'off' THEN "
          + PostgresLocks.TRY_SHARED
          + " END, "
          + PostgresTrigger.IS_ENABLED
          + ", "
          + LEAVE_EVIDENCE
          + " FROM "
          + PostgresLocks.KEYS
          + " LEFT JOIN baton_fence f ON f.resource = k.resource; "
          + Sql.READ_ROW;

  /**
   * A whole transaction in one round trip. It returns a row if it has claimed the epoch. Above READ
   * COMMITTED, a concurrent claim makes it fail.
   */
  private static final String CLAIM_AT_ONCE =
      """
      SET LOCAL lock_timeout = %1$d;
      INSERT INTO baton_fence AS stored (resource, epoch, holder) SELECT k.resource, k.epoch, ? FROM %2$s
        WHERE CASE WHEN ? OR (%4$s) = ANY (?) THEN %3$s END
        ON CONFLICT (resource) DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder
        WHERE stored.epoch < excluded.epoch
        RETURNING (%4$s);
      COMMIT\
      """
          .formatted(
              FenceDeadline.FIRST_WAIT_MILLIS,
              PostgresLocks.KEYS,
              PostgresLocks.TRY_EXCLUSIVE,
              LOCATION);

  private static final String CLAIM_AND_LOCK = CLAIM_AT_ONCE + " AND CHAIN; " + LOCK;

  /**
   * SQL has no assertions. Without the evidence, the first statement fails and so prevents the
   * commit.
   */
  private static final String COMMIT_ON_EVIDENCE =
      "SELECT 1 / coalesce(strpos(" + EVIDENCE + ", ?), 0) AS baton_fence_is_held; COMMIT";

  private static final String DIVISION_BY_ZERO = "22012";

  private static final String INSERT = Sql.INSERT_ROW + " ON CONFLICT DO NOTHING";

  private final PostgresTrigger trigger = new PostgresTrigger();

  @Override
  public void addOptionalParts(Connection connection) throws SQLException {
    PostgresTrigger.tryInstall(this, connection);
  }

  @Override
  public String tableLocation(Sql sql) throws SQLException {
    return sql.text("SELECT " + LOCATION);
  }

  /** Reading the schema takes a round trip, and only work that ends its transaction locks again. */
  @Override
  public Namespace namespace(Connection connection) {
    return Namespace.ANY;
  }

  /** This needs no table, so the work may have switched its role or its search path. */
  @Override
  public boolean findsEvidence(Connection connection, FenceToken token, boolean committing)
      throws SQLException {
    return new Sql(connection).test("SELECT strpos(" + EVIDENCE + ", ?) > 0", token.label());
  }

  @Override
  public boolean commitOnEvidence(Connection connection, FenceToken token) throws SQLException {
    try {
      new Sql(connection).execute(COMMIT_ON_EVIDENCE, token.label());
      return true;
    } catch (SQLException e) {
      if (!DIVISION_BY_ZERO.equals(e.getSQLState())) {
        throw e;
      }
      throw new SQLException(
          "the transaction has lost the fence's lock, because the work has ended it on the driver's own connection",
          SqlErrors.SERIALIZATION_FAILURE,
          e);
    }
  }

  @Override
  public QuickClaim claimAtOnce(
      Connection connection, FenceToken token, Set<String> tables, boolean lock)
      throws SQLException {
    if (connection.isReadOnly()) {
      return QuickClaim.NONE;
    }
    List<Object> parameters =
        new ArrayList<>(
            List.of(
                token.holder(),
                token.resource(),
                token.epoch(),
                tables.isEmpty(),
                connection.createArrayOf("text", tables.toArray())));
    if (lock) {
      parameters.addAll(lockParameters(token));
    }
    // A query timeout would cancel the commit's wait for a synchronous standby, without an error.
    Sql sql = new Sql(connection);
    try (PreparedStatement all =
        sql.prepare(lock ? CLAIM_AND_LOCK : CLAIM_AT_ONCE, parameters.toArray())) {
      all.execute();
      // Statements that return no rows have a result too.
      all.getMoreResults();
      Optional<String> location;
      try (ResultSet claimed = all.getResultSet()) {
        location = claimed.next() ? Optional.of(claimed.getString(1)) : Optional.empty();
      }
      if (lock) {
        all.getMoreResults();
        all.getMoreResults();
        if (observe(all, sql, token).equals(Optional.of(new Observation(token.row(), false)))) {
          return new QuickClaim(location, true);
        }
      }
      connection.rollback();
      return new QuickClaim(location, false);
    } catch (SQLException e) {
      try {
        Transaction.rollBack(connection);
      } catch (SQLException lost) {
        e.addSuppressed(lost);
      }
      throw e;
    }
  }

  @Override
  public String schemaFile() {
    return "postgresql.sql";
  }

  @Override
  public boolean isUntouched(Connection connection) {
    return PostgresDriver.isIdle(connection);
  }

  @Override
  public boolean isReadOnly(Connection connection) throws SQLException {
    return new Sql(connection).text("SHOW transaction_read_only").equals("on");
  }

  @Override
  public boolean seesConcurrentClaims(Connection connection) throws SQLException {
    return new Sql(connection).text("SHOW transaction_isolation").startsWith("read ");
  }

  /**
   * Runs statements with a lock timeout. If they fail, the caller must roll back, which restores
   * the previous timeout.
   */
  @Override
  public <T> T bounded(Connection connection, long millis, Sql.Function<Sql, T> body)
      throws SQLException {
    Sql sql = new Sql(connection);
    String before = sql.text("SHOW lock_timeout");
    setLockTimeout(sql, Long.toString(millis));
    T result = body.apply(sql);
    setLockTimeout(sql, before);
    return result;
  }

  private static void setLockTimeout(Sql sql, String value) throws SQLException {
    sql.execute("SELECT set_config('lock_timeout', ?, true)", value);
  }

  @Override
  public Optional<Observation> lock(Connection connection, FenceToken token, FenceDeadline deadline)
      throws SQLException {
    // The query timeout only matters if the whole table is locked.
    Sql sql = new Sql(connection, "", Sql.seconds(deadline.remainingMillis()));
    long endMillis = deadline.elapsedMillis() + FenceDeadline.LOCK_WAIT_MILLIS;
    Optional<Observation> found = tryLock(sql, token);
    while (found.isEmpty() && deadline.elapsedMillis() < endMillis) {
      FenceDeadline.pause(POLL_MILLIS);
      found = tryLock(sql, token);
    }
    return found;
  }

  private static List<Object> lockParameters(FenceToken token) {
    return List.of(
        token.holder(), token.label(), token.resource(), token.epoch(), token.resource());
  }

  private Optional<Observation> tryLock(Sql sql, FenceToken token) throws SQLException {
    try (PreparedStatement both = sql.prepare(LOCK, lockParameters(token).toArray())) {
      both.execute();
      return observe(both, sql, token);
    }
  }

  /** Reads the two results of {@link #LOCK}, and completes the lock if that takes more. */
  private Optional<Observation> observe(PreparedStatement both, Sql sql, FenceToken token)
      throws SQLException {
    boolean readCommitted;
    FenceRow row;
    try (ResultSet first = both.getResultSet()) {
      first.next();
      String holder = first.getString(4);
      row = holder == null ? FenceRow.MISSING : new FenceRow(first.getLong(3), holder);
      if (first.getBoolean(1) || !row.equals(token.row())) {
        return Optional.of(new Observation(row, first.getBoolean(1)));
      }
      if (!first.getBoolean(5)) {
        return Optional.empty();
      }
      if (!first.getBoolean(6)) {
        return tryLockRow(sql, token.resource());
      }
      readCommitted = first.getBoolean(2);
    }
    both.getMoreResults();
    try (ResultSet again = both.getResultSet()) {
      row = again.next() ? new FenceRow(again.getLong(1), again.getString(2)) : FenceRow.MISSING;
    }
    if (!readCommitted) {
      requireUnchangedSinceSnapshot(sql, token);
    }
    return Optional.of(new Observation(row, false));
  }

  /** Locks the row, which is all that a claim in plain SQL waits for if there is no trigger. */
  private Optional<Observation> tryLockRow(Sql sql, String resource) throws SQLException {
    trigger.warnOfAbsence();
    FenceRow row = sql.row(resource, " FOR SHARE SKIP LOCKED");
    return row.equals(FenceRow.MISSING)
        ? Optional.empty()
        : Optional.of(new Observation(row, false));
  }

  /**
   * Throws if the row has changed since the transaction's snapshot. At REPEATABLE READ and
   * SERIALIZABLE the snapshot may be older than a claim. The uniqueness check of an INSERT ignores
   * the snapshot, takes no row lock, and fails with SQLSTATE 40001 if the conflicting row is a
   * version that the snapshot cannot see.
   */
  private static void requireUnchangedSinceSnapshot(Sql sql, FenceToken token) throws SQLException {
    if (insert(sql, token)) {
      throw new SQLException(
          "the fence's row was deleted after this transaction's snapshot; retry the transaction",
          SqlErrors.SERIALIZATION_FAILURE);
    }
  }

  @Override
  public boolean claim(Sql sql, ClaimAttempt attempt) throws SQLException {
    FenceToken token = attempt.token();
    if (!attempt.brief() && !attempt.createsRow()) {
      // With an outdated snapshot the claim would fail anyway, after blocking all other sessions.
      requireUnchangedSinceSnapshot(sql, token);
    }
    PostgresLocks.lockExclusively(sql, token);
    if (!attempt.brief()) {
      sql.execute("SELECT " + LEAVE_EVIDENCE, token.label());
    }
    if (attempt.createsRow()) {
      return insert(sql, token);
    }
    if (attempt.brief()
        && sql.row(token.resource(), " FOR UPDATE SKIP LOCKED").equals(FenceRow.MISSING)) {
      queueBeforeOldWriters(sql, token);
    }
    return sql.advanceRow(token);
  }

  private static boolean insert(Sql sql, FenceToken token) throws SQLException {
    return sql.update(INSERT, token.resource(), token.epoch(), token.holder());
  }

  /**
   * Tries to make writers of release 0.2.0 wait behind this claim. Those writers lock the row FOR
   * SHARE, and can overtake a waiting UPDATE indefinitely, but they do wait for that release's
   * advisory lock. Fences in other schemas share the advisory lock, so the claim waits for it only
   * briefly, and then continues without it.
   */
  private static void queueBeforeOldWriters(Sql sql, FenceToken token) throws SQLException {
    String before = sql.text("SHOW lock_timeout");
    Savepoint savepoint = sql.connection().setSavepoint();
    try {
      setLockTimeout(sql, "100ms");
      PostgresLocks.lockLegacyKeyExclusively(sql, token);
      setLockTimeout(sql, before);
    } catch (SQLException e) {
      if (!SqlErrors.isTimeout(e)) {
        throw e;
      }
      sql.connection().rollback(savepoint);
    }
  }

  @Override
  public List<Blocker> blockers(Sql sql, FenceToken token, FenceRow committed, boolean dirtyReads)
      throws SQLException {
    return PostgresBlockers.find(sql, token);
  }

  /**
   * Terminates the session only if it still has the same virtual transaction id, so a later
   * transaction of the session is not affected.
   */
  @Override
  public boolean terminate(Sql sql, FenceToken token, Blocker blocker) throws SQLException {
    return sql.test(
        "SELECT pg_terminate_backend(pid) FROM pg_locks"
            + " WHERE pid = ? AND virtualxid = ? AND mode = 'ExclusiveLock' AND granted",
        blocker.session(),
        blocker.evidence());
  }

  @Override
  public String terminationRemedy() {
    return "Let all members use the same database user, or run GRANT pg_signal_backend TO <user>"
        + " for each. A superuser's session can only be terminated by a superuser.";
  }
}
