package io.baton.fence.jdbc.servers;

import com.zaxxer.hikari.HikariConfig;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.PgBouncer;
import io.baton.jepsen.server.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL, optionally behind PgBouncer in transaction mode. */
public final class PostgresServer extends Server {
  private static final int MAX_USERS = 2_000;

  private final Postgres server;
  private @Nullable PgBouncer pooler;

  private PostgresServer(Postgres server) {
    this.server = server;
  }

  public static PostgresServer start(Machine machine) throws InterruptedException {
    return new PostgresServer(Postgres.start(machine, "max_connections = 300"));
  }

  /** Starts an asynchronous streaming standby of this server. */
  public PostgresServer startStandby() throws InterruptedException {
    return new PostgresServer(server.startStandby(server.machine()));
  }

  /** Sends the accounts that are created from now on through PgBouncer. */
  public PostgresServer behindPgBouncer() throws InterruptedException {
    pooler = new PgBouncer(server, IntStream.range(0, MAX_USERS).mapToObj(i -> "u" + i).toList());
    pooler.start();
    return this;
  }

  /** The server's own host and port. */
  public String address() {
    return server.address();
  }

  @Override
  public Account newSchema() throws SQLException {
    String name = newName();
    administer("CREATE USER " + name, "CREATE SCHEMA " + name + " AUTHORIZATION " + name);
    return account(name, name);
  }

  @Override
  public Account newUser(Account owner, String privileges) throws SQLException {
    String name = newName();
    administer(
        "CREATE USER " + name,
        "ALTER USER " + name + " SET search_path = " + owner.schema(),
        "GRANT USAGE ON SCHEMA " + owner.schema() + " TO " + name,
        "GRANT " + privileges + " ON " + owner.schema() + ".baton_fence TO " + name,
        "GRANT SELECT, INSERT ON " + owner.schema() + ".ledger TO " + name);
    return account(name, owner.schema());
  }

  private Account account(String user, String schema) {
    String url =
        pooler == null
            ? "jdbc:postgresql://" + address() + "/postgres"
            : "jdbc:postgresql://" + pooler.address() + "/postgres?prepareThreshold=0";
    return new Account(url, user, schema);
  }

  /**
   * The pool's own setting is session state, which PgBouncer does not keep. HikariCP also cannot
   * apply it after a test query has begun a transaction. Such setups use the role's default.
   */
  @Override
  public void setIsolation(Account account, HikariConfig pool, String level) throws SQLException {
    if (pooler == null && (pool.isAutoCommit() || pool.getConnectionTestQuery() == null)) {
      super.setIsolation(account, pool, level);
      return;
    }
    administer(
        "ALTER USER " + account.user() + " SET default_transaction_isolation = '" + level + "'",
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = '"
            + account.user()
            + "'");
  }

  @Override
  public void allowTermination(Account account) throws SQLException {
    administer("GRANT pg_signal_backend TO " + account.user());
  }

  @Override
  public String terminationRemedy() {
    return "GRANT pg_signal_backend";
  }

  @Override
  public String sessionStateQuery() {
    return "SELECT concat((SELECT string_agg(name || '=' || setting, ',' ORDER BY name) FROM"
        + " pg_settings WHERE source = 'session' AND name !~ '^(application|transaction)_'),"
        + " current_setting('transaction_isolation'), current_setting('lock_timeout'),"
        + " (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'))";
  }

  @Override
  String waitingSessionQuery() {
    return "SELECT 1 FROM pg_locks WHERE NOT granted";
  }

  @Override
  public Connection admin() throws SQLException {
    return server.connect();
  }

  @Override
  public void close() {
    if (pooler != null) {
      pooler.close();
    }
    server.close();
  }
}
