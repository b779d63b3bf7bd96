package io.baton.jepsen.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, with a deadline. */
public final class Await {
  private static final long PAUSE_MILLIS = 10;

  private Await() {}

  /**
   * Polls the condition every 10 ms until it is true.
   *
   * @param what the awaited condition, which completes the message "timed out after 10 ms waiting
   *     for: "
   * @throws IllegalStateException if the timeout expires
   */
  public static void until(String what, Duration patience, BooleanSupplier condition)
      throws InterruptedException {
    value(what, patience, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /** Polls the source like {@link #until}, and returns the first value that is present. */
  public static <T> T value(String what, Duration patience, Supplier<Optional<T>> source)
      throws InterruptedException {
    return value(what, patience, Duration.ofMillis(PAUSE_MILLIS), source);
  }

  /**
   * Polls the source at the given interval, and returns the first value that is present. Use this
   * if the source is expensive.
   */
  public static <T> T value(
      String what, Duration patience, Duration pause, Supplier<Optional<T>> source)
      throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      Optional<T> value = source.get();
      if (value.isPresent()) {
        return value.get();
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new IllegalStateException(
            "timed out after " + patience.toMillis() + " ms waiting for: " + what);
      }
      TimeUnit.NANOSECONDS.sleep(pause.toNanos());
    }
  }
}
