package io.baton.coordinator.hook;

import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers notifications to one hook, as scheduled by a {@link HookBacklog}. A dedicated thread
 * owns the backlog and is idle while it is empty. The calls run on other threads.
 */
final class HookDispatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hook");
  private static final long POLL_INTERVAL_MILLIS = 100;
  private static final ThreadFactory THREADS = DaemonThreads.named("baton-hook");

  private final String key;
  private final HookTarget target;
  private final BooleanSupplier isLeader;
  private final HookBacklog backlog;
  private final ScheduledExecutorService backlogExecutor =
      Executors.newSingleThreadScheduledExecutor(THREADS);
  private final ExecutorService callExecutor = Executors.newCachedThreadPool(THREADS);
  private boolean pollScheduled;

  /** Creates a dispatcher whose log lines start with {@code key}. */
  HookDispatcher(String key, HookTarget target, BooleanSupplier isLeader) {
    this.key = key;
    this.target = target;
    this.isLeader = isLeader;
    this.backlog = new HookBacklog(warning -> LOG.warn("{} {}", key, warning));
  }

  /** Queues a notification. May be called from any thread, and never blocks. */
  void submit(FailoverNotification notification) {
    updateBacklog(() -> backlog.add(notification, System.nanoTime()));
  }

  private void updateBacklog(Runnable update) {
    try {
      backlogExecutor.execute(() -> {
        update.run();
        poll();
      });
    } catch (RejectedExecutionException closed) {
      // This coordinator is shutting down. The next leader makes the call.
    }
  }

  private void poll() {
    for (FailoverNotification notification :
        backlog.startDueCalls(isLeader.getAsBoolean(), System.nanoTime())) {
      callExecutor.execute(() -> call(notification));
    }
    if (!backlog.isEmpty() && !pollScheduled) {
      pollScheduled = true;
      var _ =
          backlogExecutor.schedule(this::onPollTimer, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void onPollTimer() {
    pollScheduled = false;
    poll();
  }

  /**
   * Calls the hook. Failures are caught here, because an uncaught exception would stop the
   * coordinator.
   */
  private void call(FailoverNotification notification) {
    try {
      target.deliver(notification);
      LOG.info("{} was called for {}", key, notification.logLabel());
      updateBacklog(() -> backlog.onSuccess(notification));
    } catch (IOException | RuntimeException e) {
      updateBacklog(
          () -> backlog.onFailure(notification, String.valueOf(e.getMessage()), System.nanoTime()));
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Interrupts the calls in progress, so that no command outlives the coordinator. */
  @Override
  public void close() {
    backlogExecutor.shutdownNow();
    callExecutor.shutdownNow();
    try {
      var _ = callExecutor.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
