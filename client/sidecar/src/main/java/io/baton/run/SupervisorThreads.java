package io.baton.run;

import io.baton.run.core.SupervisorDriver;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The supervisor's loop, and the thread for its program's blocking calls. Both start at once, so
 * that a stop needs no new thread.
 */
final class SupervisorThreads implements SupervisorDriver.Loop, AutoCloseable {
  static final ThreadFactory FACTORY = Thread.ofPlatform().name("baton-run").daemon().factory();

  private final ScheduledExecutorService loop = newThread();
  private final ExecutorService worker = newThread();
  private final Consumer<String> onDefect;

  SupervisorThreads(Consumer<String> onDefect) {
    this.onDefect = onDefect;
  }

  private static ScheduledExecutorService newThread() {
    var executor =
        new ScheduledThreadPoolExecutor(1, FACTORY, new ThreadPoolExecutor.DiscardPolicy());
    executor.prestartCoreThread();
    return executor;
  }

  ExecutorService worker() {
    return worker;
  }

  @Override
  public void execute(Runnable task) {
    schedule(0, task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    var _ = loop.schedule(new VitalTask(task, onDefect), delayMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public long nowMillis() {
    return Math.floorDiv(System.nanoTime(), 1_000_000);
  }

  @Override
  public void close() {
    loop.shutdownNow();
    worker.shutdownNow();
  }
}
