package io.baton.fence.jdbc.servers;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** A database user without administrative rights, and the URL that leads it to a schema. */
public record Account(String url, String user, String schema) {
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url, user, "");
  }
}
