package io.baton.simulation.invariant;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a ready leader that cannot commit, because no majority responds, steps down within one maximum election timeout (protocol rule 10). Raft alone would take up to two.
 */
public final class IsolatedLeaderStepsDown extends Invariant {
  /**
   * The time allowed for the step-down. It is measured from the last response of a majority, or from the last commit if the leader's own disk was slower than the responses. It consists of two ticks until a round is in flight (a tick that already had a round does not add one), the election timeout that the round must exceed, one tick to detect that, and a margin for a slow clock.
   */
  private static final long BOUND = (2 * 100 + 600 + 100 + 20) * SimScheduler.MILLI;

  /**
   * The minimum interval between two step-downs of the same coordinator.
   */
  private static final long ONCE_A = SimScheduler.SECOND;

  private final Map<SimCoordinator, Long> ableSince = new HashMap<>();

  /**
   * Records that a leader has become ready.
   */
  public void ready(SimCoordinator leader, long now) {
    ableSince.put(leader, now + ONCE_A - BOUND);
  }

  /**
   * Checks one coordinator. Called periodically.
   */
  public void look(SimCoordinator each, SimulatedCluster world) {
    long now = world.scheduler().now();
    if (!each.life().running() || !each.isReady() || each.state().sessions().isEmpty()) {
      ableSince.put(each, now);
      return;
    }
    long last = each.raft().lastSuccessAt();
    long deaf = now - Math.max(last, ableSince.getOrDefault(each, 0L));
    world.covered(CoverageCase.DEAF_LEADER, deaf > BOUND / 2);
    if (deaf > BOUND && world.withinDrift()) {
      violated(
          each.id() + " is still the leader, although no majority has responded for " + deaf / SimScheduler.MILLI + " ms");
    }
  }
}
