package io.baton.spring;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** An H2 database that a test can stop, which also ends its connections. Thread-safe. */
public final class SwitchableDatabase extends AbstractDataSource {
  /** A part of the driver's error message. */
  public static final String SECRET = "hunter2";

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  private final List<Connection> connections = new CopyOnWriteArrayList<>();
  private boolean stopped;
  private int requests;

  public synchronized void start() {
    stopped = false;
  }

  public synchronized void stop() {
    stopped = true;
    for (Connection connection : connections) {
      try {
        connection.close();
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Returns how many connections were requested. */
  public synchronized int requests() {
    return requests;
  }

  @Override
  public synchronized Connection getConnection() throws SQLException {
    requests++;
    if (stopped) {
      throw new SQLException("Connection refused: password=" + SECRET, "08001");
    }
    connections.add(DriverManager.getConnection(url));
    return connections.getLast();
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return getConnection();
  }
}
