package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the working slots that a sharded group stops for a member that has yet to show that it
 * works. Such a member gets one slot. It gets more once it has confirmed that start or, if a move
 * to it has failed, once its work has proven itself. Create an instance for each decision.
 */
final class ShardTargets {
  private final GroupRules rules;
  private final Set<String> working = new HashSet<>();
  private final Set<String> holding = new HashSet<>();
  private final Set<String> awaiting = new HashSet<>();

  ShardTargets(GroupRules rules) {
    this.rules = rules;
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      if (lease != null && rules.group().holder(lease) != null) {
        holding.add(lease.member());
        if (lease.works()) {
          working.add(lease.member());
        }
      }
      if (lease != null && lease.needsNewHolder()) {
        awaiting.add(slot.target());
      }
    }
  }

  /**
   * Returns the members that share the slots. From feature level 2 on, members that are active in
   * other groups come last, and so get the smaller share if equal members cannot have equal shares.
   */
  List<Member> sharingMembers() {
    List<Member> all = new ArrayList<>(rules.group().members().values());
    if (rules.members().clusterHas(ReplayRule.PLACEMENT_ACROSS_GROUPS)) {
      all.sort(Comparator.comparingInt(rules.members()::countOtherActiveGroups));
    }
    List<Member> candidates = all.stream().filter(rules.members()::isCandidate).toList();
    RolloutRules rollouts = rules.members().takeover().rollouts();
    List<Member> proven =
        candidates.stream().filter(m -> m.obstacle() == null && !rollouts.isUnproven(m)).toList();
    if (!proven.isEmpty()) {
      List<Member> deserving = proven.stream().filter(this::deservesShare).toList();
      return deserving.isEmpty() ? proven : deserving;
    }
    return !candidates.isEmpty() || rules.members().hasPotentialCandidate()
        ? candidates
        : all.stream().filter(rules.members()::isLastResort).toList();
  }

  /** Returns whether the plan should give the member a share. Otherwise it keeps what it has. */
  private boolean deservesShare(Member member) {
    return !rules.members().takeover().isDoubted(member) || mayBeTried(member);
  }

  /** Returns whether a planned move may stop another slot for the member. */
  boolean acceptsMove(Member member) {
    return !rules.members().clusterHas(ReplayRule.PROBATION)
        || (!rules.members().takeover().isDoubted(member) && working.contains(member.id()))
        || (mayBeTried(member) && !awaiting.contains(member.id()));
  }

  void onMoveTo(Member member) {
    awaiting.add(member.id());
  }

  private boolean mayBeTried(Member member) {
    return !holding.contains(member.id()) && !rules.members().takeover().isBackingOff(member);
  }
}
