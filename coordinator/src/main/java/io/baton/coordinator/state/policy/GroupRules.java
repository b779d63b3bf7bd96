package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A group as the rules see it: what holds its slots back, and whether anything may move. Made anew
 * for each decision; pure.
 */
public final class GroupRules {
  private final ClusterState state;
  private final Group group;
  private final GroupSpec spec;
  private final MemberRules members;
  private @Nullable Set<Long> begun;
  private @Nullable Boolean gathering;
  private @Nullable List<Lease> releasing;

  public GroupRules(ClusterState state, Group group) {
    this(state, group, "");
  }

  /** As it is where a drain of that host may begin to take leases of the group; empty: of none. */
  public GroupRules(ClusterState state, Group group, String hostOnTurn) {
    this(state, group, hostOnTurn, state.agreement(group.info().name()));
  }

  /** As it is once nobody can be at work by its peers' word. */
  public static GroupRules ofNoAgreement(ClusterState state, Group group) {
    return new GroupRules(state, group, "", null);
  }

  private GroupRules(
      ClusterState state, Group group, String hostOnTurn, @Nullable PeerAgreement agreement) {
    this.state = state;
    this.group = group;
    this.members = new MemberRules(state, group, hostOnTurn, agreement);
    this.spec = group.info().spec();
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

  public Preference preference() {
    return spec.preference();
  }

  boolean paused() {
    return state.cluster().pause() != null || group.info().operating().pause() != null;
  }

  boolean coolingDown() {
    return waits(PendingDelay.Kind.COOL_DOWN, 0);
  }

  /** Whether the coordinator may move a lease that could stay where it is. */
  boolean mayMoveByItself() {
    return spec.failover().kind() == FailoverPolicy.Kind.AUTOMATIC
        && !paused()
        && !group.info().operating().flapping()
        && !coolingDown();
  }

  /**
   * As above, for want of health; and what has begun goes on, through the cool-down of its own.
   * Others wait until it is known what those count that have begun before.
   */
  boolean mayMoveForHealth(Lease unhealthy) {
    if (isRecovering(unhealthy)) {
      return false;
    }
    if (hasCounted(unhealthy.session(), unhealthy.epoch())) {
      return spec.failover().kind() == FailoverPolicy.Kind.AUTOMATIC
          && !paused()
          && !group.info().operating().flapping();
    }
    int budget = spec.failover().flapBudget();
    return mayMoveByItself()
        && (budget == 0
            || group.info().operating().failovers().size() + begunBut(unhealthy) < budget);
  }

  /** Whether one that may not be moved for want of health is what stops the group. */
  boolean stopsForHealth(Lease unhealthy) {
    return mayMoveByItself()
        && !isRecovering(unhealthy)
        && !hasCounted(unhealthy.session(), unhealthy.epoch())
        && flapBudgetUsedUp();
  }

  /** Whether the holder's failing checks may still be the effect of an aborted handover. */
  boolean isRecovering(Lease lease) {
    return waits(PendingDelay.Kind.RECOVERY, lease.slot());
  }

  /** The leases whose holders are finishing their work. That can take hours. */
  public List<Lease> releasing() {
    if (releasing == null) {
      releasing =
          state.cluster().hasReleases()
              ? group.leases().filter(lease -> lease.pendingRelease() != null).toList()
              : List.of();
    }
    return releasing;
  }

  /** Whether the spec no longer has this slot. */
  public boolean isSurplus(int slot) {
    return slot >= spec.slots() && !spec.mode().growsWithMembers();
  }

  /** Failovers of others that have begun and do not count yet. */
  private int begunBut(Lease unhealthy) {
    if (begun == null) {
      begun = new TreeSet<>();
      group.slots().values().stream().map(this::failing).forEach(begun::add);
      begun.remove(0L);
    }
    return begun.size() - (begun.contains(unhealthy.session()) ? 1 : 0);
  }

  /** Whose failover a slot is part of, that does not count yet; 0: nobody's. */
  private long failing(Slot slot) {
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

  /** Whether its next grant is a failover that does not count yet. */
  boolean isUncounted(Slot slot) {
    Slot.Handover handover = slot.handover();
    return handover != null
        && slot.countsAsFailover()
        && !hasCounted(handover.session(), handover.epoch());
  }

  /** Whether one more failover would be the first that is one too many. */
  boolean flapBudgetUsedUp() {
    int budget = spec.failover().flapBudget();
    OperatingState operating = group.info().operating();
    return budget > 0 && !operating.flapping() && operating.failovers().size() >= budget;
  }

  /** Whether granting it would be one failover too many. */
  boolean wouldFlap(Slot slot) {
    return isUncounted(slot) && !slot.isUnderWay() && flapBudgetUsedUp();
  }

  /** Whether the loss of that lease is part of a failover that goes on. */
  boolean hasCounted(Lease lease) {
    return hasCounted(lease.session(), lease.epoch());
  }

  private boolean hasCounted(long session, long epoch) {
    return group.info().operating().hasCounted(session, epoch);
  }

  /** Why a free slot is not simply granted to the best candidate, or null. */
  @Nullable FailoverRule heldBack(Slot slot) {
    FailoverRule all = StateRestorer.holdingBack(state, group.info().name());
    if (all != null) {
      return all;
    }
    if (lockDelayed(slot.index())) {
      return FailoverRule.LOCK_DELAY;
    }
    FailoverRule longer = heldBackForLonger(slot);
    return longer != null ? longer : heldBackForOthers(slot);
  }

  /** Somebody could have it at once, and others are expected for whom it waits a moment. */
  private @Nullable FailoverRule heldBackForOthers(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (handover == null) {
      return gathering() ? FailoverRule.GATHERING : null;
    }
    boolean returning = !slot.isUnderWay() && waits(PendingDelay.Kind.RETURN, handover.session());
    return returning ? FailoverRule.RETURNING : null;
  }

  private boolean gathering() {
    if (gathering == null) {
      gathering = waits(PendingDelay.Kind.GATHER, 0) && (spec.mode().sharesOut() || allAreBusy());
    }
    return gathering;
  }

  private boolean allAreBusy() {
    return members.anyoneFit()
        && group.awake().stream().noneMatch(m -> members.fit(m) && members.activeElsewhere(m) == 0);
  }

  private boolean waits(PendingDelay.Kind kind, long number) {
    return state.waitOf(PendingDelay.keyOf(group.info().name(), kind, number)) != null;
  }

  /** The same, but for what passes by itself, and soon. */
  private @Nullable FailoverRule heldBackForLonger(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (slot.isUnderWay()) {
      return null;
    }
    if (handover != null && group.info().operating().flapping()) {
      return FailoverRule.FLAPPING;
    }
    if (paused() && !spec.mode().growsWithMembers()) {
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

  /** Whether the slot's last holder may still be at work without knowing that it lost the lease. */
  boolean lockDelayed(int slot) {
    return waits(PendingDelay.Kind.LOCK_DELAY, slot);
  }

  /** The lowest slot that nobody holds, where slots come and go with leases. */
  public Slot lowestFreeSlot() {
    int index = 0;
    while (group.slots().containsKey(index) || lockDelayed(index)) {
      index++;
    }
    return Slot.fresh(group.info().name(), index);
  }

  /** Slots that are being handed from one member to another though nobody failed. */
  int onTheMove() {
    int moving = 0;
    for (Slot slot : group.slots().values()) {
      moving += isOnTheMove(slot) ? 1 : 0;
    }
    return moving;
  }

  /** A free slot that nobody can have waits for somebody, and is not on its way. */
  private boolean isOnTheMove(Slot slot) {
    Lease lease = slot.lease();
    if (lease != null && lease.leaving()) {
      return true;
    }
    if (!slot.isUnderWay()) {
      return false;
    }
    return lease == null ? lockDelayed(slot.index()) || members.anyoneFit() : !lease.started();
  }

  /** How many slots wait for a holder, whatever holds them back. */
  int freeSlots() {
    return (int)
        group.slots().values().stream()
            .filter(slot -> slot.lease() == null && slot.index() < spec.slots())
            .count();
  }

  /**
   * How many candidates nobody counts on: slots that are handed over, or are about to be granted,
   * each need one, but for that slot's own.
   */
  int spareCandidates(int slot) {
    return members.candidates()
        - (int)
            group.slots().values().stream()
                .filter(each -> each.index() != slot && needsHolder(each))
                .count();
  }

  /** To whom the other slots are to go that are handed over, or are going to be. */
  public Set<String> targetsBut(int slot) {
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
    return (lease == null ? heldBackForLonger(slot) == null : lease.goesToAnother())
        && slot.index() < spec.slots();
  }

  /** Members that are active and are not stopping. */
  int actives() {
    int actives = 0;
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      actives += lease != null && lease.started() && !lease.leaving() ? 1 : 0;
    }
    return actives;
  }
}
