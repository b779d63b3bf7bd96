package io.baton.fence.jdbc;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/**
 * Implements the fence for MariaDB and MySQL. Transactions hold a shared lock on the row, and a
 * claim updates it. Locking reads see the latest committed row at every isolation level.
 */
sealed class MysqlDialect implements Dialect permits GaleraDialect {
  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int NO_SUCH_SAVEPOINT = 1305;
  private static final int TRANSACTION_IN_PROGRESS = 1568;

  private final boolean mariadb;
  private final boolean hasNowait;
  private final MarkerRows markers;
  private final MysqlBlockers blockers;

  /**
   * Creates the dialect for one kind of server.
   *
   * @param node the SQL expression for the text that follows a session's ID in its marker
   */
  MysqlDialect(boolean mariadb, boolean hasNowait, String node) {
    this.markers = new MarkerRows("CONNECTION_ID(), " + node, " LOCK IN SHARE MODE");
    this.hasNowait = hasNowait;
    this.mariadb = mariadb;
    this.blockers =
        new MysqlBlockers(mariadb ? " LOCK IN SHARE MODE" : " FOR SHARE", hasNowait, node);
  }

  /**
   * Detects the product from the server's version, because the MariaDB and MySQL drivers can each
   * connect to either server.
   */
  static MysqlDialect of(Connection connection) throws SQLException {
    String version = new Sql(connection).text("SELECT VERSION()");
    boolean mariadb = version.contains("MariaDB");
    // SKIP LOCKED exists since MariaDB 10.6, and NOWAIT since MySQL 8 and MariaDB 10.3.
    if (mariadb
        && !version.matches("(5|10\\.[0-5])\\..*")
        && isGalera(replicationSettings(new Sql(connection)))) {
      return new GaleraDialect();
    }
    return new MysqlDialect(mariadb, !version.matches("(5\\.[67]|10\\.[0-2])\\..*"), "''");
  }

  private static List<String> replicationSettings(Sql sql) throws SQLException {
    return sql.list(
        "SHOW GLOBAL VARIABLES WHERE Variable_name IN"
            + " ('wsrep_on', 'wsrep_provider', 'group_replication_single_primary_mode')",
        row -> row.getString(1) + "=" + row.getString(2));
  }

  private static boolean isGalera(List<String> settings) {
    return settings.contains("wsrep_on=ON") && !settings.contains("wsrep_provider=none");
  }

  boolean supportsGalera() {
    return false;
  }

  /** Returns further assignments for MariaDB's {@code SET STATEMENT}, each after a comma. */
  String statementSettings() {
    return "";
  }

  @Override
  public long nowMillis(Sql sql) throws SQLException {
    // Rounded up, because no due time that has passed may look as if it were still to come.
    return sql.list("SELECT 1000 * UNIX_TIMESTAMP() + 999", row -> row.getLong(1)).get(0);
  }

  @Override
  public String schemaFile() {
    return "mysql.sql";
  }

  @Override
  public void requireSafeServer(Connection connection) throws SQLException {
    Sql sql = new Sql(connection);
    List<String> settings = replicationSettings(sql);
    if (isGalera(settings) && !supportsGalera()) {
      throw multiPrimary(
          "this Galera cluster (wsrep_on=ON)",
          "Use MariaDB 10.6 or later, and restart the application if the server has only just become a cluster node");
    }
    if (settings.contains("group_replication_single_primary_mode=OFF")) {
      throw multiPrimary(
          "multi-primary Group Replication",
          "Keep the fenced tables in a database with a single primary");
    }
    if (sql.test(
        "SELECT engine <> 'InnoDB' FROM information_schema.tables"
            + " WHERE table_schema = DATABASE() AND table_name = 'baton_fence'")) {
      throw new SQLNonTransientException(
          "the fence needs row locks and transactions, but baton_fence is not an InnoDB table."
              + " Run ALTER TABLE baton_fence ENGINE = InnoDB",
          "55000");
    }
  }

  private static SQLException multiPrimary(String setup, String remedy) {
    return new SQLNonTransientException(
        "the fence cannot protect "
            + setup
            + ": row locks are local to a node, so a superseded epoch could still commit on"
            + " another node. "
            + remedy,
        "55000");
  }

  /**
   * Returns whether no transaction has begun on the server. MariaDB has a variable for this. MySQL
   * has none, so the method tries SET TRANSACTION, which MySQL rejects once a transaction has
   * begun.
   */
  @Override
  public boolean isRestartable(Connection connection, boolean claimDue) throws SQLException {
    Sql sql = new Sql(connection);
    if (mariadb) {
      return !sql.test("SELECT @@in_transaction");
    }
    if (!claimDue) {
      return false;
    }
    try {
      sql.execute("SET TRANSACTION READ ONLY");
    } catch (SQLException e) {
      if (e.getErrorCode() == TRANSACTION_IN_PROGRESS) {
        return false;
      }
      throw e;
    }
    sql.execute("ROLLBACK");
    return true;
  }

  @Override
  public boolean isReadOnly(Connection connection) throws SQLException {
    return new Sql(connection)
        .test(mariadb || !hasNowait ? "SELECT @@tx_read_only" : "SELECT @@transaction_read_only");
  }

  @Override
  public boolean seesConcurrentClaims(Connection connection) {
    return true;
  }

  /**
   * Runs statements with a time limit. MySQL has no per-statement time limit for writes, so the
   * driver cancels them instead.
   */
  @Override
  public <T> T bounded(Connection connection, long millis, Sql.Function<Sql, T> body)
      throws SQLException {
    if (!mariadb) {
      return body.apply(new Sql(connection, "", Sql.seconds(millis)));
    }
    String limit =
        "SET STATEMENT max_statement_time="
            + BigDecimal.valueOf(millis, 3)
            + statementSettings()
            + " FOR ";
    return body.apply(new Sql(connection, limit, 0));
  }

  @Override
  public Optional<Observation> lock(Connection connection, FenceToken token, FenceDeadline deadline)
      throws SQLException {
    try {
      return Optional.of(
          bounded(connection, FenceDeadline.LOCK_WAIT_MILLIS, sql -> lock(sql, token)));
    } catch (SQLException e) {
      if (e.getErrorCode() == LOCK_WAIT_TIMEOUT
          && new Sql(connection).test("SELECT @@innodb_rollback_on_timeout")) {
        throw ClaimStepRunner.rolledBack(e);
      }
      if (SqlErrors.isTimeout(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Observation lock(Sql sql, FenceToken token) throws SQLException {
    // Not every driver passes the JDBC flag on, so rely only on the server's response.
    if (!sql.connection().isReadOnly() || !isReadOnly(sql.connection())) {
      try {
        return new Observation(lockRow(sql, token), false);
      } catch (SQLException e) {
        if (!SqlErrors.isReadOnlyTransaction(e)) {
          throw e;
        }
      }
    }
    return new Observation(sql.row(token.resource(), ""), true);
  }

  /**
   * A deadlock, or a claim on another Galera node, rolls the transaction back but leaves its
   * session open. Work that ignores the error goes on in a new transaction, which lacks the
   * savepoint.
   */
  @Override
  public <T, E extends Exception> T runLocked(
      Connection connection, FencedWork<T, E> work, Transaction.Action checkAgain)
      throws SQLException, E {
    RepeatedCheck check = new RepeatedCheck(connection, checkAgain);
    executeUnprepared(connection, "SAVEPOINT baton_fence");
    T result = work.run(connection);
    try {
      executeUnprepared(connection, "RELEASE SAVEPOINT baton_fence");
    } catch (SQLException e) {
      if (e.getErrorCode() != NO_SUCH_SAVEPOINT) {
        throw e;
      }
      allowNewTransaction(e);
      check.run();
    }
    return result;
  }

  /** Avoids JDBC's methods for savepoints, because some drivers ignore the release. */
  private static void executeUnprepared(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }

  /** Throws if the work may not end in a new transaction. Here it may, as it does after DDL. */
  void allowNewTransaction(SQLException missingSavepoint) throws SQLException {}

  final FenceRow lockRow(Sql sql, FenceToken token) throws SQLException {
    if (canUseMarkers(sql)) {
      return markers.lock(sql, token);
    }
    markSession(sql, token);
    return sql.row(token.resource(), " LOCK IN SHARE MODE");
  }

  private boolean canUseMarkers(Sql sql) throws SQLException {
    return hasNowait && markers.isPermitted(sql);
  }

  /**
   * Marks the session with a user lock, as release 0.2.0 did. The lock outlives the transaction, so
   * a blocked successor also terminates the idle connections of the earlier epoch.
   */
  private static void markSession(Sql sql, FenceToken token) throws SQLException {
    sql.execute(
        "DO COALESCE(IS_USED_LOCK(CONCAT(?, CONNECTION_ID())), GET_LOCK(CONCAT(?, CONNECTION_ID()), 0))",
        legacyLock(token),
        legacyLock(token));
  }

  @Override
  public boolean claim(Sql sql, FenceToken token, FenceRow from, boolean brief)
      throws SQLException {
    if (canUseMarkers(sql)) {
      markers.mark(sql, token);
    } else {
      markSession(sql, token);
    }
    return from.equals(FenceRow.MISSING) ? sql.insertRow(token) : sql.advanceRow(token);
  }

  @Override
  public List<Blocker> blockers(Sql sql, FenceToken token, FenceRow committed, boolean dirtyReads)
      throws SQLException {
    return blockers.find(sql, token, committed);
  }

  @Override
  public boolean terminate(Sql sql, FenceToken token, Blocker blocker) throws SQLException {
    return blockers.kill(sql, blocker);
  }

  @Override
  public String terminationRemedy() {
    return "Let all members use the same database user, or run GRANT PROCESS, "
        + (mariadb ? "CONNECTION ADMIN" : "CONNECTION_ADMIN")
        + " ON *.* TO <user> for each.";
  }

  @Override
  public void mark(Connection connection, FenceToken token) throws SQLException {
    new Sql(connection).execute("DO GET_LOCK(CONCAT(?, CONNECTION_ID()), 0)", legacyLock(token));
  }

  @Override
  public void unmark(Connection connection, FenceToken token) throws SQLException {
    new Sql(connection).execute("DO RELEASE_LOCK(CONCAT(?, CONNECTION_ID()))", legacyLock(token));
  }

  private static String legacyLock(FenceToken token) {
    return MysqlBlockers.legacyLockPrefix(token.resource(), token.epoch());
  }
}
