package io.baton.coordinator.state.lifetime;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;

/**
 * Tells the leader when the next sweep is due. The hour counts from when this coordinator first saw
 * the previous sweep as the leader, so a restart or an election can only delay a sweep. Owned by
 * the core thread.
 */
public final class SweepTimer {
  private static final long INTERVAL_NANOS = StateLimits.HOUR_MILLIS * 1_000_000;

  private int hours = -1;
  private long sinceNanos;

  /** Returns the sweep if one is due at this lease time. */
  public List<Command> due(ClusterState state, long leaseNanos) {
    int swept = state.lifetimes().clock().hours();
    if (swept != hours) {
      hours = swept;
      sinceNanos = leaseNanos;
    }
    return leaseNanos - sinceNanos < INTERVAL_NANOS
        ? List.of()
        : List.of(new LeaderCommand.Sweep(swept + 1));
  }
}
