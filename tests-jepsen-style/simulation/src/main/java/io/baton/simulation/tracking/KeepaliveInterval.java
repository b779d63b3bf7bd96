package io.baton.simulation.tracking;

import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.checks.ComesBack;
import java.time.Duration;

/**
 * Computes a group's keepalive interval: the value in its spec, or a fifth of the TTL by default.
 */
public final class KeepaliveInterval {
  private KeepaliveInterval() {}

  public static long nanos(GroupSpec spec) {
    long millis = spec.keepaliveMillis();
    return (millis == 0 ? spec.ttlMillis() / 5 : millis) * SimScheduler.MILLI;
  }

  /**
   * Returns the grace period, in nanoseconds, that a new leader gives agents to reconnect (protocol
   * rule 9).
   */
  public static long graceNanos(GroupSpec spec) {
    return ComesBack.gracePeriod(Duration.ofMillis(spec.ttlMillis()), Duration.ofNanos(nanos(spec)))
        .toNanos();
  }
}
