package io.baton.fence.jdbc.servers;

import io.baton.testing.FreePorts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** H2 in memory: embedded, or behind its TCP server. */
public final class H2Server extends Server {
  private final String url;
  private final Connection keepsDatabase;
  private final org.h2.tools.@Nullable Server tcp;

  private H2Server(org.h2.tools.@Nullable Server tcp) throws SQLException {
    this.tcp = tcp;
    String name = "mem:" + UUID.randomUUID();
    this.keepsDatabase = DriverManager.getConnection("jdbc:h2:" + name, "sa", "");
    this.url = "jdbc:h2:" + (tcp == null ? "" : "tcp://127.0.0.1:" + tcp.getPort() + "/") + name;
  }

  public static H2Server embedded() throws SQLException {
    return new H2Server(null);
  }

  public static H2Server overTcp() throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    String port = Integer.toString(FreePorts.one());
    return new H2Server(org.h2.tools.Server.createTcpServer("-tcpPort", port).start());
  }

  /** The owner is an administrator, as the usual "sa" is: H2 lets nobody else end a session. */
  @Override
  public Account newSchema() throws SQLException {
    String name = newName();
    administer("CREATE USER " + name + " PASSWORD '' ADMIN", "CREATE SCHEMA " + name);
    return new Account(url + ";SCHEMA=" + name, name, name);
  }

  @Override
  public Account newUser(Account owner, String privileges) throws SQLException {
    String name = newName();
    administer(
        "CREATE USER " + name + " PASSWORD ''",
        "GRANT " + privileges + " ON " + owner.schema() + ".baton_fence TO " + name,
        "GRANT SELECT, INSERT ON " + owner.schema() + ".ledger TO " + name);
    return new Account(owner.url(), name, owner.schema());
  }

  @Override
  public void allowTermination(Account account) throws SQLException {
    administer("ALTER USER " + account.user() + " ADMIN TRUE");
  }

  @Override
  public String terminationRemedy() {
    return "ADMIN TRUE";
  }

  @Override
  public String sessionStateQuery() {
    return "SELECT CONCAT(LOCK_TIMEOUT(), isolation_level) FROM information_schema.sessions"
        + " WHERE session_id = SESSION_ID()";
  }

  @Override
  public boolean hasSharedLocks() {
    return false;
  }

  @Override
  String waitingSessionQuery() {
    return "SELECT 1 FROM information_schema.sessions WHERE blocker_id IS NOT NULL";
  }

  @Override
  public Connection admin() throws SQLException {
    return DriverManager.getConnection(url, "sa", "");
  }

  @Override
  public void close() {
    try {
      keepsDatabase.close();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    } finally {
      if (tcp != null) {
        tcp.stop();
      }
    }
  }
}
