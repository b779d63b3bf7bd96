package io.baton.fence.jdbc.servers;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** MariaDB from the system's packages. A schema is a database. */
public final class MariadbServer extends Server {
  private final ServerProcess process = new ServerProcess("KILL");

  private MariadbServer() throws IOException, InterruptedException {}

  public static MariadbServer start(String... options) throws IOException, InterruptedException {
    MariadbServer server = new MariadbServer();
    Path data = server.process.directory.resolve("data");
    server.process.run(
        ServerProcess.program("mariadb-install-db"),
        "--no-defaults",
        "--datadir=" + data,
        "--skip-test-db",
        "--auth-root-authentication-method=normal");
    return server.serve(ServerProcess.program("mariadbd"), data, options);
  }

  private MariadbServer serve(String program, Path data, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program,
                "--no-defaults",
                "--datadir=" + data,
                "--port=" + process.port,
                "--bind-address=127.0.0.1",
                "--socket=" + data.resolve("socket")));
    command.addAll(List.of(options));
    process.start(this::answers, command.toArray(String[]::new));
    return this;
  }

  /**
   * Starts the MySQL 5.7 that is installed in the directory. It needs the same statements for
   * schemas and users.
   */
  public static MariadbServer startMysql(Path home) throws IOException, InterruptedException {
    MariadbServer server = new MariadbServer();
    String mysqld = home.resolve("bin/mysqld").toString();
    Path data = server.process.directory.resolve("data");
    server.process.run(mysqld, "--no-defaults", "--datadir=" + data, "--initialize-insecure");
    return server.serve(mysqld, data, "--loose-show-compatibility-56");
  }

  /** Starts the first node of a Galera cluster. */
  public static MariadbServer startGalera() throws IOException, InterruptedException {
    return start(
        "--wsrep-on=ON",
        "--wsrep-provider=/usr/lib/galera/libgalera_smm.so",
        "--wsrep-cluster-address=gcomm://",
        "--wsrep-node-address=127.0.0.1",
        "--wsrep-provider-options=gcache.size=8M;gmcast.listen_addr=tcp://127.0.0.1:"
            + ServerProcess.freePort(),
        "--binlog-format=ROW",
        "--innodb-autoinc-lock-mode=2");
  }

  @Override
  public Account newSchema() throws SQLException {
    String name = newName();
    administer(
        "CREATE DATABASE " + name, "CREATE USER " + name, "GRANT ALL ON " + name + ".* TO " + name);
    return new Account(url() + name, name, name);
  }

  @Override
  public Account newUser(Account owner, String privileges) throws SQLException {
    String name = newName();
    administer(
        "CREATE USER " + name,
        "GRANT " + privileges + " ON " + owner.schema() + ".baton_fence TO " + name,
        "GRANT SELECT, INSERT ON " + owner.schema() + ".ledger TO " + name);
    return new Account(owner.url(), name, owner.schema());
  }

  @Override
  public void allowTermination(Account account) throws SQLException {
    administer("GRANT PROCESS, CONNECTION ADMIN ON *.* TO " + account.user());
  }

  @Override
  public String terminationRemedy() {
    return "GRANT PROCESS, CONNECTION ADMIN";
  }

  @Override
  public String sessionStateQuery() {
    return "SELECT CONCAT_WS(',', @@tx_isolation, @@innodb_lock_wait_timeout,"
        + " @@max_statement_time, RELEASE_ALL_LOCKS())";
  }

  @Override
  public boolean identifiesRowLockers() {
    return false;
  }

  @Override
  String waitingSessionQuery() {
    return "SELECT 1 FROM information_schema.global_status WHERE variable_name ="
        + " 'INNODB_ROW_LOCK_CURRENT_WAITS' AND variable_value > 0";
  }

  @Override
  public Connection admin() throws SQLException {
    return DriverManager.getConnection(url(), "root", "");
  }

  private String url() {
    return "jdbc:mariadb://127.0.0.1:" + process.port + "/";
  }

  @Override
  public void close() {
    process.close();
  }
}
