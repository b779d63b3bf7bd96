package io.baton.spring.internal.fence;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the fence's own database work on threads that have none of the caller's context. A tenant or
 * a transaction that is bound to the caller's thread must not decide where an epoch is claimed, and
 * the caller must be able to stop waiting for a connection pool.
 */
final class FenceThreads {
  /** Work that needs a database. */
  interface Work {
    void run() throws SQLException;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool(FenceThreads::newThread);

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(null, task, "baton-fence", 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(true);
    return thread;
  }

  Future<?> start(Work work) {
    return threads.submit(() -> {
      work.run();
      return true;
    });
  }

  /** Returns whether the work has ended within the limit, and throws what it has thrown. */
  static boolean await(Future<?> work, Duration limit) throws SQLException {
    try {
      work.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the database", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e.getCause());
    }
  }
}
