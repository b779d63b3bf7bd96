package io.baton.jepsen.cluster;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures scheduling delay with a thread that sleeps for 5 ms at a time and records how late it
 * wakes up. The delay shows how busy the machine is, and therefore how reliable timing measurements
 * are.
 */
public final class SchedulingDelayProbe implements AutoCloseable {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final AtomicLong worstNanos = new AtomicLong();
  private volatile long due;
  private final Thread thread = new Thread(this::watch, "canary");

  private SchedulingDelayProbe() {}

  /** Starts the probe. */
  public static SchedulingDelayProbe start() {
    SchedulingDelayProbe canary = new SchedulingDelayProbe();
    canary.due = System.nanoTime() + STEP_NANOS;
    canary.thread.setDaemon(true);
    canary.thread.start();
    return canary;
  }

  /** Resets the maximum delay. */
  public void begin() {
    worstNanos.set(0);
  }

  /**
   * Returns the maximum delay since {@link #begin} in milliseconds, including a delay that is still
   * in progress.
   */
  public double worstMillis() {
    long lasting = System.nanoTime() - due;
    return Math.max(worstNanos.get(), lasting) / 1e6;
  }

  private void watch() {
    try {
      while (true) {
        due = System.nanoTime() + STEP_NANOS;
        TimeUnit.NANOSECONDS.sleep(STEP_NANOS);
        worstNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
