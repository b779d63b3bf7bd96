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
 * Brings notices to one receiver, as its {@link HookBacklog} says. A thread of its own owns the
 * backlog, and sleeps while that is empty; others make the calls.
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

  /** Its lines in the log begin with {@code key}. */
  HookDispatcher(String key, HookTarget receiver, BooleanSupplier leads) {
    this.key = key;
    this.receiver = receiver;
    this.leads = leads;
    this.backlog = new HookBacklog(warning -> LOG.warn("{} {}", key, warning));
  }

  /** Any thread; never blocks. */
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
      // The next leader calls.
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

  /** Nothing that goes wrong here may end the coordinator, as an uncaught exception would. */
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

  /** Ends the calls that are under way, so that no command outlives its coordinator. */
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
