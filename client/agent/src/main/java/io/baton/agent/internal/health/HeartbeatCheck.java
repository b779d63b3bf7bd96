package io.baton.agent.internal.health;

import io.baton.agent.ReportableException;
import io.baton.agent.health.Check;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A check that fails if a loop has stopped sending heartbeats. A loop that hangs in a responsive
 * process is as harmful as a crash. Thread-safe.
 */
public final class HeartbeatCheck implements Check {
  private final Duration maxAge;
  private final LongSupplier nanos;
  private volatile long lastHeartbeatNanos;

  /**
   * Creates the check, and counts its creation as the first heartbeat.
   *
   * @param maxAge the longest allowed time between two heartbeats
   * @param nanos a monotonic clock, in nanoseconds
   */
  public HeartbeatCheck(Duration maxAge, LongSupplier nanos) {
    this.maxAge = maxAge;
    this.nanos = nanos;
    this.lastHeartbeatNanos = nanos.getAsLong();
  }

  /** Records a heartbeat of the loop. */
  public void recordHeartbeat() {
    lastHeartbeatNanos = nanos.getAsLong();
  }

  @Override
  public void run() throws ReportableException {
    Duration age = Duration.ofNanos(nanos.getAsLong() - lastHeartbeatNanos);
    if (age.compareTo(maxAge) > 0) {
      throw new ReportableException("no progress for more than " + maxAge.toMillis() + " ms");
    }
  }
}
