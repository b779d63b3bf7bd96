package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements the fence's locks and statements for one database product. Implementations are
 * thread-safe.
 *
 * <p>All locks end with the transaction. A transaction for which {@link #lock} has succeeded blocks
 * every {@link #claim} of its resource. It also publishes its epoch, so that {@link #blockers} can
 * read the epoch from another session.
 */
interface Dialect {
  /**
   * The result of a transaction's attempt to lock the fence.
   *
   * @param readOnly whether the database rejects all writes of this transaction, so nothing was
   *     locked
   */
  record Observation(FenceRow row, boolean readOnly) {}

  /**
   * The result of {@link #claimAtOnce}.
   *
   * @param location the {@link #tableLocation}, or empty if the claim needs more steps, or none
   * @param locked whether the connection is now in a fenced transaction
   */
  record QuickClaim(Optional<String> location, boolean locked) {
    static final QuickClaim NONE = new QuickClaim(Optional.empty(), false);
  }

  static Dialect of(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "PostgreSQL" -> new PostgresDialect();
      case "MySQL", "MariaDB" -> MysqlDialect.of(connection);
      case "H2" -> new H2Dialect(isAtLeast(connection, 2, 2));
      default ->
          throw new SQLFeatureNotSupportedException(
              "the fence supports PostgreSQL, MySQL, MariaDB and H2, but this is " + product);
    };
  }

  /** Returns whether the server has the given version, or a later one. */
  static boolean isAtLeast(Connection connection, int major, int minor) throws SQLException {
    DatabaseMetaData server = connection.getMetaData();
    return server.getDatabaseMajorVersion() == major
        ? server.getDatabaseMinorVersion() >= minor
        : server.getDatabaseMajorVersion() > major;
  }

  /** Returns the name of the class path resource that has the {@code CREATE TABLE} statement. */
  String schemaFile();

  /** Tries to add to the table what makes the fence cheaper, but is not needed for its safety. */
  default void addOptionalParts(Connection connection) throws SQLException {}

  /**
   * Throws if the server's configuration would let a superseded epoch commit.
   *
   * @param ownTransaction whether to end a transaction that the check begins
   */
  default void requireSafeServer(Connection connection, boolean ownTransaction)
      throws SQLException {}

  /** Returns whether the caller has provably done nothing at all in the current transaction. */
  default boolean isUntouched(Connection connection) {
    return false;
  }

  /**
   * Returns whether a restart of the current transaction would lose neither writes, locks nor a
   * snapshot. Unless {@link #isUntouched} is true, a restart may still lose a savepoint, so the
   * fence restarts only as a last resort.
   *
   * @param claimDue whether a claim is needed. If not, a dialect may return false to save the cost
   *     of finding out
   */
  default boolean isRestartable(Connection connection, boolean claimDue) throws SQLException {
    return isUntouched(connection);
  }

  /** Returns whether the database rejects all writes of the current transaction. */
  boolean isReadOnly(Connection connection) throws SQLException;

  /**
   * Returns whether the current transaction could see a claim that another connection commits now.
   */
  boolean seesConcurrentClaims(Connection connection) throws SQLException;

  /**
   * Runs a transaction of the fence's own and commits it in SQL, which {@linkplain
   * Transaction#rollBack no driver omits}. The session's isolation level is the same afterwards.
   *
   * @param isolation {@code READ COMMITTED} or {@code READ UNCOMMITTED}
   */
  default <T> T transaction(
      Connection connection, String isolation, Sql.Function<Connection, T> body)
      throws SQLException {
    return Transaction.run(
        connection,
        c -> {
          Sql.control(c, "SET TRANSACTION ISOLATION LEVEL " + isolation);
          T result = body.apply(c);
          Sql.control(c, "COMMIT");
          return result;
        });
  }

  /** Runs statements that each wait for locks for about {@code millis} at most. */
  <T> T bounded(Connection connection, long millis, Sql.Function<Sql, T> body) throws SQLException;

  /** Returns the database and the schema of the fence table that the connection reaches. */
  default String tableLocation(Sql sql) throws SQLException {
    return Stream.of(sql.connection().getCatalog(), sql.connection().getSchema())
        .filter(Objects::nonNull)
        .collect(Collectors.joining("."));
  }

  /** Returns the time on the database's clock, in Unix milliseconds. */
  default long nowMillis(Sql sql) throws SQLException {
    return sql.list(
            "SELECT CAST(1000 * EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) AS BIGINT)",
            row -> row.getLong(1))
        .get(0);
  }

  /** Reads the resource's row without locking it. */
  default FenceRow read(Sql sql, String resource) throws SQLException {
    return sql.row(resource, "");
  }

  /** Returns where the connection looks for the fence's table. */
  default Namespace namespace(Connection connection) throws SQLException {
    return new Namespace(connection.getCatalog(), connection.getSchema());
  }

  /**
   * Leaves something in a fenced transaction that the database discards together with the lock,
   * unless {@link #lock} and {@link #claim} do that.
   */
  default void leaveEvidence(Connection connection, FenceToken token) throws SQLException {}

  /**
   * Returns whether the {@linkplain #leaveEvidence evidence} is still there. If a dialect cannot
   * tell, the fence locks again.
   *
   * @param committing whether the transaction's savepoints may be destroyed
   */
  default boolean findsEvidence(Connection connection, FenceToken token, boolean committing)
      throws SQLException {
    return false;
  }

  /**
   * Commits if the evidence is still there, and throws otherwise. Returns false without doing
   * either if that would save no round trip.
   */
  default boolean commitOnEvidence(Connection connection, FenceToken token) throws SQLException {
    return false;
  }

  /**
   * Reads the resource's latest committed row. If that is the token's row, no claim can succeed
   * until the transaction ends.
   *
   * @return empty if the lock is not available yet; the transaction remains usable
   * @throws SQLException with SQLSTATE 40001 if the row has changed since the snapshot
   */
  Optional<Observation> lock(Connection connection, FenceToken token, FenceDeadline deadline)
      throws SQLException;

  /**
   * Waits until no fenced transaction of the resource is open, and moves the row to the token.
   *
   * @return false if another session has changed the row in the meantime, or the claim needs
   *     another transaction
   */
  boolean claim(Sql sql, ClaimAttempt attempt) throws SQLException;

  /**
   * Claims a new epoch that nothing blocks, in one transaction of the fence's own. That is the
   * usual case for a lock or a job.
   *
   * @param tables the locations in which the epoch may be claimed, or none for any
   * @param lock whether the caller locks next, which the dialect may then do in the same round trip
   */
  default QuickClaim claimAtOnce(
      Connection connection, FenceToken token, Set<String> tables, boolean lock)
      throws SQLException {
    Sql.Function<Sql, Optional<String>> step =
        sql -> {
          String location = tableLocation(sql);
          FenceRow row = read(sql, token.resource());
          boolean due =
              row.epoch() < token.epoch() && (tables.isEmpty() || tables.contains(location));
          return (due && claim(sql, new ClaimAttempt(token, row, true, false)))
              ? Optional.of(location)
              : Optional.empty();
        };
    return new QuickClaim(
        transaction(
            connection, "READ COMMITTED", c -> bounded(c, FenceDeadline.LOCK_WAIT_MILLIS, step)),
        false);
  }

  /**
   * Returns whether a claim fails at once if the row is locked, unless it {@linkplain
   * ClaimAttempt#queues queues}. That is for databases on which a wait ends with {@code
   * SQLTimeoutException}, at which some pools close the connection.
   */
  default boolean polls() {
    return false;
  }

  /**
   * Finds the sessions that block the token, without changing any data.
   *
   * @param committed the row as it was last read
   * @param dirtyReads whether the transaction runs at {@code READ UNCOMMITTED}
   */
  List<Blocker> blockers(Sql sql, FenceToken token, FenceRow committed, boolean dirtyReads)
      throws SQLException;

  /**
   * Terminates the session if its {@link Blocker#evidence} is still valid, and returns whether it
   * did.
   */
  boolean terminate(Sql sql, FenceToken token, Blocker blocker) throws SQLException;

  /** Returns whether {@link #terminate} commits the transaction in which it runs. */
  default boolean terminationCommits() {
    return false;
  }

  /**
   * Returns instructions for an administrator that allow this user to find and terminate other
   * sessions.
   */
  String terminationRemedy();
}
