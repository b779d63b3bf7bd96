package io.baton.agent.internal.concurrent;

import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in order, on the threads of a pool. Submitting a task never blocks or
 * fails. If the pool cannot provide a thread, tasks stay queued until the next submission or {@link
 * #retry}.
 *
 * <p>A <em>quick</em> task may also run on a thread that calls {@link #runQuickTasks}, which saves
 * waking a thread of the pool.
 */
public final class SerialExecutor implements Executor {
  private final Executor pool;
  private final AsyncLog log;

  @SuppressWarnings("JdkObsolete") // an ArrayDeque that fails to grow loses its elements
  private final Queue<Runnable> tasks = new LinkedList<>();

  private int slowTasks;
  private boolean running;

  private record Quick(Runnable task) implements Runnable {
    @Override
    public void run() {
      task.run();
    }
  }

  public SerialExecutor(Executor pool, AsyncLog log) {
    this.pool = pool;
    this.log = log;
  }

  @Override
  public void execute(Runnable task) {
    synchronized (tasks) {
      tasks.add(task);
      slowTasks++;
    }
    var _ = retry();
  }

  /**
   * Queues a task that does not block, and does not depend on its thread. The caller must call
   * {@link #runQuickTasks} or {@link #flush} soon afterwards.
   */
  public void addQuick(Runnable task) {
    synchronized (tasks) {
      tasks.add(new Quick(task));
    }
  }

  /**
   * Runs the quick tasks whose turn it is on the calling thread, and leaves the rest to the pool.
   */
  public void runQuickTasks() {
    for (Runnable task = takeQuick(); task != null; task = takeQuick()) {
      try {
        run(task);
      } finally {
        synchronized (tasks) {
          running = false;
        }
      }
    }
    var _ = flush();
  }

  private @Nullable Runnable takeQuick() {
    synchronized (tasks) {
      if (running || !(tasks.peek() instanceof Quick)) {
        return null;
      }
      running = true;
      return tasks.poll();
    }
  }

  /** Like {@link #flush}, but does nothing if all queued tasks are quick. */
  public boolean retry() {
    synchronized (tasks) {
      if (slowTasks == 0) {
        return true;
      }
    }
    return flush();
  }

  /** Schedules the queued tasks. Returns false if the pool still cannot provide a thread. */
  public boolean flush() {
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
      run(task);
    }
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      try {
        log.error("an internal task of the agent failed", e);
      } catch (OutOfMemoryError noMemory) {
        // The next tasks must run even if the message cannot be created.
      }
    }
  }

  private @Nullable Runnable next() {
    synchronized (tasks) {
      Runnable task = tasks.poll();
      running = task != null;
      if (task != null && !(task instanceof Quick)) {
        slowTasks--;
      }
      return task;
    }
  }
}
