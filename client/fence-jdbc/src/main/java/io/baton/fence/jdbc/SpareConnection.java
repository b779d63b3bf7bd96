package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** Takes a connection from a pool that may be exhausted, for work that can do without one. */
final class SpareConnection {
  private SpareConnection() {}

  /**
   * Returns a connection that the caller must close, or nothing if none is available in time. JDBC
   * has no timeout for a single request, so a daemon thread waits, and closes a late connection.
   */
  static Optional<Connection> tryAcquire(DataSource database, long millis) {
    CompletableFuture<Optional<Connection>> result = new CompletableFuture<>();
    Thread thread = new Thread(() -> fetch(database, result), "baton-fence-connection");
    thread.setDaemon(true);
    thread.start();
    try {
      return result.get(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException unavailable) {
      // Give up below, unless the connection arrives at this very moment.
    }
    result.complete(Optional.empty());
    return result.join();
  }

  private static void fetch(DataSource database, CompletableFuture<Optional<Connection>> result) {
    try {
      Connection connection = database.getConnection();
      if (!result.complete(Optional.of(connection))) {
        connection.close();
      }
    } catch (SQLException | RuntimeException unavailable) {
      result.complete(Optional.empty());
    }
  }
}
