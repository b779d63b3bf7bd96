package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import java.util.List;

/**
 * Promise 1: at most one agent believes that it is active for a slot, by its own clock, running or
 * not. Where clocks drift beyond the bound nothing is promised, and overlaps are only counted.
 */
public final class OneHolderPerSlot extends Invariant {
  private long lastOverlap;

  /** Looks at one agent, which has just done something: only so can a belief begin or grow. */
  public void look(SimAgent agent, SimulatedCluster world) {
    List<LeaseLifecycle> ours = agent.beliefs();
    if (ours.isEmpty()) {
      return;
    }
    for (SimAgent other : world.agents()) {
      List<LeaseLifecycle> theirs = other == agent ? List.of() : other.beliefs();
      for (LeaseLifecycle one : ours) {
        for (LeaseLifecycle another : theirs) {
          if (another.slot() == one.slot() && another.group().equals(one.group())) {
            overlap(agent, one, other, another, world);
          }
        }
      }
    }
  }

  private void overlap(
      SimAgent agent,
      LeaseLifecycle tenure,
      SimAgent other,
      LeaseLifecycle theirs,
      SimulatedCluster world) {
    long newer = Math.max(tenure.epoch(), theirs.epoch());
    if (newer != lastOverlap) {
      lastOverlap = newer;
      world.covered(CoverageCase.OVERLAP);
    }
    if (world.promisesOneHolder(tenure.group())) {
      violated(
          other.id()
              + " under epoch "
              + theirs.epoch()
              + " and "
              + agent.id()
              + " under epoch "
              + tenure.epoch()
              + " are both active for "
              + tenure.group()
              + " slot "
              + tenure.slot());
    }
  }
}
