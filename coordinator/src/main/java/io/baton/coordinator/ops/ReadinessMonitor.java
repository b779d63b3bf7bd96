package io.baton.coordinator.ops;

import io.baton.coordinator.service.CoordinatorApi;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this coordinator can be sent work, as it was a moment ago: looked at several times a
 * second, so that whoever asks, however often, waits for nothing. Thread-safe.
 */
public final class ReadinessMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadinessMonitor.class);
  private static final long PAUSE_MILLIS = 200;
  private static final Optional<String> NOT_SERVING = Optional.of("is starting or stopping");

  private final ReadinessProbe readiness;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(ReadinessMonitor::thread);
  private Consumer<Boolean> listener = ready -> {};
  private boolean closed;
  private volatile Optional<String> obstacle = NOT_SERVING;

  /**
   * Not ready until {@link #serving}.
   *
   * @param core runs what asks {@code api}
   */
  public ReadinessMonitor(CoordinatorApi api, Executor core) {
    this.readiness = new ReadinessProbe(api, core);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "baton-ready");
    thread.setDaemon(true);
    return thread;
  }

  /** Why it is not ready; empty: it is. */
  public Optional<String> obstacle() {
    return obstacle;
  }

  /**
   * Looks from now on.
   *
   * @param told that it is ready, and later whenever that changes
   */
  public synchronized void serving(Consumer<Boolean> told) {
    listener = told;
    var unused = looking.scheduleWithFixedDelay(this::look, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void look() {
    try {
      found(readiness.obstacle());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      // The schedule would end with it, and the last answer stay.
      LOG.warn("the core thread can't be asked", e);
      found(Optional.of("the core thread can't be asked"));
    }
  }

  private synchronized void found(Optional<String> now) {
    if (closed) {
      return;
    }
    boolean changes = now.isEmpty() != obstacle.isEmpty();
    obstacle = now;
    if (changes) {
      listener.accept(now.isEmpty());
    }
  }

  /** Not ready from now on. */
  @Override
  public synchronized void close() {
    found(NOT_SERVING);
    closed = true;
    looking.shutdownNow();
  }
}
