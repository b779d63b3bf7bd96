package io.baton.agent.internal.concurrent;

import java.time.Duration;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool that starts a thread only if none is idle, and queues tasks only at its limit.
 * Idle threads exit. The JDK's pools cannot do both: a bounded one starts a thread for every task
 * until it reaches its limit, and a cached one rejects tasks there. Thread-safe.
 */
final class OnDemandPool extends AbstractExecutorService {
  private final int maxThreads;
  private final long idleNanos;
  private final ThreadFactory factory;

  /** Also the lock of the other fields. Only idle threads wait on it. */
  @SuppressWarnings("JdkObsolete") // an ArrayDeque that fails to grow loses its elements
  private final Queue<Runnable> tasks = new LinkedList<>();

  private final CountDownLatch terminated = new CountDownLatch(1);
  private int threads;
  private int idleThreads;
  private boolean shutdown;

  OnDemandPool(int maxThreads, Duration idleTime, ThreadFactory factory) {
    if (maxThreads < 1) {
      throw new IllegalArgumentException("a pool needs at least 1 thread, not " + maxThreads);
    }
    this.maxThreads = maxThreads;
    this.idleNanos = idleTime.toNanos();
    this.factory = factory;
  }

  /** Throws if a thread is needed and cannot be started. The task is then not queued. */
  @Override
  public void execute(Runnable task) {
    synchronized (tasks) {
      if (shutdown) {
        throw new RejectedExecutionException("the pool is shut down");
      }
      if (tasks.size() >= idleThreads && threads < maxThreads) {
        factory.newThread(() -> work(task)).start();
        threads++;
      } else {
        tasks.add(task);
        tasks.notify();
      }
    }
  }

  private void work(Runnable first) {
    for (Runnable task = first; task != null; task = next()) {
      try {
        task.run();
      } catch (Throwable e) {
        report(e);
      }
      // An interrupt of this task must not reach the next one.
      Thread.interrupted();
    }
  }

  private static void report(Throwable uncaught) {
    try {
      Thread.currentThread()
          .getUncaughtExceptionHandler()
          .uncaughtException(Thread.currentThread(), uncaught);
    } catch (Throwable e) {
      // The JVM, too, ignores what such a handler throws.
    }
  }

  /** Waits for a task. Returns null if the thread is to exit. */
  private @Nullable Runnable next() {
    synchronized (tasks) {
      long end = System.nanoTime() + idleNanos;
      idleThreads++;
      while (tasks.isEmpty() && !shutdown && end - System.nanoTime() > 0) {
        try {
          TimeUnit.NANOSECONDS.timedWait(tasks, end - System.nanoTime());
        } catch (InterruptedException | OutOfMemoryError late) {
          // The interrupt was meant for a task that has ended. Its exception needs memory.
        }
      }
      idleThreads--;
      if (tasks.isEmpty()) {
        threads--;
        checkTerminated();
      }
      return tasks.poll();
    }
  }

  private void checkTerminated() {
    if (shutdown && threads == 0) {
      terminated.countDown();
    }
  }

  @Override
  public void shutdown() {
    synchronized (tasks) {
      shutdown = true;
      checkTerminated();
      tasks.notifyAll();
    }
  }

  /** Returns the queued tasks, and does not interrupt the running ones. */
  @Override
  public List<Runnable> shutdownNow() {
    synchronized (tasks) {
      List<Runnable> queued = List.copyOf(tasks);
      tasks.clear();
      shutdown();
      return queued;
    }
  }

  @Override
  public boolean isShutdown() {
    synchronized (tasks) {
      return shutdown;
    }
  }

  @Override
  public boolean isTerminated() {
    return terminated.getCount() == 0;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return terminated.await(timeout, unit);
  }
}
