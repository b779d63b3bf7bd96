package io.baton.jepsen.nemesis;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs part of a fault on its own thread, until it finishes or is stopped. */
final class BackgroundTask implements AutoCloseable {
  /** A stop signal that the work polls periodically. */
  interface StopSignal {
    /** Returns whether the work should stop. */
    boolean isRequested();
  }

  /** The work to run in the background. */
  interface Work {
    void run(StopSignal stop) throws InterruptedException;
  }

  private final Thread thread;
  private volatile boolean stopped;
  private volatile @Nullable RuntimeException failure;

  private BackgroundTask(String name, Work work) {
    thread =
        new Thread(
            () -> {
              try {
                work.run(() -> stopped);
              } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
              } catch (RuntimeException e) {
                failure = e;
              }
            },
            name);
    thread.setDaemon(true);
    thread.start();
  }

  static BackgroundTask start(String name, Work work) {
    return new BackgroundTask(name, work);
  }

  static Map<String, Object> noteFields(String source, RuntimeException cause) {
    return Map.of("by", source, "says", String.valueOf(cause.getMessage()));
  }

  /**
   * Signals the work to stop and waits for it. Rethrows the exception that the work failed with, if
   * any.
   */
  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    RuntimeException failed = failure;
    if (failed != null) {
      throw failed;
    }
  }
}
