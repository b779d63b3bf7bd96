package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members that may hold a slot next as far as zones are concerned: those in the slot's home
 * zone, and those that an operator has allowed.
 *
 * @param home the zone to which the slot is limited, or null for no limit
 * @param target the member that an operator's failover or switchover names, or to which a failed
 *     move may return, or empty
 */
record ZoneLimit(@Nullable HomeZone home, String target) {
  static final ZoneLimit NONE = new ZoneLimit(null, "");

  /**
   * Returns the limit for the slot's next grant.
   *
   * @param hasCandidate tests whether there is a candidate within a limit
   */
  static ZoneLimit of(
      ClusterState state, Group group, Slot slot, Predicate<ZoneLimit> hasCandidate) {
    HomeZone home = HomeZones.of(group, slot);
    if (home == null || state.zoneDrains().containsKey(home.zone())) {
      return NONE;
    }
    if (!isMovedByOperator(slot)) {
      return new ZoneLimit(home, home.unverified() ? "" : formerPrimary(state, group, slot));
    }
    if (!slot.target().isEmpty()) {
      return new ZoneLimit(home, slot.target());
    }
    // A failover without a target leaves the zone only if it has to.
    ZoneLimit withinHome = new ZoneLimit(home.withUnverified(false), "");
    return hasCandidate.test(withinHome) ? withinHome : NONE;
  }

  /**
   * Returns the primary that a planned move has stopped, if its successor has reported a failure.
   * The return is part of that move. A silent successor may mean a lost site, so it allows none.
   */
  private static String formerPrimary(ClusterState state, Group group, Slot slot) {
    ReplicatedData data = group.replication();
    FinalPosition last = data == null ? null : data.succession().finalPosition();
    Slot.Handover handover = slot.handover();
    return state.cluster().has(ReplayRule.WORKING_SUCCESSORS)
            && last != null
            && last.isPlanned()
            && slot.lease() == null
            && handover != null
            && handover.cause().isFailureOfWork()
        ? last.lease().member()
        : "";
  }

  private static boolean isMovedByOperator(Slot slot) {
    Lease lease = slot.lease();
    if (lease != null) {
      return lease.leavingCause() == ChangeCause.SWITCHOVER
          || lease.leavingCause() == ChangeCause.FAILOVER;
    }
    Slot.Handover handover = slot.handover();
    return handover != null && (handover.approved() || handover.cause() == ChangeCause.SWITCHOVER);
  }

  /** Returns whether the member is the target, and is outside the home zone. */
  boolean isCrossedBy(Member member) {
    return home != null && member.id().equals(target) && !home.contains(member);
  }

  boolean allows(Member member) {
    return home == null
        || member.id().equals(target)
        || (!home.unverified() && home.contains(member));
  }
}
