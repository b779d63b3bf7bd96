package io.baton.agent.internal.concurrent;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one after the other, in order, on threads of a pool. Adding one neither blocks nor
 * fails: those that the pool has no thread for stay in their places, and run with the next that is
 * added, or after a {@link #retry}.
 */
public final class SerialExecutor implements Executor {
  private final Executor pool;
  private final AsyncLog log;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private boolean running;

  public SerialExecutor(Executor pool, AsyncLog log) {
    this.pool = pool;
    this.log = log;
  }

  @Override
  public void execute(Runnable task) {
    synchronized (tasks) {
      tasks.add(task);
    }
    boolean unused = retry();
  }

  /** Has what waits run; false if the pool still has no thread for it. */
  public boolean retry() {
    synchronized (tasks) {
      if (running || tasks.isEmpty()) {
        return true;
      }
      running = true;
    }
    try {
      pool.execute(this::drain);
      return true;
    } catch (RuntimeException | Error e) {
      synchronized (tasks) {
        running = false;
      }
      return false;
    }
  }

  private void drain() {
    for (Runnable task = next(); task != null; task = next()) {
      try {
        task.run();
      } catch (Throwable e) {
        log.error("a task of an agent failed", e);
      }
    }
  }

  private @Nullable Runnable next() {
    synchronized (tasks) {
      Runnable task = tasks.poll();
      running = task != null;
      return task;
    }
  }
}
