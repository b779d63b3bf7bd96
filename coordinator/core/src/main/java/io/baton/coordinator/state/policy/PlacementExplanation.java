package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Explains which member would get a slot if it were free now, and which rule chooses or excludes
 * each member.
 *
 * @param slot the index of the slot
 * @param holder the current holder, or empty if the slot is free
 * @param epoch the epoch of the current lease, or 0 if the slot is free
 * @param chosen the member that would get the slot, or empty if there is none
 * @param heldBack the rule that would block granting the slot to the best candidate, or null if
 *     there is none
 * @param candidates all members, with the chosen one first
 * @param waitsFor the group that a host or zone drain must finish before it takes the holder's
 *     lease, or null if there is none
 */
public record PlacementExplanation(
    int slot,
    String holder,
    long epoch,
    String chosen,
    @Nullable FailoverRule heldBack,
    List<Candidate> candidates,
    @Nullable String waitsFor) {
  public PlacementExplanation {
    candidates = List.copyOf(candidates);
  }

  /**
   * Explains a slot, or returns empty if the group or the slot does not exist. In an all-active
   * group, whose slots exist only while they are held, an unheld slot 0 stands for the slot of the
   * next grant.
   */
  public static Optional<PlacementExplanation> of(ClusterState state, String groupName, int index) {
    Group group = state.group(groupName);
    if (group == null) {
      return Optional.empty();
    }
    GroupRules rules = new GroupRules(state, group);
    return slot(rules, index)
        .map(slot -> of(rules, slot, new DrainOrder(state).waitsFor(group, slot.lease())));
  }

  private static Optional<Slot> slot(GroupRules rules, int index) {
    Slot slot = rules.group().slots().get(index);
    return slot == null && index == 0 && rules.spec().mode().hasSlotPerMember()
        ? Optional.of(rules.lowestFreeSlot())
        : Optional.ofNullable(slot);
  }

  /** Returns the group's free slots whose grant is blocked, each with the rule that blocks it. */
  public static Map<Slot, FailoverRule> heldBack(ClusterState state, Group group) {
    GroupRules rules = new GroupRules(state, group);
    Map<Slot, FailoverRule> all = new LinkedHashMap<>();
    for (Slot slot : group.slots().values()) {
      FailoverRule rule = slot.lease() == null ? rules.blockingRuleFor(slot) : null;
      if (rule == null && ClaimRules.expiredLease(state, slot.group()) != null) {
        rule = new Placement(rules.forSlot(slot)).choose(slot).blockedBy();
      }
      if (rule != null) {
        all.put(slot, rule);
      }
    }
    return all;
  }

  /** Returns whether a member is drained, either individually or through its host or zone. */
  public static boolean isDrained(ClusterState state, Group group, Member member) {
    return MemberRules.isDrained(state, group, member);
  }

  /**
   * Returns a function that maps each current member of the group to the rule that excludes it, or
   * to empty if the member is a candidate. The group is evaluated once, so the function is valid
   * only until the state changes.
   */
  public static Function<Member, Optional<FailoverRule>> exclusionRules(
      ClusterState state, Group group) {
    GroupRules rules = new GroupRules(state, group);
    return member -> Optional.ofNullable(rules.members().exclusionRule(member));
  }

  private static PlacementExplanation of(GroupRules rules, Slot slot, @Nullable String waitsFor) {
    Placement.Choice choice = choice(rules.forSlot(slot), slot);
    Lease lease = slot.lease();
    String holder = lease == null ? "" : lease.member();
    Member chosen = choice.chosen();
    return new PlacementExplanation(
        slot.index(),
        holder,
        lease == null ? 0 : lease.epoch(),
        chosen == null ? "" : chosen.id(),
        choice.blockedBy(),
        waitsFor == null
            ? choice.candidates()
            : choice.candidates().stream().map(c -> markHolderAsWaiting(c, holder)).toList(),
        waitsFor);
  }

  /**
   * Chooses the next holder. The slots of a sharded group follow the shard plan, unless their grant
   * is blocked.
   */
  private static Placement.Choice choice(GroupRules rules, Slot slot) {
    Placement placement = new Placement(rules, Integer.MAX_VALUE);
    boolean followsPlan =
        rules.spec().mode().isSharded()
            && rules.blockingRuleFor(slot) == null
            && Retries.staysWith(rules, slot) == null;
    Member owner = followsPlan ? new ShardRebalancer(rules).nextOwner(slot) : null;
    return owner == null ? placement.choose(slot) : placement.shardChoice(slot, owner);
  }

  private static Candidate markHolderAsWaiting(Candidate candidate, String holder) {
    return candidate.member().equals(holder)
        ? new Candidate(
            holder, FailoverRule.NOT_ITS_TURN, candidate.position(), candidate.lineage())
        : candidate;
  }
}
