package io.baton.simulation.tracking;

import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.platform.SimScheduler;

/** How often a group's members renew: as its spec says, or a fifth of the TTL. */
public final class KeepaliveInterval {
  private KeepaliveInterval() {}

  public static long nanos(GroupSpec spec) {
    long millis = spec.keepaliveMillis();
    return (millis == 0 ? spec.ttlMillis() / 5 : millis) * SimScheduler.MILLI;
  }

  /** What a new leader gives the living (rule 9). */
  public static long grace(GroupSpec spec) {
    long ttl = spec.ttlMillis() * SimScheduler.MILLI;
    return Math.min(ttl, 2 * nanos(spec) + SimScheduler.SECOND / 2);
  }
}
