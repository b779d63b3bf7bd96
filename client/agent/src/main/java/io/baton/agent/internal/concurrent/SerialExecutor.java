package io.baton.agent.internal.concurrent;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in order, on the threads of a pool. Submitting a task never blocks or
 * fails. If the pool cannot provide a thread, tasks stay queued until the next submission or {@link
 * #retry}.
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

  /** Schedules the queued tasks. Returns false if the pool still cannot provide a thread. */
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
        log.error("an internal task of the agent failed", e);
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
