package io.baton.simulation.invariant;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 10: a ready leader that commits nothing, because no majority answers it, leads no longer
 * than one maximum election timeout, and not until Raft by itself gives up, which takes up to two.
 */
public final class IsolatedLeaderStepsDown extends Invariant {
  /**
   * From the last answer, or from the last commit where the leader's own disk was later than the
   * answers: two ticks until a round is on its way (no tick adds one that had one already), the
   * election timeout that it must be old, and a tick until that is seen; by a slow clock.
   */
  private static final long BOUND = (2 * 100 + 600 + 100 + 20) * SimScheduler.MILLI;

  /** Who has just stepped down does not do it again before. */
  private static final long ONCE_A = SimScheduler.SECOND;

  private final Map<SimCoordinator, Long> ableSince = new HashMap<>();

  /** A leader became ready. */
  public void ready(SimCoordinator leader, long now) {
    ableSince.put(leader, now + ONCE_A - BOUND);
  }

  /** Looks at one coordinator, again and again. */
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
          each.id()
              + " still leads, though no majority has answered for "
              + deaf / SimScheduler.MILLI
              + " ms");
    }
  }
}
