package io.baton.jepsen.supervised;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs independent trials at the same time. */
public final class Concurrently {
  private Concurrently() {}

  /**
   * Runs each task on its own thread, waits for all of them, and returns their results in order.
   */
  public static <T> List<T> run(List<Callable<T>> tasks) throws InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> task : threads.invokeAll(tasks)) {
        results.add(task.get());
      }
      return results;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a trial failed unexpectedly", e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }
}
