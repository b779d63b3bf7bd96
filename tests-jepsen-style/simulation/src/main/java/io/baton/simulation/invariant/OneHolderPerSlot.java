package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.testing.checks.RunsOnce;
import java.util.List;

/**
 * Checks that at most one agent considers itself active for a slot (guarantee 1). Each agent
 * decides by its own clock, even while it is paused. If the guarantee does not apply, for example
 * because clocks drift beyond the bound, overlaps are only counted.
 */
public final class OneHolderPerSlot extends Invariant {
  private long lastOverlap;

  /**
   * Checks an agent that has just processed an input. Only then can a lease become valid or be
   * extended.
   */
  public void check(SimAgent agent, SimulatedCluster cluster) {
    List<LeaseLifecycle> ours = agent.validLeases();
    if (ours.isEmpty()) {
      return;
    }
    for (SimAgent other : cluster.agents()) {
      List<LeaseLifecycle> theirs = other == agent ? List.of() : other.validLeases();
      for (LeaseLifecycle ourLease : ours) {
        for (LeaseLifecycle theirLease : theirs) {
          if (theirLease.slot() == ourLease.slot() && theirLease.group().equals(ourLease.group())) {
            onOverlap(agent, ourLease, other, theirLease, cluster);
          }
        }
      }
    }
  }

  private void onOverlap(
      SimAgent agent,
      LeaseLifecycle lifecycle,
      SimAgent other,
      LeaseLifecycle theirs,
      SimulatedCluster cluster) {
    long newer = Math.max(lifecycle.epoch(), theirs.epoch());
    if (newer != lastOverlap) {
      lastOverlap = newer;
      cluster.recordCase(CoverageCase.OVERLAP);
    }
    if (cluster.guaranteesOneHolder(lifecycle.group())) {
      recordIfPresent(
          RunsOnce.checkExclusion(
              SimSlot.of(lifecycle),
              period(agent, lifecycle, cluster),
              period(other, theirs, cluster),
              0));
    }
  }

  /** Returns the present instant as a period of work. */
  private static RunsOnce.Period period(
      SimAgent agent, LeaseLifecycle lease, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    return new RunsOnce.Period(agent.id(), lease.epoch(), now, now + 1);
  }
}
