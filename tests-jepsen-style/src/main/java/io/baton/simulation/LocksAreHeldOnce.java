package io.baton.simulation;

import io.baton.agent.internal.protocol.Claim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Promises 1 and 2, of locks: no more agents believe that they hold one than each of them permits,
 * by their own clocks, running or not; and who holds one alone has the greatest epoch so far.
 */
final class LocksAreHeldOnce extends Invariant {
  private final Map<String, Long> highest = new HashMap<>();

  /** Looks at one agent, which has just done something: only so can a belief begin or grow. */
  void look(SimAgent agent, World world) {
    for (Claim ours : agent.locks().beliefs()) {
      String lock = ours.terms().name() + " of " + agent.group();
      List<Claim> all =
          world.agents().stream()
              .filter(other -> other.group().equals(agent.group()))
              .flatMap(other -> other.locks().beliefs().stream())
              .filter(theirs -> theirs.terms().name().equals(ours.terms().name()))
              .toList();
      world.covered(Case.LOCK_SHARED, all.size() > 1);
      long newest = highest.merge(lock, ours.epoch(), Math::max);
      if (!world.promisesOneHolder(agent.group())) {
        continue;
      }
      if (all.stream().anyMatch(each -> each.terms().permits() < all.size())) {
        violated(lock + " is held under " + all.stream().map(Claim::epoch).toList());
      } else if (ours.terms().permits() == 1 && ours.epoch() < newest) {
        violated(agent.id() + " holds " + lock + " under " + ours.epoch() + ", after " + newest);
      }
    }
  }
}
