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
 * Who would get a slot if it were free now, and by which rule every member is chosen or not.
 *
 * @param slot which it is
 * @param holder who holds it; empty: nobody
 * @param epoch 0 where nobody holds it
 * @param chosen empty: nobody
 * @param heldBack why the best candidate would not simply get it; null: it would
 * @param candidates every member, the chosen one first
 * @param waitsFor the group for whose turn the holder, whose host is drained, keeps the lease;
 *     null: for none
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
   * Of a slot; empty: there is no such group or slot. Where slots come and go with leases, the
   * place of slot 0, if nobody holds it, stands for the one that the next grant gets.
   */
  public static Optional<PlacementExplanation> of(ClusterState state, String groupName, int index) {
    Group group = state.group(groupName);
    if (group == null) {
      return Optional.empty();
    }
    GroupRules rules = new GroupRules(state, group);
    return slot(rules, index)
        .map(slot -> of(rules, slot, new HostDrainOrder(state).waitsFor(group, slot.lease())));
  }

  private static Optional<Slot> slot(GroupRules rules, int index) {
    Slot slot = rules.group().slots().get(index);
    return slot == null && index == 0 && rules.spec().mode().growsWithMembers()
        ? Optional.of(rules.lowestFreeSlot())
        : Optional.ofNullable(slot);
  }

  /** The free slots of a group that are not simply granted, each with the rule that says so. */
  public static Map<Slot, FailoverRule> heldBack(ClusterState state, Group group) {
    GroupRules rules = new GroupRules(state, group);
    Map<Slot, FailoverRule> all = new LinkedHashMap<>();
    for (Slot slot : group.slots().values()) {
      FailoverRule rule = slot.lease() == null ? rules.heldBack(slot) : null;
      if (rule != null) {
        all.put(slot, rule);
      }
    }
    return all;
  }

  /** Whether a member is drained, by itself or with its host. */
  public static boolean drained(ClusterState state, Group group, Member member) {
    return MemberRules.drained(state, group, member);
  }

  /**
   * Says of each member of a group that is present by which rule it is no candidate; empty: it is
   * one. Looks at the group as a whole once; holds until the state changes.
   */
  public static Function<Member, Optional<FailoverRule>> excluding(
      ClusterState state, Group group) {
    GroupRules rules = new GroupRules(state, group);
    return member -> Optional.ofNullable(rules.members().excluded(member));
  }

  private static PlacementExplanation of(GroupRules rules, Slot slot, @Nullable String waitsFor) {
    Placement.Choice choice = choice(rules, slot);
    Lease lease = slot.lease();
    String holder = lease == null ? "" : lease.member();
    Member chosen = choice.chosen();
    return new PlacementExplanation(
        slot.index(),
        holder,
        lease == null ? 0 : lease.epoch(),
        chosen == null ? "" : chosen.id(),
        choice.heldBack(),
        waitsFor == null
            ? choice.candidates()
            : choice.candidates().stream().map(c -> inTurn(c, holder)).toList(),
        waitsFor);
  }

  /** Slots that are shared out go where the plan says, unless they are held back. */
  private static Placement.Choice choice(GroupRules rules, Slot slot) {
    Placement placement = new Placement(rules, Integer.MAX_VALUE);
    boolean shared = rules.spec().mode().sharesOut() && rules.heldBack(slot) == null;
    Member owner = shared ? new ShardRebalancer(rules).nextOwner(slot) : null;
    return owner == null ? placement.choose(slot) : placement.shared(slot, owner);
  }

  private static Candidate inTurn(Candidate candidate, String holder) {
    return candidate.member().equals(holder)
        ? new Candidate(holder, FailoverRule.NOT_ITS_TURN, candidate.position())
        : candidate;
  }
}
