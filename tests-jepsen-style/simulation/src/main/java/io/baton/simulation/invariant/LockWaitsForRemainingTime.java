package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimMembership;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the guarantee of {@code HeldLock.remaining()}: until that time has passed or the service
 * has released the lock, the holder counts against the lock's permits. This also holds after an
 * operator's release has made the claim invalid.
 */
public final class LockWaitsForRemainingTime extends Invariant {
  private final Map<LockClaim, Holder> holders = new LinkedHashMap<>();

  /** A holder, and the latest true time that {@code remaining()} has ever reached. */
  private record Holder(SimMembership membership, LockClaim claim, long untilNanos) {}

  /** Checks a membership whose agent has just processed an input. */
  public void check(SimMembership membership, SimulatedCluster cluster) {
    for (LockClaim claim : membership.locks().validClaims()) {
      Holder previous = holders.get(claim);
      Holder current = new Holder(membership, claim, membership.locks().trueEndOf(claim));
      if (previous == null || previous.untilNanos() < current.untilNanos()) {
        holders.put(claim, current);
      }
      if (previous == null) {
        checkGrant(current, cluster);
      }
    }
  }

  /** Handles a new maximum hold time. By a shorter one, the service gives up the rest. */
  public void onHoldTimeSet(LockClaim claim, long endNanos) {
    holders.computeIfPresent(
        claim,
        (_, holder) ->
            new Holder(holder.membership(), claim, Math.min(holder.untilNanos(), endNanos)));
  }

  private void checkGrant(Holder granted, SimulatedCluster cluster) {
    holders.values().removeIf(each -> !each.membership().locks().isInUse(each.claim()));
    String group = granted.membership().group();
    String name = granted.claim().terms().name();
    List<Holder> working =
        holders.values().stream()
            .filter(each ->
                each.membership().group().equals(group) && each.claim().terms().name().equals(name))
            .toList();
    List<LockClaim> covered =
        working.stream()
            .filter(each -> each.untilNanos() > cluster.scheduler().now())
            .map(Holder::claim)
            .toList();
    cluster.recordCase(CoverageCase.LOCK_GRANTED_AFTER_REMAINING, covered.size() < working.size());
    if (cluster.guaranteesOneHolder(group)
        && covered.stream().anyMatch(each -> each.terms().permits() < covered.size())) {
      recordViolation(
          "%s got %s of %s within another holder's remaining time; the epochs are %s"
              .formatted(
                  granted.membership().agent().id(),
                  name,
                  group,
                  covered.stream().map(LockClaim::epoch).toList()));
    }
  }
}
