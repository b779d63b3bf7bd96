package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** A server for JDBC clients. The test brings the driver. */
public abstract class SqlServer extends Server {
  SqlServer(Machine machine, String kind) {
    super(machine, kind);
  }

  /** Returns the JDBC URL of an empty database, with the administrator's credentials. */
  public abstract String url();

  /** Opens an administrator's connection, which the caller must close. */
  public final Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }
}
