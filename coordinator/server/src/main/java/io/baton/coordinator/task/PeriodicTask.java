package io.baton.coordinator.task;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules background checks. An executor cancels a periodic task at its first exception, without
 * a trace, so the coordinator would lack that check until its next restart.
 */
public final class PeriodicTask {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

  private PeriodicTask() {}

  /**
   * Repeats the task until the executor is shut down. The first of a series of failures is logged.
   * Nothing that safety depends on may run here, because a failure does not stop the process.
   */
  public static void start(
      ScheduledExecutorService executor, long delayMillis, long intervalMillis, Runnable task) {
    AtomicBoolean failing = new AtomicBoolean();
    var _ =
        executor.scheduleWithFixedDelay(
            () -> {
              try {
                task.run();
                failing.set(false);
              } catch (RuntimeException | Error e) {
                if (!failing.getAndSet(true) && !executor.isShutdown()) {
                  LOG.warn(
                      "the task of thread {} failed; retrying",
                      Thread.currentThread().getName(),
                      e);
                }
              }
            },
            delayMillis,
            intervalMillis,
            TimeUnit.MILLISECONDS);
  }
}
