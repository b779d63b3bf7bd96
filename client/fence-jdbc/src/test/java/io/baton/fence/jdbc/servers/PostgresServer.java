package io.baton.fence.jdbc.servers;

import com.zaxxer.hikari.HikariConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL from the system's packages, optionally behind PgBouncer in transaction mode. */
public final class PostgresServer extends Server {
  private static final int MAX_USERS = 2_000;

  private final ServerProcess process = new ServerProcess("QUIT");
  private final String data = process.directory.resolve("data").toString();
  private @Nullable ServerProcess pooler;

  private PostgresServer() throws IOException, InterruptedException {}

  public static PostgresServer start() throws IOException, InterruptedException {
    PostgresServer server = new PostgresServer();
    server.process.run(
        ServerProcess.program("initdb"), "-D", server.data, "-U", "admin", "-A", "trust", "-N");
    return server.launch();
  }

  /** Starts an asynchronous streaming standby of this server. */
  public PostgresServer startStandby() throws IOException, InterruptedException {
    PostgresServer standby = new PostgresServer();
    standby.process.run(
        ServerProcess.program("pg_basebackup"),
        "--dbname=postgresql://admin@" + address() + "/postgres",
        "--pgdata=" + standby.data,
        "--write-recovery-conf",
        "--checkpoint=fast",
        "--no-sync");
    return standby.launch();
  }

  private PostgresServer launch() throws IOException {
    process.start(
        this::answers,
        ServerProcess.program("postgres"),
        "-D" + data,
        "--port=" + process.port,
        "--listen_addresses=127.0.0.1",
        "--unix_socket_directories=",
        "--max_connections=300");
    return this;
  }

  /** Sends the accounts that are created from now on through PgBouncer. */
  public PostgresServer behindPgBouncer() throws IOException, InterruptedException {
    ServerProcess bouncer = new ServerProcess("KILL");
    pooler = bouncer;
    Path users = bouncer.directory.resolve("users");
    Files.write(users, IntStream.range(0, MAX_USERS).mapToObj(i -> "\"u" + i + "\" \"\"").toList());
    Path settings = bouncer.directory.resolve("pgbouncer.ini");
    Files.writeString(
        settings,
        """
        [databases]
        postgres = host=127.0.0.1 port=%d
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = trust
        auth_file = %s
        pool_mode = transaction
        default_pool_size = 40
        max_client_conn = 500
        server_idle_timeout = 3
        ignore_startup_parameters = extra_float_digits
        """
            .formatted(process.port, bouncer.port, users));
    bouncer.start(
        () -> Files.readString(bouncer.directory.resolve("log")).contains("process up"),
        ServerProcess.program("pgbouncer"),
        settings.toString());
    return this;
  }

  /** The server's own host and port. */
  public String address() {
    return "127.0.0.1:" + process.port;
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
            : "jdbc:postgresql://127.0.0.1:" + pooler.port + "/postgres?prepareThreshold=0";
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
    return DriverManager.getConnection("jdbc:postgresql://" + address() + "/postgres", "admin", "");
  }

  @Override
  public void close() {
    if (pooler != null) {
      pooler.close();
    }
    process.close();
  }
}
