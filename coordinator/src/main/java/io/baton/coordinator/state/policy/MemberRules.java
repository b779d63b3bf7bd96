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
 * A group's members as the rules see them: who is a candidate, and who may be made to leave. Made
 * anew for each decision; pure.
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

  /** Why a member is no candidate, or null. */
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

  /** Why not even an operator makes it a candidate, or null. */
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

  /** Whether it is known to start nothing while the last holder works on by its peers' word. */
  private boolean mayBeRelied(Member member) {
    return agreement == null || !agreement.isOpen(group) || agreement.acknowledged().names(member);
  }

  /** On whom the group's active, or its last one, may rely; or null. */
  public @Nullable PeerAgreement agreement() {
    return agreement;
  }

  public boolean fit(Member member) {
    return excluded(member) == null;
  }

  /** Whether somebody who may be active is READY or on the way there. */
  boolean anyoneMayBecomeFit() {
    return group.members().values().stream()
        .anyMatch(
            m ->
                m.readiness() != Readiness.UNHEALTHY
                    && !drained(m)
                    && mayBeRelied(m)
                    && spec.preference().priority(m) >= 0);
  }

  /** At a cold start an unhealthy active is better than none; each process is tried once. */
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

  /** Whether a drain may take the leases of a member now; with its host, when it is their turn. */
  boolean mayBeTakenByDrain(Member holder) {
    return drained(holder)
        && (!HostDrainOrder.leavesInTurn(state, group, holder)
            || hostsOnTurn().contains(holder.site().host()));
  }

  /**
   * Beside the one that was said: what has begun goes on, unless other groups are there as well.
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

  /** Whether what is beyond the group, and what has failed before, counts: from level 2 on. */
  boolean looksFurther() {
    return state.cluster().featureLevel() >= FeatureLevel.SECOND;
  }

  /** In how many other groups the member's process is active. */
  int activeElsewhere(Member member) {
    return state.sessionThatExists(member.session()).activeGroupsBut(group.info().name());
  }

  /**
   * How many of the group's leases are where the member is, as far as they are to be spread.
   *
   * @param but the slot that is to go somewhere, which does not count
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

  /** How often it has failed of late, but for once: a process that died may be well again. */
  int failures(Member member) {
    return Math.max(0, group.info().operating().failures().getOrDefault(member.id(), 0) - 1);
  }

  private boolean lags(Member member) {
    return furthest - position(member) > spec.preference().maxLag();
  }

  /** The furthest position that anybody said, those included whose lease has just ended. */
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

  /** How many members could have a slot now. */
  public int candidates() {
    return (int) group.awake().stream().filter(this::fit).count();
  }
}
