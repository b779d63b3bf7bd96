package io.baton.agent.internal.concurrent;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The pools of a runtime.
 *
 * @param io for what never blocks
 * @param callbacks for listeners
 * @param spare for what has to run when no other thread comes to it; they are there from the
 *     beginning, since a machine may have none to give in the moment of need
 * @param blocking for what may block for long
 * @param observers for observers, which may block as long as they like: as many as are busy
 */
public record RuntimeThreads(
    ScheduledExecutorService io,
    ExecutorService callbacks,
    ExecutorService spare,
    ExecutorService blocking,
    ExecutorService observers) {
  private static final int IO_THREADS = 2;
  private static final int SPARE_THREADS = 2;
  private static final int BLOCKING_THREADS = 4;
  private static final int IDLE_SECONDS = 5;

  public static RuntimeThreads start(int callbackThreads) {
    ScheduledThreadPoolExecutor io = new ScheduledThreadPoolExecutor(IO_THREADS, named("baton-io"));
    io.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    int unused = io.prestartAllCoreThreads();
    ThreadPoolExecutor spare = pool(SPARE_THREADS, "baton-spare");
    int unusedToo = spare.prestartAllCoreThreads();
    return new RuntimeThreads(
        io,
        onDemand(callbackThreads, "baton-callback"),
        spare,
        onDemand(BLOCKING_THREADS, "baton-blocking"),
        Executors.newCachedThreadPool(named("baton-observer")));
  }

  private static ThreadPoolExecutor pool(int most, String name) {
    return new ThreadPoolExecutor(
        most, most, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name));
  }

  private static ExecutorService onDemand(int most, String name) {
    ThreadPoolExecutor pool = pool(most, name);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  public static ThreadFactory named(String name) {
    AtomicInteger number = new AtomicInteger();
    return task -> {
      Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Takes no more tasks; doesn't wait for those that run. */
  public void shutdown() {
    List.of(callbacks, spare, blocking, observers, io).forEach(ExecutorService::shutdown);
  }
}
