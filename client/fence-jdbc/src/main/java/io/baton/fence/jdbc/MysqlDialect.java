package io.baton.fence.jdbc;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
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
  private static final String REFUSED_BY_DRIVER = "S1009";

  /**
   * Advances an existing row, or fails if it is locked. UPDATE has no NOWAIT, and a member that
   * froze between two statements would hold the row without showing its epoch in it.
   */
  private static final String TRY_ADVANCE =
      "INSERT INTO baton_fence (resource, epoch, holder) SELECT f.resource, f.epoch, f.holder"
          + " FROM baton_fence f WHERE f.resource = ? AND f.epoch < ? FOR UPDATE NOWAIT"
          + " ON DUPLICATE KEY UPDATE baton_fence.epoch = ?, baton_fence.holder = ?";

  /** What differs between the servers. */
  record Product(boolean mariadb, boolean hasNowait, boolean hasSnapshotIsolation) {}

  private final boolean mariadb;
  private final boolean hasNowait;
  private final boolean hasSnapshotIsolation;
  private final MarkerRows markers;
  private final MysqlBlockers blockers;

  /**
   * Creates the dialect for one kind of server.
   *
   * @param node the SQL expression for the text that follows a session's ID in its marker
   */
  MysqlDialect(Product product, String node) {
    this.markers = new MarkerRows("CONNECTION_ID(), " + node, " LOCK IN SHARE MODE");
    this.hasNowait = product.hasNowait();
    this.mariadb = product.mariadb();
    this.hasSnapshotIsolation = product.hasSnapshotIsolation();
    this.blockers =
        new MysqlBlockers(mariadb ? " LOCK IN SHARE MODE" : " FOR SHARE", hasNowait, node);
  }

  /**
   * Detects the product from the server's version, because the MariaDB and MySQL drivers can each
   * connect to either server.
   */
  static MysqlDialect of(Connection connection) throws SQLException {
    Sql sql = new Sql(connection);
    String version = sql.text("SELECT VERSION()");
    List<String> settings = serverSettings(sql);
    // SKIP LOCKED exists since MariaDB 10.6, and NOWAIT since MySQL 8 and MariaDB 10.3.
    Product product =
        new Product(
            version.contains("MariaDB"),
            !version.matches("(5\\.[67]|10\\.[0-2])\\..*"),
            settings.stream().anyMatch(each -> each.startsWith("innodb_snapshot_isolation=")));
    return product.mariadb() && !version.matches("(5|10\\.[0-5])\\..*") && isGalera(settings)
        ? new GaleraDialect(product)
        : new MysqlDialect(product, "''");
  }

  private static List<String> serverSettings(Sql sql) throws SQLException {
    return sql.list(
        "SHOW GLOBAL VARIABLES WHERE Variable_name IN"
            + " ('wsrep_on', 'wsrep_provider', 'group_replication_single_primary_mode',"
            + " 'innodb_snapshot_isolation')",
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
  public void requireSafeServer(Connection connection, boolean ownTransaction) throws SQLException {
    Sql sql = new Sql(connection);
    List<String> settings = serverSettings(sql);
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
    if (ownTransaction) {
      Transaction.rollBack(connection);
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
            .test(
                mariadb || !hasNowait ? "SELECT @@tx_read_only" : "SELECT @@transaction_read_only")
        || (connection.isReadOnly() && driverRefusesWrites(connection));
  }

  /** A driver can pass the JDBC flag on to the server, ignore it, or enforce it by itself. */
  private static boolean driverRefusesWrites(Connection connection) throws SQLException {
    try {
      var _ = new Sql(connection).update("DO 0");
      return false;
    } catch (SQLException e) {
      if (!REFUSED_BY_DRIVER.equals(e.getSQLState())) {
        throw e;
      }
      return true;
    }
  }

  /** With snapshot isolation, even a locking read fails if the row is newer than the snapshot. */
  @Override
  public boolean seesConcurrentClaims(Connection connection) throws SQLException {
    return !hasSnapshotIsolation
        || !new Sql(connection)
            .test(
                "SELECT @@innodb_snapshot_isolation AND @@in_transaction AND @@tx_isolation NOT LIKE 'READ-%'");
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
    // Some drivers ignore the JDBC flag.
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
   * Sets a savepoint. Many errors roll the transaction back but leave its session open, and work
   * that goes on is then in a new transaction, which lacks the savepoint.
   */
  @Override
  public void leaveEvidence(Connection connection, FenceToken token) throws SQLException {
    Sql.control(connection, "SAVEPOINT " + token.label());
  }

  /** The only test for a savepoint is its release, which also destroys the later ones. */
  @Override
  public boolean findsEvidence(Connection connection, FenceToken token, boolean committing)
      throws SQLException {
    try {
      if (committing) {
        Sql.control(connection, "RELEASE SAVEPOINT " + token.label());
      }
      return committing;
    } catch (SQLException e) {
      if (e.getErrorCode() != NO_SUCH_SAVEPOINT) {
        throw e;
      }
      return false;
    }
  }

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
   * Marks the session with a user lock. The lock outlives the transaction, so a blocked successor
   * also terminates the idle connections of the earlier epoch.
   */
  private static void markSession(Sql sql, FenceToken token) throws SQLException {
    sql.execute(
        "DO COALESCE(IS_USED_LOCK(CONCAT(?, CONNECTION_ID())), GET_LOCK(CONCAT(?, CONNECTION_ID()), 0))",
        legacyLock(token),
        legacyLock(token));
  }

  @Override
  public boolean claim(Sql sql, ClaimAttempt attempt) throws SQLException {
    FenceToken token = attempt.token();
    if (canUseMarkers(sql)) {
      markers.mark(sql, token);
    } else {
      markSession(sql, token);
    }
    if (attempt.createsRow()) {
      return sql.insertRow(token);
    }
    if (polls() && !attempt.queues()) {
      return sql.update(
          TRY_ADVANCE, token.resource(), token.epoch(), token.epoch(), token.holder());
    }
    return sql.advanceRow(token);
  }

  @Override
  public boolean polls() {
    return hasNowait;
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

  private static String legacyLock(FenceToken token) {
    return MysqlBlockers.legacyLockPrefix(token.resource(), token.epoch());
  }
}
