package io.baton.jepsen.machine;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, with a deadline. */
public final class Await {
  private static final long POLL_INTERVAL_MILLIS = 10;

  private Await() {}

  /**
   * Polls the condition every 10 ms until it is true.
   *
   * @param description the awaited condition, which completes the message "timed out after 10 ms
   *     waiting for: "
   * @throws IllegalStateException if the timeout expires
   */
  public static void until(String description, Duration timeout, BooleanSupplier condition)
      throws InterruptedException {
    value(
        description,
        timeout,
        () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /** Polls the source like {@link #until}, and returns the first value that is present. */
  public static <T> T value(String description, Duration timeout, Supplier<Optional<T>> source)
      throws InterruptedException {
    return value(description, timeout, Duration.ofMillis(POLL_INTERVAL_MILLIS), source);
  }

  /**
   * Polls the source at the given interval, and returns the first value that is present. Use this
   * if the source is expensive.
   */
  public static <T> T value(
      String description, Duration timeout, Duration interval, Supplier<Optional<T>> source)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      Optional<T> value = source.get();
      if (value.isPresent()) {
        return value.get();
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new IllegalStateException(
            "timed out after " + timeout.toMillis() + " ms waiting for: " + description);
      }
      TimeUnit.NANOSECONDS.sleep(interval.toNanos());
    }
  }
}
