package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LockClaim;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Promises 1 and 2, of locks: no more agents believe that they hold one than each of them permits,
 * by their own clocks, running or not; and who holds one alone has the greatest epoch so far.
 */
public final class LocksAreHeldOnce extends Invariant {
  private final Map<String, Long> highest = new HashMap<>();

  /** Looks at one agent, which has just done something: only so can a belief begin or grow. */
  public void look(SimAgent agent, SimulatedCluster world) {
    for (LockClaim ours : agent.locks().beliefs()) {
      String lock = ours.terms().name() + " of " + agent.group();
      List<LockClaim> all =
          world.agents().stream()
              .filter(other -> other.group().equals(agent.group()))
              .flatMap(other -> other.locks().beliefs().stream())
              .filter(theirs -> theirs.terms().name().equals(ours.terms().name()))
              .toList();
      world.covered(CoverageCase.LOCK_SHARED, all.size() > 1);
      long newest = highest.merge(lock, ours.epoch(), Math::max);
      if (!world.promisesOneHolder(agent.group())) {
        continue;
      }
      if (all.stream().anyMatch(each -> each.terms().permits() < all.size())) {
        violated(lock + " is held under " + all.stream().map(LockClaim::epoch).toList());
      } else if (ours.terms().permits() == 1 && ours.epoch() < newest) {
        violated(agent.id() + " holds " + lock + " under " + ours.epoch() + ", after " + newest);
      }
    }
  }
}
