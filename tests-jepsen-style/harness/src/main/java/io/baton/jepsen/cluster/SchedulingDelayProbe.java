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

  private final AtomicLong maxDelayNanos = new AtomicLong();
  private volatile long due;
  private final Thread thread = new Thread(this::measure, "canary");

  private SchedulingDelayProbe() {}

  /** Starts the probe. */
  public static SchedulingDelayProbe start() {
    SchedulingDelayProbe probe = new SchedulingDelayProbe();
    probe.due = System.nanoTime() + STEP_NANOS;
    probe.thread.setDaemon(true);
    probe.thread.start();
    return probe;
  }

  /** Resets the maximum delay. */
  public void reset() {
    maxDelayNanos.set(0);
  }

  /**
   * Returns the maximum delay since {@link #reset} in milliseconds, including a delay that is still
   * in progress.
   */
  public double maxDelayMillis() {
    long currentDelay = System.nanoTime() - due;
    return Math.max(maxDelayNanos.get(), currentDelay) / 1e6;
  }

  private void measure() {
    try {
      while (true) {
        due = System.nanoTime() + STEP_NANOS;
        TimeUnit.NANOSECONDS.sleep(STEP_NANOS);
        maxDelayNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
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
