package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.ReplicaRules;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.SpreadPolicy;
import io.baton.files.internal.fitness.Fitness;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the failover policy for a group's members: which of them are candidates, and which may
 * be made to give up their leases. It does not change the state, but caches results, so create a
 * new instance for each decision.
 */
public final class MemberRules {
  private final ClusterState state;
  private final Group group;
  private final GroupSpec spec;
  private final @Nullable PeerAgreement agreement;
  private final @Nullable ReplicaRules replicas;
  private final TakeoverRules takeover;
  private final long highestPosition;
  private final ZoneLimit zoneLimit;
  private final MemberRules allZones;
  private final DrainScope drainingScope;
  private @Nullable Set<DrainScope> drainingScopes;
  private @Nullable List<Member> promotable;

  MemberRules(
      ClusterState state,
      Group group,
      DrainScope drainingScope,
      @Nullable PeerAgreement agreement) {
    this.state = state;
    this.group = group;
    this.drainingScope = drainingScope;
    this.agreement = agreement;
    this.spec = group.info().spec();
    this.replicas = ReplicaRules.of(state, group, this::isAllowedByAgreement);
    this.highestPosition = spec.preference().maxLag() == Preference.ANY_LAG ? 0 : highestPosition();
    this.zoneLimit = ZoneLimit.NONE;
    this.allZones = this;
    this.takeover = new TakeoverRules(state, group);
  }

  /** Creates a copy that also excludes the members outside the limit. */
  MemberRules(MemberRules all, ZoneLimit zoneLimit) {
    this.state = all.state;
    this.group = all.group;
    this.drainingScope = all.drainingScope;
    this.agreement = all.agreement;
    this.spec = all.spec;
    this.replicas = all.replicas;
    this.highestPosition = all.highestPosition;
    this.zoneLimit = zoneLimit;
    this.allZones = all.allZones;
    this.takeover = all.takeover;
  }

  /**
   * Returns the rule that excludes the member from the candidates, or null if it is a candidate.
   */
  public @Nullable FailoverRule exclusionRule(Member member) {
    if (competesWithAllZones(member)) {
      return allZones.exclusionRule(member);
    }
    FailoverRule rule = ownExclusionRule(member);
    if (rule != null || replicas == null) {
      return rule;
    }
    FailoverRule comparison = replicas.comparisonRule(member, promotable());
    return comparison == null && mayBeBehind(member) ? FailoverRule.MAY_BE_BEHIND : comparison;
  }

  /**
   * Returns whether the member is a target in another zone, and may lack acknowledged writes. The
   * operator has approved that member, but not the loss of writes that other copies have.
   */
  private boolean competesWithAllZones(Member member) {
    return replicas != null
        && !replicas.synchronous
        && state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && zoneLimit.isCrossedBy(member);
  }

  /** Returns whether a copy that only the floor excludes may be better than this one. */
  public boolean mayBeBehind(Member member) {
    return replicas != null
        && group.nonSyncingMembers().stream()
            .filter(other -> replicas.mayBeBehind(member, other) && isInAllowedZone(other))
            .map(this::ownExclusionRule)
            .anyMatch(
                rule -> rule == FailoverRule.BEHIND_FINAL_POSITION || rule == FailoverRule.LAGS);
  }

  /** Returns the members that only a comparison with other copies can exclude. */
  private List<Member> promotable() {
    if (promotable == null) {
      promotable =
          group.nonSyncingMembers().stream()
              .filter(each -> ownExclusionRule(each) == null)
              .toList();
    }
    return promotable;
  }

  private @Nullable FailoverRule ownExclusionRule(Member member) {
    FailoverRule rule = exclusionRuleInAnyZone(member);
    return rule != null || isInAllowedZone(member) ? rule : FailoverRule.OTHER_ZONE;
  }

  public boolean isInAllowedZone(Member member) {
    return zoneLimit.allows(member);
  }

  private @Nullable FailoverRule exclusionRuleInAnyZone(Member member) {
    FailoverRule hard = hardExclusionRule(member);
    if (hard != null) {
      return hard;
    }
    if (member.readiness() == MemberReadiness.UNHEALTHY) {
      return FailoverRule.UNHEALTHY;
    }
    if (replicas != null) {
      return replicas.exclusionRule(member);
    }
    return lags(member) ? FailoverRule.LAGS : null;
  }

  /** Returns the rules for the members' data, or null if the group has no replication. */
  public @Nullable ReplicaRules replicas() {
    return replicas;
  }

  /** Returns whether the member gets a slot if an operator's failover names it. */
  public boolean mayBeNamed(Member member) {
    return hardExclusionRule(member) == null && dataRuleForNamed(member) == null;
  }

  /** Returns the replication rule that excludes a member that an operator names, or null. */
  public @Nullable FailoverRule dataRuleForNamed(Member member) {
    if (replicas == null) {
      return null;
    }
    if (competesWithAllZones(member)) {
      return allZones.dataRuleForNamed(member);
    }
    FailoverRule rule = replicas.exclusionRule(member);
    if (rule != null || replicas.needsNoComparison(member, true)) {
      return rule;
    }
    if (isBehind(member)) {
      return FailoverRule.BEHIND_OTHER_COPY;
    }
    return mayBeBehind(member) ? FailoverRule.MAY_BE_BEHIND : null;
  }

  /**
   * Returns whether a candidate has a better copy than this member, which need not be a candidate.
   */
  public boolean isBehind(Member member) {
    return replicas != null
        && state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && !group.hasLeases()
        && !replicas.isExempt(member)
        && promotable().stream()
            .anyMatch(other -> byPosition().compare(other, member) > 0 && isCandidate(other));
  }

  /**
   * Returns whether an automatic planned move can expect the member to catch up with the holder.
   */
  boolean canCatchUp(Member member) {
    return replicas == null || replicas.hasLatestLineage(member);
  }

  /**
   * Returns the rule that excludes the member even if an operator names it, or null if there is
   * none.
   */
  public @Nullable FailoverRule hardExclusionRule(Member member) {
    if (member.readiness() == MemberReadiness.SYNCING) {
      return FailoverRule.SYNCING;
    }
    if (isDrained(member)) {
      return FailoverRule.DRAINED;
    }
    if (spec.preference().priority(member) < 0) {
      return FailoverRule.NEVER;
    }
    if (!spec.mode().isSharded() && holdsLease(member)) {
      return FailoverRule.HOLDS_A_LEASE;
    }
    if (takeover.hangs(member)) {
      return FailoverRule.HUNG;
    }
    return isAllowedByAgreement(member) ? null : FailoverRule.NOT_IN_LIST;
  }

  /**
   * Returns whether the peer agreement allows granting a slot to the member. While the last holder
   * may still be running under the agreement, only its acknowledged peers qualify, because only
   * they are known to wait for it.
   */
  public boolean isAllowedByAgreement(Member member) {
    return agreement == null
        || !agreement.mayBeRunningWithoutLease(group)
        || agreement.acknowledged().containsMember(member);
  }

  /**
   * Returns the peer agreement of the group's current or last active member, or null if there is
   * none.
   */
  public @Nullable PeerAgreement agreement() {
    return agreement;
  }

  public boolean isCandidate(Member member) {
    return exclusionRule(member) == null;
  }

  public TakeoverRules takeover() {
    return takeover;
  }

  /** Returns whether the member is a candidate that is expected to do the work. */
  boolean canTakeOver(Member member) {
    return isCandidate(member) && !takeover.hasObstacle(member);
  }

  /**
   * Returns whether at most a drain, its priority or its zone keep a former holder from serving.
   */
  boolean canResume(Member member) {
    return member.readiness() == MemberReadiness.READY
        && (spec.mode().isSharded() || !holdsLease(member))
        && isAllowedByAgreement(member)
        && replicas == null
        && !lags(member);
  }

  /**
   * Returns whether any member that is allowed to be active is {@code READY} or {@code SYNCING}.
   */
  boolean hasPotentialCandidate() {
    return group.members().values().stream()
        .anyMatch(m ->
            m.readiness() != MemberReadiness.UNHEALTHY
                && !isDrained(m)
                && isInAllowedZone(m)
                && isAllowedByAgreement(m)
                && spec.preference().priority(m) >= 0);
  }

  /** Returns whether an unhealthy member may get a slot that no candidate wants. */
  boolean isLastResort(Member member) {
    return exclusionRule(member) == FailoverRule.UNHEALTHY
        && isInAllowedZone(member)
        && replicas == null
        && (member.reported() == null
            ? !member.hasYieldedSinceJoin()
            : isWilling(member) && !member.isBetweenTries());
  }

  /**
   * Returns whether a member whose work has failed could get the slot again, at the latest after
   * its wait between tries.
   *
   * @param returned whether the slot had returned to it, which overrides its drain
   */
  boolean canRetry(Member member, boolean returned) {
    FailoverRule hard = hardExclusionRule(member);
    boolean onlyDrained =
        hard == FailoverRule.DRAINED
            && (spec.mode().isSharded() || !holdsLease(member))
            && !takeover.hangs(member)
            && isAllowedByAgreement(member);
    return (hard == null || (returned && onlyDrained))
        && member.wantsRole()
        && isInAllowedZone(member)
        && !lags(member)
        && (member.readiness() == MemberReadiness.READY || isWilling(member));
  }

  /**
   * Returns whether an unhealthy member is neither syncing nor leaving too. An agent of 0.6.0 does
   * not say, and does not pace its tries while it is unhealthy.
   */
  private static boolean isWilling(Member member) {
    return member.reported() != null
        && member.conditions().stream().noneMatch(each -> Fitness.of(each) == Fitness.NOT_READY);
  }

  public boolean isDrained(Member member) {
    return isDrained(state, group, member);
  }

  public static boolean isDrained(ClusterState state, Group group, Member member) {
    return isDrainedIndividually(group, member)
        || state.zoneDrains().containsKey(member.site().zone())
        || (!member.site().host().isEmpty()
            && state.hostDrains().containsKey(member.site().host()));
  }

  static boolean isDrainedIndividually(Group group, Member member) {
    return group.info().operating().drained().containsKey(member.id());
  }

  /**
   * Returns whether a drain may take the member's leases now. The drain of a host or a zone may do
   * so only in this group's turn (see {@link DrainOrder}).
   */
  boolean mayBeTakenByDrain(Member holder) {
    return isDrained(holder)
        && (!DrainOrder.leavesInTurn(state, group, holder)
            || drainingScopes().contains(DrainOrder.scopeOf(state, holder)));
  }

  /**
   * Returns the hosts and zones whose drains may take leases of this group: the one passed to the
   * constructor, and those whose drains have already begun in this group, unless it is no longer
   * this group's turn.
   */
  private Set<DrainScope> drainingScopes() {
    if (drainingScopes == null) {
      drainingScopes = DrainOrder.scopesWithMovingLeases(state, group);
      drainingScopes.removeIf(scope -> !new DrainOrder(state).isTurnOf(group.info().name(), scope));
      drainingScopes.add(drainingScope);
    }
    return drainingScopes;
  }

  boolean holdsLease(Member member) {
    return !slotsOf(member).isEmpty();
  }

  Collection<Integer> slotsOf(Member member) {
    return state.requireSession(member.session()).slotsIn(group.info().name());
  }

  /** Returns the hosts on which the drain that is moving this slot has only had failures. */
  Predicate<Member> onFailedHost(Slot slot) {
    DrainScope scope = DrainOrder.scopeOfMove(state, group, slot);
    return member ->
        scope != null && new DrainOrder(state).hasOnlyFailed(scope, member.site().host());
  }

  /** Orders members from the least to the most recent position. */
  Comparator<Member> byPosition() {
    return replicas != null ? replicas.byPosition() : Comparator.comparingLong(this::position);
  }

  long lineage(Member member) {
    return replicas == null ? 0 : replicas.data().replica(member.id()).lineage();
  }

  long position(Member member) {
    if (replicas != null) {
      return replicas.data().replica(member.id()).offset();
    }
    return state.requireSession(member.session()).progress(group.info().name()).position();
  }

  /** Returns whether a replica gets the role only if nobody else can. */
  public boolean isLastResortReplica(Member member) {
    return clusterHas(ReplayRule.OBSTACLES_OF_REPLICAS) && takeover.hasObstacle(member);
  }

  boolean clusterHas(ReplayRule rule) {
    return state.cluster().has(rule);
  }

  /** Returns the number of other groups in which the member's process is active. */
  int countOtherActiveGroups(Member member) {
    return state.requireSession(member.session()).countActiveGroupsExcept(group.info().name());
  }

  /**
   * Returns the number of the group's leases that are held on the member's host or in its zone,
   * depending on the spread policy.
   *
   * @param excludedSlot the slot that is being placed, which is not counted
   */
  int countColocatedLeases(Member member, int excludedSlot) {
    SpreadPolicy spread = SpreadPolicy.of(spec);
    String location = spread.failureDomainOf(member);
    int count = 0;
    for (Slot slot : location.isEmpty() ? List.<Slot>of() : group.slots().values()) {
      Lease lease = slot.index() == excludedSlot ? null : slot.lease();
      Member holder = lease == null ? null : group.member(lease.member());
      count += holder != null && spread.failureDomainOf(holder).equals(location) ? 1 : 0;
    }
    return count;
  }

  /**
   * Returns the number of the member's recent failures, not counting the first, because a process
   * that died once may be healthy again.
   */
  int failures(Member member) {
    int counted = group.info().operating().failures().getOrDefault(member.id(), 0);
    return Math.max(0, Math.max(counted, member.record().failures()) - 1);
  }

  private boolean lags(Member member) {
    return highestPosition - position(member) > spec.preference().maxLag();
  }

  /**
   * Returns the highest position that any member has reported, including holders whose leases have
   * just ended.
   */
  private long highestPosition() {
    long highestPosition = 0;
    for (Member member : group.members().values()) {
      highestPosition = Math.max(highestPosition, position(member));
    }
    for (Slot slot : group.slots().values()) {
      Slot.Handover handover = slot.handover();
      highestPosition =
          handover == null ? highestPosition : Math.max(highestPosition, handover.position());
    }
    return highestPosition;
  }

  boolean hasCandidate() {
    return group.nonSyncingMembers().stream().anyMatch(this::isCandidate);
  }

  /** Returns the number of members that could be granted a slot now. */
  public int countCandidates() {
    return countCandidates(member -> true);
  }

  int countCandidates(Predicate<Member> selected) {
    return (int)
        group.nonSyncingMembers().stream().filter(this::isCandidate).filter(selected).count();
  }
}
