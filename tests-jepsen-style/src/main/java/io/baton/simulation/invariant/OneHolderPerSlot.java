package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import java.util.List;

/**
 * Checks that at most one agent considers itself active for a slot (guarantee 1). Each agent decides by its own clock, even while it is paused. If the guarantee does not apply, for example because clocks drift beyond the bound, overlaps are only counted.
 */
public final class OneHolderPerSlot extends Invariant {
  private long lastOverlap;

  /**
   * Checks an agent that has just processed an input. Only then can a lease become valid or be extended.
   */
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
