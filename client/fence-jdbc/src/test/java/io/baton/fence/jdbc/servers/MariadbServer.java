package io.baton.fence.jdbc.servers;

import io.baton.jepsen.server.Mariadb;
import java.sql.Connection;
import java.sql.SQLException;

/** MariaDB or MySQL. A schema is a database. */
public class MariadbServer extends Server {
  private final Mariadb server;

  public MariadbServer(Mariadb server) {
    this.server = server;
  }

  @Override
  public Account newSchema() throws SQLException {
    String name = newName();
    administer(
        "CREATE DATABASE " + name, "CREATE USER " + name, "GRANT ALL ON " + name + ".* TO " + name);
    return new Account(url(name), name, name);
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
    return server.connect();
  }

  String url(String schema) {
    return "jdbc:mariadb://" + server.address() + "/" + schema + "?sslMode=disable";
  }

  @Override
  public void close() {
    server.close();
  }
}
