package io.baton.agent.internal.concurrent;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pools of an agent runtime.
 *
 * @param io runs tasks that never block
 * @param callbacks runs the listener callbacks that start work
 * @param urgent runs whatever stops work: callbacks, interrupts and emergency hooks. It grows
 *     without a limit, so that no stop waits for another. Some threads are started in advance,
 *     because the machine may be unable to start one when it is needed
 * @param blocking runs tasks that may block for a long time
 * @param observers runs observers, which may block indefinitely. It grows without a limit
 */
public record RuntimeThreads(
    ScheduledExecutorService io,
    ExecutorService callbacks,
    ExecutorService urgent,
    ExecutorService blocking,
    ExecutorService observers) {
  private static final int IO_THREADS = 2;
  private static final int SPARE_THREADS = 2;
  private static final int BLOCKING_THREADS = 4;
  private static final Duration IDLE_TIME = Duration.ofSeconds(5);

  public static RuntimeThreads start(int callbackThreads) {
    ScheduledThreadPoolExecutor io = new TimerPool(IO_THREADS, "baton-io");
    io.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var _ = io.prestartAllCoreThreads();
    return new RuntimeThreads(
        io,
        onDemand(callbackThreads, "baton-callback"),
        new OnDemandPool(Integer.MAX_VALUE, IDLE_TIME, named("baton-stop"))
            .withSpareThreads(SPARE_THREADS),
        onDemand(BLOCKING_THREADS, "baton-blocking"),
        Executors.newCachedThreadPool(named("baton-observer")));
  }

  /** Returns a pool whose threads are started when needed, and exit when idle. */
  public static ExecutorService onDemand(int maxThreads, String name) {
    return new OnDemandPool(maxThreads, IDLE_TIME, named(name));
  }

  public static ThreadFactory named(String name) {
    AtomicInteger number = new AtomicInteger();
    return task -> {
      Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Stops accepting tasks. Does not wait for running tasks. */
  public void shutdown() {
    List.of(callbacks, urgent, blocking, observers, io).forEach(ExecutorService::shutdown);
  }
}
