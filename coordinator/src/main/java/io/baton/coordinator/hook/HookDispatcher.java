package io.baton.coordinator.hook;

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
 * Delivers notifications to one hook, as scheduled by a {@link HookBacklog}. A dedicated thread owns the backlog and is idle while it is empty. The calls run on other threads.
 */
final class HookDispatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hook");
  private static final long LOOK_MILLIS = 100;
  private static final ThreadFactory THREADS =
      work -> {
        Thread thread = new Thread(work, "baton-hook");
        thread.setDaemon(true);
        return thread;
      };

  private final String key;
  private final HookTarget receiver;
  private final BooleanSupplier leads;
  private final HookBacklog backlog;
  private final ScheduledExecutorService owner =
      Executors.newSingleThreadScheduledExecutor(THREADS);
  private final ExecutorService callers = Executors.newCachedThreadPool(THREADS);
  private boolean willLook;

  /**
   * Creates a dispatcher whose log lines start with {@code key}.
   */
  HookDispatcher(String key, HookTarget receiver, BooleanSupplier leads) {
    this.key = key;
    this.receiver = receiver;
    this.leads = leads;
    this.backlog = new HookBacklog(warning -> LOG.warn("{} {}", key, warning));
  }

  /**
   * Queues a notification. May be called from any thread, and never blocks.
   */
  void take(FailoverNotification notice) {
    change(() -> backlog.add(notice, System.nanoTime()));
  }

  private void change(Runnable ofBacklog) {
    try {
      owner.execute(
          () -> {
            ofBacklog.run();
            look();
          });
    } catch (RejectedExecutionException closed) {
      // This coordinator is shutting down. The next leader makes the call.
    }
  }

  private void look() {
    for (FailoverNotification notice : backlog.begin(leads.getAsBoolean(), System.nanoTime())) {
      callers.execute(() -> call(notice));
    }
    if (!backlog.isEmpty() && !willLook) {
      willLook = true;
      var unused = owner.schedule(this::lookAgain, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void lookAgain() {
    willLook = false;
    look();
  }

  /**
   * Calls the hook. Failures are caught here, because an uncaught exception would stop the coordinator.
   */
  private void call(FailoverNotification notice) {
    try {
      receiver.tell(notice);
      LOG.info("{} was called for {}", key, notice.name());
      change(() -> backlog.succeeded(notice));
    } catch (IOException | RuntimeException e) {
      change(() -> backlog.failed(notice, String.valueOf(e.getMessage()), System.nanoTime()));
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Interrupts the calls in progress, so that no command outlives the coordinator.
   */
  @Override
  public void close() {
    owner.shutdownNow();
    callers.shutdownNow();
    try {
      var unused = callers.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
