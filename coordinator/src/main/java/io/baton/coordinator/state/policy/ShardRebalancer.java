package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.decision.ObsoleteReleases;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next events of a sharded group. Free slots are granted immediately, and an uneven
 * distribution is corrected by moving a bounded number of slots at a time.
 *
 * <p>A move has two phases: the holder is instructed to give up the slot, and only after it has
 * done so is the slot granted to another member. Each step is derived from the state, so a lost
 * message cannot strand a slot.
 */
public final class ShardRebalancer {
  /** The plan lets a member keep its first slots, so those that cannot move must come first. */
  private static final Comparator<Slot> PINNED_FIRST =
      Comparator.comparing(slot -> slot.lease() == null || !slot.lease().isPinned());

  private final GroupRules rules;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, Integer> memberIndexes = new HashMap<>();
  private final SlotReleases releases;

  public ShardRebalancer(GroupRules rules) {
    this.rules = rules;
    for (Member member : eligibleMembers()) {
      memberIndexes.put(member.id(), members.size());
      members.add(member);
    }
    releases = new SlotReleases(rules);
  }

  /**
   * Returns the members that share the slots. From feature level 2 on, members that are active in
   * other groups come last, and so get the smaller share if equal members cannot have equal shares.
   */
  private List<Member> eligibleMembers() {
    List<Member> all = new ArrayList<>(rules.group().members().values());
    if (rules.members().isLevel2OrHigher()) {
      all.sort(Comparator.comparingInt(rules.members()::countOtherActiveGroups));
    }
    List<Member> candidates = all.stream().filter(rules.members()::isCandidate).toList();
    return !candidates.isEmpty() || rules.members().hasPotentialCandidate()
        ? candidates
        : all.stream().filter(rules.members()::isLastResort).toList();
  }

  /** Returns all events that can be applied now, in slot order. */
  public List<Event> next() {
    List<Slot> pool = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    for (Slot slot : rules.group().slots().values()) {
      Event blockedEvent = eventForBlockedSlot(slot);
      if (blockedEvent instanceof GroupEvent.GroupFlapping) {
        return List.of(blockedEvent);
      } else if (blockedEvent != null) {
        events.add(blockedEvent);
      } else if (isInPool(slot)) {
        pool.add(slot);
      }
    }
    events.addAll(withheldFailovers());
    if (!events.isEmpty()) {
      return events;
    }
    if (members.isEmpty()) {
      return ObsoleteReleases.withoutSuccessor(rules).toList();
    }
    pool.sort(PINNED_FIRST);
    int[] plan = plan(pool.stream().mapToInt(this::owner));
    List<Event> grants = grants(pool, plan);
    return grants.isEmpty() ? moves(pool, plan) : grants;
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
    if (slots.stream().noneMatch(releases::shouldRecordWithheld)) {
      return List.of();
    }
    slots.removeIf(slot -> !isInPool(slot) && !releases.shouldRecordWithheld(slot));
    int[] plan = plan(slots.stream().mapToInt(this::owner));
    Placement placement = new Placement(rules);
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < plan.length; i++) {
      Lease lease = slots.get(i).lease();
      if (lease != null && releases.shouldRecordWithheld(slots.get(i))) {
        Placement.Choice choice = placement.shardChoice(slots.get(i), members.get(plan[i]));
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
  private List<Event> grants(List<Slot> pool, int[] plan) {
    List<Event> grants = new ArrayList<>();
    Placement onlyChosen = new Placement(rules, 1);
    boolean candidatesListed = false;
    long failedSession = 0;
    for (int i = 0; i < plan.length; i++) {
      Slot slot = pool.get(i);
      if (slot.lease() != null) {
        continue;
      }
      long session = rules.isUncounted(slot) ? slot.failedSession() : 0;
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
        Member owner = members.get(plan[i]);
        grants.add(SlotGrant.granted(slot, owner, placement.shardChoice(slot, owner)));
      }
    }
    return grants;
  }

  /**
   * Returns the moves that rebalance the group. Call this only after all free slots have been
   * granted, because a grant may start a cool-down.
   */
  private List<Event> moves(List<Slot> pool, int[] plan) {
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
                  || (moves + rules.releasingLeases().size() > 0 && releases.isUrgent(lease)));
      if (lease != null && mayMove && !lease.member().equals(owner.id())) {
        Event release = releases.release(lease, owner.id());
        if (release != null) {
          events.add(release);
          moves--;
        }
      }
    }
    return events;
  }

  /**
   * Returns the event for a free slot whose grant is blocked: a grant to its former holder, or a
   * withheld failover for the history. Returns null if there is none.
   */
  private @Nullable Event eventForBlockedSlot(Slot slot) {
    if (slot.lease() != null || rules.blockingRuleFor(slot) == null) {
      return null;
    }
    return SlotGrant.of(rules, new Placement(rules), slot);
  }

  private boolean isInPool(Slot slot) {
    Lease lease = slot.lease();
    if (lease == null) {
      return rules.blockingRuleFor(slot) == null;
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
    if (handover == null || !rules.members().isLevel2OrHigher()) {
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
    List<Slot> pool =
        rules.group().slots().values().stream()
            .filter(s -> s.index() == free.index() || isInPool(s))
            .sorted(PINNED_FIRST)
            .toList();
    int[] plan =
        plan(
            pool.stream()
                .mapToInt(s -> s.index() == free.index() ? memberIndex(s.target()) : owner(s)));
    return members.get(plan[pool.indexOf(free)]);
  }
}
