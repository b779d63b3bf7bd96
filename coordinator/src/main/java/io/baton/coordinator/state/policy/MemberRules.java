package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.SpreadPolicy;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the failover policy for a group's members: which of them are candidates, and which may be made to give up their leases. It does not change the state, but caches results, so create a new instance for each decision.
 */
public final class MemberRules {
  private final ClusterState state;
  private final Group group;
  private final GroupSpec spec;
  private final @Nullable PeerAgreement agreement;
  private final long furthest;
  private final String hostOnTurn;
  private @Nullable Set<String> hostsOnTurn;

  MemberRules(
      ClusterState state, Group group, String hostOnTurn, @Nullable PeerAgreement agreement) {
    this.state = state;
    this.group = group;
    this.hostOnTurn = hostOnTurn;
    this.agreement = agreement;
    this.spec = group.info().spec();
    this.furthest = spec.preference().maxLag() == Preference.ANY_LAG ? 0 : furthest();
  }

  /**
   * Returns the rule that excludes the member from the candidates, or null if it is a candidate.
   */
  public @Nullable FailoverRule excluded(Member member) {
    FailoverRule hard = excludedWhateverHappens(member);
    if (hard != null) {
      return hard;
    }
    if (member.readiness() == Readiness.UNHEALTHY) {
      return FailoverRule.UNHEALTHY;
    }
    return lags(member) ? FailoverRule.LAGS : null;
  }

  /**
   * Returns the rule that excludes the member even if an operator names it, or null if there is none.
   */
  public @Nullable FailoverRule excludedWhateverHappens(Member member) {
    if (member.readiness() == Readiness.SYNCING) {
      return FailoverRule.SYNCING;
    }
    if (drained(member)) {
      return FailoverRule.DRAINED;
    }
    if (spec.preference().priority(member) < 0) {
      return FailoverRule.NEVER;
    }
    if (!spec.mode().sharesOut() && holdsLease(member)) {
      return FailoverRule.HOLDS_A_LEASE;
    }
    return mayBeRelied(member) ? null : FailoverRule.NOT_IN_LIST;
  }

  /**
   * Returns whether the peer agreement allows granting a slot to the member. While the last holder may still be running under the agreement, only its acknowledged peers qualify, because only they are known to wait for it.
   */
  private boolean mayBeRelied(Member member) {
    return agreement == null || !agreement.isOpen(group) || agreement.acknowledged().names(member);
  }

  /**
   * Returns the peer agreement of the group's current or last active member, or null if there is none.
   */
  public @Nullable PeerAgreement agreement() {
    return agreement;
  }

  public boolean fit(Member member) {
    return excluded(member) == null;
  }

  /**
   * Returns whether any member that is allowed to be active is {@code READY} or {@code SYNCING}.
   */
  boolean anyoneMayBecomeFit() {
    return group.members().values().stream()
        .anyMatch(
            m ->
                m.readiness() != Readiness.UNHEALTHY
                    && !drained(m)
                    && mayBeRelied(m)
                    && spec.preference().priority(m) >= 0);
  }

  /**
   * Returns whether the member may be tried as a last resort. At a cold start, an unhealthy active member is better than none, but each process is tried only once.
   */
  boolean isBetterThanNobody(Member member) {
    return excluded(member) == FailoverRule.UNHEALTHY && !member.hasYieldedSinceItJoined();
  }

  public boolean drained(Member member) {
    return drained(state, group, member);
  }

  public static boolean drained(ClusterState state, Group group, Member member) {
    return drainedItself(group, member)
        || (!member.site().host().isEmpty()
            && state.hostDrains().containsKey(member.site().host()));
  }

  static boolean drainedItself(Group group, Member member) {
    return group.info().operating().drained().containsKey(member.id());
  }

  /**
   * Returns whether a drain may take the member's leases now. A host drain may do so only in the group's turn.
   */
  boolean mayBeTakenByDrain(Member holder) {
    return drained(holder)
        && (!HostDrainOrder.leavesInTurn(state, group, holder)
            || hostsOnTurn().contains(holder.site().host()));
  }

  /**
   * Returns the hosts whose drains may take leases of this group: the host passed to the constructor, and those whose drains have already begun in this group, unless another group is also moving from them.
   */
  private Set<String> hostsOnTurn() {
    if (hostsOnTurn == null) {
      hostsOnTurn = HostDrainOrder.left(state, group);
      if (!hostsOnTurn.isEmpty()) {
        HostDrainOrder drains = new HostDrainOrder(state);
        hostsOnTurn.removeIf(host -> !drains.isTurnOf(group.info().name(), host));
      }
      hostsOnTurn.add(hostOnTurn);
    }
    return hostsOnTurn;
  }

  boolean holdsLease(Member member) {
    return !state.sessionThatExists(member.session()).slotsIn(group.info().name()).isEmpty();
  }

  long position(Member member) {
    return state.sessionThatExists(member.session()).progress(group.info().name()).position();
  }

  /**
   * Returns whether the cluster is at feature level 2 or higher, where placement also considers other groups and past failures.
   */
  boolean looksFurther() {
    return state.cluster().featureLevel() >= FeatureLevel.SECOND;
  }

  /**
   * Returns the number of other groups in which the member's process is active.
   */
  int activeElsewhere(Member member) {
    return state.sessionThatExists(member.session()).activeGroupsBut(group.info().name());
  }

  /**
   * Returns the number of the group's leases that are held on the member's host or in its zone, depending on the spread policy.
   * @param but the slot that is being placed, which is not counted
   */
  int crowd(Member member, int but) {
    SpreadPolicy spread = SpreadPolicy.of(spec);
    String place = spread.placeOf(member);
    int crowd = 0;
    for (Slot slot : place.isEmpty() ? List.<Slot>of() : group.slots().values()) {
      Lease lease = slot.index() == but ? null : slot.lease();
      Member holder = lease == null ? null : group.member(lease.member());
      crowd += holder != null && spread.placeOf(holder).equals(place) ? 1 : 0;
    }
    return crowd;
  }

  /**
   * Returns the number of the member's recent failures, not counting the first, because a process that died once may be healthy again.
   */
  int failures(Member member) {
    return Math.max(0, group.info().operating().failures().getOrDefault(member.id(), 0) - 1);
  }

  private boolean lags(Member member) {
    return furthest - position(member) > spec.preference().maxLag();
  }

  /**
   * Returns the highest position that any member has reported, including holders whose leases have just ended.
   */
  private long furthest() {
    long furthest = 0;
    for (Member member : group.members().values()) {
      furthest = Math.max(furthest, position(member));
    }
    for (Slot slot : group.slots().values()) {
      Slot.Handover handover = slot.handover();
      furthest = handover == null ? furthest : Math.max(furthest, handover.position());
    }
    return furthest;
  }

  boolean anyoneFit() {
    return group.awake().stream().anyMatch(this::fit);
  }

  /**
   * Returns the number of members that could be granted a slot now.
   */
  public int candidates() {
    return (int) group.awake().stream().filter(this::fit).count();
  }
}
