package io.baton.jepsen.torture;

import java.lang.Thread.UncaughtExceptionHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Records threads of this process that died of an uncaught exception. Otherwise, a workload or
 * watcher that has died would look like one that finds no violations. Thread-safe.
 */
final class UncaughtExceptions implements AutoCloseable {
  private final @Nullable UncaughtExceptionHandler previousHandler;
  private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();

  /** Installs itself as the default uncaught exception handler until it is closed. */
  UncaughtExceptions() {
    previousHandler = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((thread, exception) ->
        failures.add("thread " + thread.getName() + " failed with " + describe(exception)));
  }

  /** Describes an exception and the place where it was thrown. */
  static String describe(Throwable thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return trace.length == 0 ? thrown.toString() : thrown + " at " + trace[0];
  }

  /** Describes the uncaught exceptions since the last call. */
  List<String> drain() {
    List<String> all = new ArrayList<>();
    for (String next = failures.poll(); next != null; next = failures.poll()) {
      all.add(next);
    }
    return all;
  }

  @Override
  public void close() {
    Thread.setDefaultUncaughtExceptionHandler(previousHandler);
  }
}
