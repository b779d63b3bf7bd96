package io.baton.agent.internal.runtime;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An executor that runs its tasks only when the test calls {@link #runAll}, and that can simulate
 * the failures of a real thread pool.
 */
public final class ManualThreads extends AbstractExecutorService
    implements ScheduledExecutorService {
  /** Determines how the executor accepts and runs tasks. */
  public enum Behavior {
    NORMAL,
    /** Rejects tasks, like a pool that was shut down. */
    REJECTING,
    /** Throws {@code OutOfMemoryError}, like a machine that cannot start another thread. */
    EXHAUSTED,
    /** Accepts tasks but does not run them, like a pool whose threads all hang. */
    STUCK
  }

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private Behavior behavior = Behavior.NORMAL;
  private boolean shutdown;
  private Runnable beforeEachTask = () -> {};

  /** Sets a hook that runs before each task. */
  public void beforeEachTask(Runnable hook) {
    beforeEachTask = hook;
  }

  public synchronized void behavior(Behavior next) {
    behavior = next;
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (shutdown || behavior == Behavior.REJECTING) {
      throw new RejectedExecutionException("refused");
    }
    if (behavior == Behavior.EXHAUSTED) {
      throw new OutOfMemoryError("unable to create native thread");
    }
    tasks.add(task);
  }

  /**
   * Runs the queued tasks, including those that they submit, and returns whether there were any.
   */
  public boolean runAll() {
    boolean any = false;
    for (Runnable task = next(); task != null; task = next()) {
      try {
        beforeEachTask.run();
        task.run();
      } catch (StackOverflowError e) {
        // A real pool would replace the failed thread.
      }
      any = true;
    }
    return any;
  }

  private synchronized @Nullable Runnable next() {
    return behavior == Behavior.STUCK ? null : tasks.poll();
  }

  @Override
  public synchronized void shutdown() {
    shutdown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public synchronized boolean isShutdown() {
    return shutdown;
  }

  @Override
  public synchronized boolean isTerminated() {
    return shutdown && tasks.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }

  // ------------------------------------------------------------------ scheduled tasks never run

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return new Never<Void>(task);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable t, long i, long p, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable t, long i, long d, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  private static final class Never<V> extends FutureTask<V> implements ScheduledFuture<V> {
    Never(Runnable task) {
      super(task, null);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return Long.MAX_VALUE;
    }

    @Override
    public int compareTo(Delayed other) {
      return 0;
    }
  }
}
