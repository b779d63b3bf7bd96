package io.baton.jepsen.database;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.sql.DataSource;

/**
 * Simulates an active member that keeps writing until the fence rejects it. It runs in its own
 * process, so that it can be frozen.
 *
 * <p>Each input line is an epoch to write with. The process prints {@code wrote} after each write,
 * and {@code fenced} when it stops writing with that epoch.
 */
public final class FencedWriter {
  /** The fenced resource that the writer and its successor share. */
  static final String RESOURCE = "trial";

  private static final int MAX_PAUSE_MILLIS = 5;

  private FencedWriter() {}

  /**
   * Runs the writer. The arguments are the JDBC URL, the writer's name, and either {@code fenced}
   * or {@code bare}.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    DataSource database = dataSource(arguments[0]);
    Fence fence = new Fence(database, RESOURCE, arguments[1]);
    boolean fenced = arguments[2].equals("fenced");
    BufferedReader epochs =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.US_ASCII);
    out.println("ready");
    for (String line = epochs.readLine(); line != null; line = epochs.readLine()) {
      long epoch = Long.parseLong(line);
      boolean rejected = false;
      while (!rejected && !epochs.ready()) {
        try {
          if (fenced) {
            boolean unused = fence.inTransaction(epoch, connection -> write(connection, epoch));
          } else {
            writeUnfenced(database, epoch);
          }
          out.println("wrote");
        } catch (FencedException e) {
          rejected = true;
        } catch (SQLException connectionEnded) {
          // The next transaction opens a new connection.
        }
      }
      out.println("fenced");
    }
  }

  /** Inserts a row, and then pauses inside the transaction, where a freeze is most dangerous. */
  static boolean write(Connection connection, long epoch) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO ledger (epoch) VALUES (?)")) {
      insert.setLong(1, epoch);
      boolean written = insert.executeUpdate() == 1;
      TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS));
      return written;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void writeUnfenced(DataSource database, long epoch) throws SQLException {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      boolean unused = write(connection, epoch);
      connection.commit();
    }
  }

  /** Returns a data source that opens a new connection for each call. */
  static DataSource dataSource(String url) {
    return new DataSource() {
      @Override
      public Connection getConnection() throws SQLException {
        return DriverManager.getConnection(url);
      }

      @Override
      public Connection getConnection(String user, String password) throws SQLException {
        return DriverManager.getConnection(url, user, password);
      }

      @Override
      public PrintWriter getLogWriter() {
        throw new UnsupportedOperationException();
      }

      @Override
      public void setLogWriter(PrintWriter out) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void setLoginTimeout(int seconds) {
        throw new UnsupportedOperationException();
      }

      @Override
      public int getLoginTimeout() {
        return 0;
      }

      @Override
      public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
      }

      @Override
      public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLException("this data source is not a wrapper");
      }

      @Override
      public boolean isWrapperFor(Class<?> type) {
        return false;
      }
    };
  }
}
