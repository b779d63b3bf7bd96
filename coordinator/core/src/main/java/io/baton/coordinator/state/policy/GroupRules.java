package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.ReplicaRules;
import io.baton.coordinator.state.replica.SuccessionRules;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the failover policy for a group: what blocks the grant of its slots, and whether its
 * leases may move. It does not change the state, but caches results, so create a new instance for
 * each decision.
 *
 * <p>The <em>flap budget</em> is the number of failovers allowed within the flap window. A group
 * that exceeds it is <em>flapping</em>, and waits for an operator. All slots that one session loses
 * form one failover, which is <em>counted</em> against the budget when the first of them is granted
 * again. Between the failure and that grant, the failover is <em>uncounted</em>.
 */
public final class GroupRules {
  private final ClusterState state;
  private final Group group;
  private final GroupSpec spec;
  private final MemberRules members;

  private final GroupRules allZones;

  /** The rules for each zone limit that has been used. All of those rules share this map. */
  private final Map<ZoneLimit, GroupRules> byZoneLimit;

  /** The sessions that have an uncounted failover, or null if not computed yet. */
  private @Nullable Set<Long> uncountedSessions;

  private @Nullable Boolean isGathering;
  private @Nullable Boolean hasEverStarted;
  private @Nullable Boolean hasCandidate;
  private @Nullable Boolean hasLastResort;
  private @Nullable List<Lease> releasingLeases;

  public GroupRules(ClusterState state, Group group) {
    this(state, group, DrainScope.NONE);
  }

  /**
   * Creates the rules for a decision in which a host or zone drain may begin to move the group's
   * leases.
   *
   * @param drainingScope the host or zone whose drain may begin
   */
  public GroupRules(ClusterState state, Group group, DrainScope drainingScope) {
    this(state, group, drainingScope, state.agreement(group.info().name()));
  }

  /** Creates the rules that apply once the group's peer agreement has ended. */
  public static GroupRules withoutAgreement(ClusterState state, Group group) {
    return new GroupRules(state, group, DrainScope.NONE, null);
  }

  private GroupRules(
      ClusterState state,
      Group group,
      DrainScope drainingScope,
      @Nullable PeerAgreement agreement) {
    this.state = state;
    this.group = group;
    this.members = new MemberRules(state, group, drainingScope, agreement);
    this.spec = group.info().spec();
    this.byZoneLimit = new HashMap<>();
    this.allZones = this;
  }

  private GroupRules(GroupRules other, ZoneLimit limit) {
    this.state = other.state;
    this.group = other.group;
    this.members = new MemberRules(other.members, limit);
    this.spec = other.spec;
    this.byZoneLimit = other.byZoneLimit;
    this.allZones = other.allZones;
  }

  /**
   * Returns the rules for a slot's next grant, under which only members within its {@link
   * ZoneLimit} are candidates. Every automatic choice must use them. Slots with the same limit get
   * the same instance.
   */
  GroupRules forSlot(Slot slot) {
    return HomeZones.applyTo(group)
        ? within(ZoneLimit.of(state, group, slot, limit -> within(limit).hasCandidate()))
        : this;
  }

  GroupRules forAllZones() {
    return allZones;
  }

  private GroupRules within(ZoneLimit limit) {
    return limit.equals(ZoneLimit.NONE)
        ? allZones
        : byZoneLimit.computeIfAbsent(limit, first -> new GroupRules(this, limit));
  }

  /** Returns the distinct results of {@link #forSlot} for all slots. */
  List<GroupRules> forEachZone() {
    return HomeZones.applyTo(group)
        ? group.slots().values().stream().map(this::forSlot).distinct().toList()
        : List.of(this);
  }

  private boolean hasCandidate() {
    if (hasCandidate == null) {
      hasCandidate = members.hasCandidate();
    }
    return hasCandidate;
  }

  /** Returns whether the group has candidates, but the slot's zone limit excludes all of them. */
  boolean hasCandidatesOnlyElsewhere(Slot slot) {
    return HomeZones.applyTo(group)
        && !forSlot(slot).hasCandidate()
        && forAllZones().hasCandidate();
  }

  Slot slotOf(Lease lease) {
    return Objects.requireNonNull(group.slots().get(lease.slot()));
  }

  /** Returns whether the slot could take one of the candidates of these rules. */
  boolean competesForCandidates(Slot slot) {
    if (!HomeZones.applyTo(group)) {
      return true;
    }
    MemberRules other = forSlot(slot).members;
    return group.nonSyncingMembers().stream()
        .anyMatch(member -> other.isInAllowedZone(member) && members.isCandidate(member));
  }

  public Group group() {
    return group;
  }

  public GroupSpec spec() {
    return spec;
  }

  public MemberRules members() {
    return members;
  }

  /**
   * Returns the rules for the next primary, or null unless the group has replication and its slot
   * is free.
   */
  public @Nullable SuccessionRules succession() {
    ReplicaRules replicas = members.replicas();
    if (replicas == null || group.hasLeases()) {
      return null;
    }
    Slot slot = Objects.requireNonNull(group.slots().get(0));
    return new SuccessionRules(group, slot, forSlot(slot).members, replicas);
  }

  public Preference preference() {
    return spec.preference();
  }

  boolean awaitsRetry(Member member) {
    return hasPendingDelay(PendingDelay.Kind.RETRY, member.session());
  }

  boolean usesRetries() {
    return Retries.applyTo(state, group);
  }

  boolean isRetryInPlace(Slot slot, Member member) {
    return Retries.isInPlace(state, group, slot, member.id());
  }

  boolean isPaused() {
    return state.cluster().pause() != null || group.info().operating().pause() != null;
  }

  /** Returns whether the member's grant waits for its next renewal. */
  boolean awaitsRenewalOf(Member member) {
    return ClaimRules.isSilentSinceExpiry(state, member);
  }

  boolean isCoolingDown() {
    return hasPendingDelay(PendingDelay.Kind.COOL_DOWN, 0);
  }

  /**
   * Returns whether the coordinator may automatically move a lease that could stay with its holder.
   */
  boolean mayMoveAutomatically() {
    return spec.failover().kind() == FailoverPolicy.Kind.AUTOMATIC
        && !isPaused()
        && !group.info().operating().isFlapping()
        && !isCoolingDown();
  }

  /**
   * Returns whether the lease may be moved automatically because its holder is unhealthy. A
   * failover that has already been counted continues despite its own cool-down. A new failover is
   * allowed only if the counted failovers, plus the uncounted failovers of other sessions, are
   * fewer than the flap budget.
   */
  boolean mayMoveUnhealthy(Lease unhealthy) {
    if (isRecovering(unhealthy)) {
      return false;
    }
    if (hasCounted(unhealthy.session(), unhealthy.epoch())) {
      return spec.failover().kind() == FailoverPolicy.Kind.AUTOMATIC
          && !isPaused()
          && !group.info().operating().isFlapping();
    }
    int budget = spec.failover().flapBudget();
    return mayMoveAutomatically()
        && (budget == 0
            || group.info().operating().failovers().size() + countOtherUncountedFailovers(unhealthy)
                < budget);
  }

  /**
   * Returns whether only the exhausted flap budget prevents moving this unhealthy holder's lease,
   * in which case the group must be marked as flapping.
   */
  boolean isBlockedByFlapBudget(Lease unhealthy) {
    return mayMoveAutomatically()
        && !isRecovering(unhealthy)
        && !hasCounted(unhealthy.session(), unhealthy.epoch())
        && isFlapBudgetExhausted();
  }

  /** Returns whether the holder's failing checks may still be the effect of an aborted handover. */
  boolean isRecovering(Lease lease) {
    return hasPendingDelay(PendingDelay.Kind.RECOVERY, lease.slot())
        && !members.takeover().hangs(group.holder(lease));
  }

  /** Returns the leases whose holders are finishing their work, which can take hours. */
  public List<Lease> releasingLeases() {
    if (releasingLeases == null) {
      releasingLeases = new ArrayList<>();
      if (state.cluster().has(ReplayRule.GRACEFUL_RELEASES)) {
        for (Slot slot : group.slots().values()) {
          Lease lease = slot.lease();
          if (lease != null && lease.pendingRelease() != null) {
            releasingLeases.add(lease);
          }
        }
      }
    }
    return releasingLeases;
  }

  /** Returns whether the spec no longer has this slot. */
  public boolean isSurplus(int slot) {
    return slot >= spec.slots() && !spec.mode().hasSlotPerMember();
  }

  /**
   * Returns the number of other sessions whose failovers have begun but have not been counted yet.
   */
  private int countOtherUncountedFailovers(Lease unhealthy) {
    if (uncountedSessions == null) {
      uncountedSessions = new TreeSet<>();
      group.slots().values().stream()
          .map(this::uncountedFailoverSession)
          .forEach(uncountedSessions::add);
      uncountedSessions.remove(0L);
    }
    return uncountedSessions.size() - (uncountedSessions.contains(unhealthy.session()) ? 1 : 0);
  }

  /** Returns the session to whose uncounted failover the slot belongs, or 0 if there is none. */
  private long uncountedFailoverSession(Slot slot) {
    Lease lease = slot.lease();
    Lease.Revocation revocation = lease == null ? null : lease.revocation();
    if (lease != null
        && revocation != null
        && revocation.cause().isFailure()
        && !hasCounted(lease.session(), lease.epoch())) {
      return lease.session();
    }
    Slot.Handover handover = slot.handover();
    return handover != null && lease == null && isUncounted(slot) ? handover.session() : 0;
  }

  /** Returns whether the slot's next grant is a failover that has not been counted yet. */
  boolean isUncounted(Slot slot) {
    Slot.Handover handover = slot.handover();
    return handover != null
        && slot.countsAsFailover()
        && !hasCounted(handover.session(), handover.epoch());
  }

  /**
   * Returns whether the flap budget is exhausted and the group has not yet been marked as flapping.
   */
  boolean isFlapBudgetExhausted() {
    int budget = spec.failover().flapBudget();
    OperatingState operating = group.info().operating();
    return budget > 0 && !operating.isFlapping() && operating.failovers().size() >= budget;
  }

  /** Returns whether granting the slot would exceed the flap budget. */
  boolean wouldFlap(Slot slot) {
    return isUncounted(slot) && !slot.isHandoverDecided() && isFlapBudgetExhausted();
  }

  /**
   * Returns whether the loss of the lease is part of a counted failover that is still in progress.
   */
  boolean hasCounted(Lease lease) {
    return hasCounted(lease.session(), lease.epoch());
  }

  private boolean hasCounted(long session, long epoch) {
    return group.info().operating().hasCounted(session, epoch);
  }

  /**
   * Returns the rule that blocks granting a free slot to the best candidate, or null if there is
   * none.
   */
  @Nullable FailoverRule blockingRuleFor(Slot slot) {
    FailoverRule groupRule = StateRestorer.blockingRule(state, group.info().name());
    if (groupRule != null) {
      return groupRule;
    }
    if (PromiseRules.blocksGrant(state, group)) {
      return FailoverRule.AWAITING_PEERS;
    }
    if (isLockDelayed(slot.index())) {
      return FailoverRule.LOCK_DELAY;
    }
    if (isBackingOff(slot)) {
      return FailoverRule.SLOT_BACKOFF;
    }
    SuccessionRules succession = succession();
    FailoverRule replicationRule = succession == null ? null : succession.blockingRule();
    if (replicationRule != null) {
      return replicationRule;
    }
    FailoverRule operatorRule = operatorBlockingRule(slot);
    FailoverRule rule = operatorRule != null ? operatorRule : reservationRule(slot);
    return rule == null && mustCrossZones(slot) ? FailoverRule.CROSS_ZONE : rule;
  }

  /** A slot does not back off during a planned move, which has stopped a working holder. */
  private boolean isBackingOff(Slot slot) {
    Member retrying = Retries.staysWith(forSlot(slot), slot);
    return (retrying != null && retrying.isBetweenTries())
        || (slot.isFailing()
            && hasPendingDelay(PendingDelay.Kind.SLOT_BACKOFF, slot.index())
            && (retrying != null || MoveReturns.formerHolder(forSlot(slot), slot) == null));
  }

  /** Returns whether only members in other zones could get the slot, even as a last resort. */
  private boolean mustCrossZones(Slot slot) {
    return hasCandidatesOnlyElsewhere(slot) && !forSlot(slot).hasLastResort(slot);
  }

  /** The slots of a sharded group, of which there may be thousands, all have the same result. */
  private boolean hasLastResort(Slot slot) {
    if (hasLastResort == null || !spec.mode().isSharded()) {
      hasLastResort = new Placement(this, 1).chooseIgnoringBlocks(slot).chosen() != null;
    }
    return hasLastResort;
  }

  /**
   * Returns the rule that briefly reserves the slot for members that are expected to join or
   * return, or null if there is none.
   */
  private @Nullable FailoverRule reservationRule(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (handover == null) {
      return isGathering() ? FailoverRule.GATHERING : null;
    }
    if (hasPendingDelay(PendingDelay.Kind.CLAIM_GRACE, 0)) {
      return FailoverRule.AWAITING_CLAIM;
    }
    boolean returning =
        !slot.isHandoverDecided() && hasPendingDelay(PendingDelay.Kind.RETURN, handover.session());
    return returning ? FailoverRule.RETURNING : null;
  }

  /**
   * Returns whether the group is <em>gathering</em>: it is new, and delays its first grants so that
   * more members can join. This applies if the group is sharded, or if all of its candidates are
   * already active in other groups.
   */
  private boolean isGathering() {
    if (isGathering == null) {
      isGathering =
          hasPendingDelay(PendingDelay.Kind.GATHER, 0)
              && (spec.mode().isSharded() || areAllCandidatesActiveElsewhere());
    }
    return isGathering;
  }

  /** Agents of 0.6.0 and level 6 measure no start, but a handover shows that there was one. */
  boolean hasEverStarted() {
    if (hasEverStarted == null) {
      hasEverStarted =
          group.info().operating().startMillis() > 0
              || group.slots().values().stream()
                  .anyMatch(slot ->
                      slot.move() != null
                          || (slot.handover() != null && slot.handover().record() != null));
    }
    return hasEverStarted;
  }

  private boolean areAllCandidatesActiveElsewhere() {
    return members.hasCandidate()
        && group.nonSyncingMembers().stream()
            .noneMatch(m -> members.isCandidate(m) && members.countOtherActiveGroups(m) == 0);
  }

  private boolean hasPendingDelay(PendingDelay.Kind kind, long number) {
    return state.pendingDelay(PendingDelay.keyOf(group.info().name(), kind, number)) != null;
  }

  /**
   * Returns the rule that blocks the slot until an operator acts or a pause ends, or null if there
   * is none. Short delays that end by themselves are ignored.
   */
  private @Nullable FailoverRule operatorBlockingRule(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (slot.isHandoverDecided()) {
      return isStrandedByAbort(slot) ? pausedOrManualRule(handover) : null;
    }
    if (handover != null && group.info().operating().isFlapping()) {
      return FailoverRule.FLAPPING;
    }
    return pausedOrManualRule(handover);
  }

  private @Nullable FailoverRule pausedOrManualRule(Slot.@Nullable Handover handover) {
    if (isPaused() && !spec.mode().hasSlotPerMember()) {
      return FailoverRule.PAUSED;
    }
    if (handover == null) {
      return null;
    }
    return switch (spec.failover().kind()) {
      case AUTOMATIC -> null;
      case MANUAL -> FailoverRule.MANUAL;
      case OBSERVE -> FailoverRule.OBSERVE;
    };
  }

  /**
   * Returns whether a free slot could not be returned to its holder after an abort. A grant to
   * another member would then be a failover that no operator has asked for.
   */
  private boolean isStrandedByAbort(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (handover == null
        || !handover.followsAbort()
        || !state.cluster().has(ReplayRule.ABORT_ENDS_HANDOVER)) {
      return false;
    }
    SuccessionRules succession = succession();
    return succession == null || succession.returningHolder() == null;
  }

  /**
   * Returns whether the slot's lock delay is pending, because its last holder may still be running
   * without having noticed that it lost the lease.
   */
  boolean isLockDelayed(int slot) {
    return hasPendingDelay(PendingDelay.Kind.LOCK_DELAY, slot);
  }

  /**
   * Returns the lowest unused slot of an all-active group, whose slots exist only while they are
   * held.
   */
  public Slot lowestFreeSlot() {
    int index = 0;
    while (group.slots().containsKey(index) || isLockDelayed(index)) {
      index++;
    }
    return Slot.fresh(group.info().name(), index);
  }

  /**
   * Returns the number of slots that are being handed over by an operator or by the policy, as
   * opposed to those whose leases were simply lost.
   */
  int countMovingSlots() {
    int moving = 0;
    for (Slot slot : group.slots().values()) {
      moving += isMoving(slot) ? 1 : 0;
    }
    return moving;
  }

  /**
   * Returns whether the slot is being handed over. A free slot for which there is no candidate does
   * not count as moving, and neither do the endless retries of a failing one.
   */
  private boolean isMoving(Slot slot) {
    Lease lease = slot.lease();
    if (slot.isFailing() && (lease == null || !lease.started())) {
      return false;
    }
    if (lease != null && lease.isLeaving()) {
      return true;
    }
    if (!slot.isHandoverDecided()) {
      return false;
    }
    return lease == null
        ? operatorBlockingRule(slot) == null
            && (isLockDelayed(slot.index()) || forSlot(slot).hasCandidate())
        : !lease.started();
  }

  /**
   * Returns the number of free slots that compete for these candidates, whether or not their grant
   * is blocked.
   */
  int countFreeSlots() {
    return (int)
        group.slots().values().stream()
            .filter(slot -> slot.lease() == null && slot.index() < spec.slots())
            .filter(this::competesForCandidates)
            .count();
  }

  /**
   * Returns the number of candidates that remain after reserving one for each other slot that is
   * being handed over or is about to be granted.
   */
  int countSpareCandidates(int slot) {
    return members.countCandidates()
        - (int)
            group.slots().values().stream()
                .filter(each -> each.index() != slot && needsHolder(each))
                .filter(this::competesForCandidates)
                .count();
  }

  /** Returns the intended next holders of all slots except the given one. */
  public Set<String> targetsOfOtherSlots(int slot) {
    Set<String> targets = new TreeSet<>();
    for (Slot each : group.slots().values()) {
      if (each.index() != slot && !each.target().isEmpty()) {
        targets.add(each.target());
      }
    }
    return targets;
  }

  private boolean needsHolder(Slot slot) {
    Lease lease = slot.lease();
    return (lease == null ? operatorBlockingRule(slot) == null : lease.needsNewHolder())
        && slot.index() < spec.slots();
  }

  /** Returns whether the group needs a holder for this free slot, or has a member for it. */
  public boolean expectsSuccessor(Slot free) {
    return countActive() < spec.minActive()
        || group.nonSyncingMembers().stream().anyMatch(forSlot(free).members::canTakeOver);
  }

  /** Returns the number of leases whose holders are active and not stopping. */
  int countActive() {
    int count = 0;
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      count += lease != null && lease.started() && !lease.isLeaving() ? 1 : 0;
    }
    return count;
  }
}
