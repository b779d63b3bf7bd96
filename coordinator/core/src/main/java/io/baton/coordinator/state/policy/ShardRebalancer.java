package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.decision.ObsoleteReleases;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next events of a sharded group. Free slots are granted immediately, and an uneven
 * distribution is corrected by moving a bounded number of slots at a time.
 *
 * <p>A move has two phases: the holder is instructed to give up the slot, and only after it has
 * done so is the slot granted to another member. Each step is derived from the state, so a lost
 * message cannot strand a slot.
 *
 * <p>If cross-zone failover is manual, each {@link ZoneLimit} has its own instance, which
 * distributes the slots with that limit among the members within it.
 */
public final class ShardRebalancer {

  private final GroupRules rules;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, Integer> memberIndexes = new HashMap<>();
  private final SlotReleases releases;
  private final ShardTargets targets;

  private final List<Slot> pool = new ArrayList<>();
  private int[] plan = {};

  ShardRebalancer(GroupRules rules) {
    this(rules, new SlotReleases(rules.forAllZones()));
  }

  private ShardRebalancer(GroupRules rules, SlotReleases releases) {
    this.rules = rules;
    this.targets = new ShardTargets(rules);
    for (Member member : targets.sharingMembers()) {
      memberIndexes.put(member.id(), members.size());
      members.add(member);
    }
    this.releases = releases;
  }

  /** Returns all events that can be applied now, in slot order. */
  public static List<Event> next(GroupRules rules) {
    SlotReleases releases = new SlotReleases(rules);
    List<ShardRebalancer> zones =
        rules.forEachZone().stream().map(zone -> new ShardRebalancer(zone, releases)).toList();
    List<Event> grants = firstOf(zones, ShardRebalancer::planAndGrant);
    return grants.isEmpty() ? firstOf(zones, ShardRebalancer::moves) : grants;
  }

  private static List<Event> firstOf(
      List<ShardRebalancer> zones, Function<ShardRebalancer, List<Event>> step) {
    return zones.stream()
        .map(step)
        .filter(events -> !events.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns the events that must precede any move. If there are none, the plan is complete. */
  private List<Event> planAndGrant() {
    List<Event> events = new ArrayList<>();
    for (Slot slot : rules.group().slots().values()) {
      Event event = eventOutsidePlan(slot);
      if (event instanceof GroupEvent.GroupFlapping) {
        return List.of(event);
      } else if (event != null) {
        events.add(event);
      } else if (isInPool(slot)) {
        pool.add(slot);
      }
    }
    events.addAll(withheldFailovers());
    if (!events.isEmpty()) {
      return events;
    }
    if (members.isEmpty()) {
      return ObsoleteReleases.withoutSuccessor(rules, lease -> isOwn(rules.slotOf(lease))).toList();
    }
    pool.sort(immovableFirst());
    plan = plan(pool.stream().mapToInt(this::owner));
    return grants();
  }

  /** Returns whether this instance decides where the slot goes. */
  private boolean isOwn(Slot slot) {
    return rules.forSlot(slot).equals(rules);
  }

  /** The plan lets a member keep its first slots, so those that cannot move must come first. */
  private Comparator<Slot> immovableFirst() {
    return Comparator.comparing(slot ->
        isOwn(slot)
            && (slot.lease() == null || (!slot.lease().isPinned() && slot.failures() == null)));
  }

  private int[] plan(IntStream owners) {
    int[] weights = members.stream().mapToInt(m -> rules.preference().weight(m)).toArray();
    return ShardPlan.plan(owners.toArray(), weights);
  }

  /**
   * Returns the withheld failovers of a group in observe mode: one event for each slot that would
   * have been taken from an unhealthy holder and has not been recorded yet.
   */
  private List<Event> withheldFailovers() {
    List<Slot> slots = new ArrayList<>(rules.group().slots().values());
    if (slots.stream().noneMatch(this::shouldRecordWithheld)) {
      return List.of();
    }
    slots.removeIf(slot -> !isInPool(slot) && !shouldRecordWithheld(slot));
    int[] owners = plan(slots.stream().mapToInt(this::owner));
    Placement placement = new Placement(rules);
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < owners.length; i++) {
      Lease lease = slots.get(i).lease();
      if (lease != null && shouldRecordWithheld(slots.get(i))) {
        Placement.Choice choice = placement.shardChoice(slots.get(i), members.get(owners[i]));
        events.add(SlotGrant.withheld(slots.get(i), lease.member(), ChangeCause.UNHEALTHY, choice));
        placement = new Placement(rules, 1);
      }
    }
    return events;
  }

  /**
   * Returns the grants for the free slots. Each call handles at most one new failover, with all of
   * its slots. Its first grant counts it against the flap budget (the number of failovers allowed
   * within the flap window), which determines whether the next failover is allowed. The slots of a
   * failover have the same candidates, so only its first grant lists them.
   */
  private List<Event> grants() {
    List<Event> grants = new ArrayList<>();
    Placement onlyChosen = new Placement(rules, 1);
    boolean candidatesListed = false;
    long failedSession = 0;
    for (int i = 0; i < plan.length; i++) {
      Slot slot = pool.get(i);
      if (slot.lease() != null || !isOwn(slot)) {
        continue;
      }
      Member owner = ownerOfFree(slot, plan[i]);
      long session =
          rules.isUncounted(slot) && !rules.isRetryInPlace(slot, owner) ? slot.failedSession() : 0;
      if (session != 0 && failedSession == 0) {
        if (rules.wouldFlap(slot)) {
          return List.of(new GroupEvent.GroupFlapping(slot.group()));
        }
        failedSession = session;
      }
      if (session == 0 || session == failedSession) {
        boolean listsCandidates = !candidatesListed && slot.countsAsFailover();
        candidatesListed |= listsCandidates;
        Placement placement = listsCandidates ? new Placement(rules) : onlyChosen;
        grants.add(SlotGrant.granted(slot, owner, placement.shardChoice(slot, owner)));
      }
    }
    return grants;
  }

  /**
   * Returns the planned owner of a free slot, unless the slot has failed there. It then goes to a
   * member on which it has not failed, or else to the one on which it failed longest ago.
   */
  private Member ownerOfFree(Slot slot, int planned) {
    List<Member> untried =
        Placement.excludeUnlessAll(
            Retries.replacements(rules, slot), member -> !memberIndexes.containsKey(member.id()));
    if (!untried.isEmpty()) {
      Member member = members.get(planned);
      return untried.contains(member) ? member : untried.get(slot.index() % untried.size());
    }
    SlotFailures failures = slot.failures();
    if (failures == null || !failures.members().contains(members.get(planned).id())) {
      return members.get(planned);
    }
    // The slot's index spreads the slots that have failed together.
    return IntStream.range(0, members.size())
        .mapToObj(i -> members.get((slot.index() + i) % members.size()))
        .min(Comparator.comparingInt(member -> failures.members().indexOf(member.id())))
        .orElseThrow();
  }

  /**
   * Returns the moves that rebalance the group. Call this only after all free slots have been
   * granted, because a grant may start a cool-down.
   */
  private List<Event> moves() {
    if (members.isEmpty()) {
      return List.of();
    }
    if (rules.group().slots().values().stream().anyMatch(releases::triggersFlapping)) {
      return List.of(new GroupEvent.GroupFlapping(rules.group().info().name()));
    }
    List<Event> events = new ArrayList<>();
    int moves = rules.spec().maxMoves() - rules.countMovingSlots();
    for (int i = 0; i < plan.length; i++) {
      Slot slot = pool.get(i);
      Lease lease = slot.lease();
      Member owner = members.get(plan[i]);
      // Graceful releases can take hours, so they do not limit moves from unhealthy holders.
      boolean mayMove =
          lease != null
              && !lease.isLeaving()
              && (moves > 0
                  || ((moves + rules.releasingLeases().size() > 0 || releases.hangs(lease))
                      && releases.isUrgent(lease)));
      if (lease != null
          && mayMove
          && isOwn(slot)
          && !lease.member().equals(owner.id())
          && isWorthMoving(lease, owner)) {
        Event release = releases.release(lease, owner.id());
        if (release != null) {
          events.add(release);
          targets.onMoveTo(owner);
          moves--;
        }
      }
    }
    return events;
  }

  /**
   * Returns the event for a free slot that does not follow the plan: a grant for a trial or to its
   * former holder, or a withheld failover for the history. Returns null if there is none.
   */
  private @Nullable Event eventOutsidePlan(Slot slot) {
    if (slot.lease() != null || !isOwn(slot)) {
      return null;
    }
    PlannedMove move = slot.pendingMove();
    boolean bypassesPlan =
        rules.blockingRuleFor(slot) != null
            || Retries.staysWith(rules, slot) != null
            || (move != null && move.cause() == ChangeCause.ROLLOUT)
            || (!memberIndexes.containsKey(slot.target())
                && MoveReturns.returningHolder(rules, slot) != null);
    return bypassesPlan ? SlotGrant.of(rules, slot) : null;
  }

  /** Returns whether some member is expected to serve the slot, even if its next owner fails. */
  private boolean isWorthMoving(Lease lease, Member owner) {
    return releases.isUrgent(lease)
        || (targets.acceptsMove(owner)
            && members.stream().anyMatch(rules.members().takeover().worthStopping(lease)));
  }

  private boolean shouldRecordWithheld(Slot slot) {
    return releases.shouldRecordWithheld(slot) && isOwn(slot) && !members.isEmpty();
  }

  private boolean isInPool(Slot slot) {
    if (!isOwn(slot)) {
      // The slot still counts toward the share of the member that holds it or is about to.
      return slot.lease() != null && owner(slot) != ShardPlan.NO_OWNER;
    }
    Lease lease = slot.lease();
    if (lease == null) {
      return rules.blockingRuleFor(slot) == null;
    }
    if (slot.isFailing()) {
      // If each of its attempts counted toward a share, working slots would move to make room.
      return releases.allows(lease);
    }
    return lease.needsNewHolder()
        || memberIndexes.containsKey(lease.member())
        || releases.allows(lease);
  }

  private int owner(Slot slot) {
    Lease lease = slot.lease();
    if (lease != null && !lease.needsNewHolder()) {
      return memberIndex(lease.member());
    }
    return memberIndex(slot.target().isEmpty() ? restartedHolder(slot) : slot.target());
  }

  /**
   * Returns the slot's last holder if its process has restarted, and an empty string otherwise.
   * From feature level 2 on, a restarted member gets its slots back.
   */
  private String restartedHolder(Slot slot) {
    Slot.Handover handover = slot.handover();
    if (handover == null || !rules.members().clusterHas(ReplayRule.RETURNING_MEMBERS)) {
      return "";
    }
    ChangeCause cause = handover.cause();
    return cause == ChangeCause.PROVEN_DEAD || cause == ChangeCause.SUPERSEDED
        ? handover.from()
        : "";
  }

  private int memberIndex(String member) {
    return memberIndexes.getOrDefault(member, ShardPlan.NO_OWNER);
  }

  /**
   * Returns the member to which the plan would give the slot if it were free now, or null if no
   * member is eligible.
   */
  @Nullable Member nextOwner(Slot free) {
    if (members.isEmpty()) {
      return null;
    }
    List<Slot> slots =
        rules.group().slots().values().stream()
            .filter(s -> s.index() == free.index() || isInPool(s))
            .sorted(immovableFirst())
            .toList();
    int[] owners =
        plan(
            slots.stream()
                .mapToInt(s -> s.index() == free.index() ? memberIndex(s.target()) : owner(s)));
    return ownerOfFree(free, owners[slots.indexOf(free)]);
  }
}
