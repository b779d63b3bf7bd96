package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link PlannedMove} has failed, so that its slot returns to the former holder. The
 * return is part of the move, so neither a drain nor a pause or manual failover prevents it.
 */
public final class MoveReturns {
  private MoveReturns() {}

  /** Returns the former holder if no successor is left to try, and null otherwise. */
  static @Nullable Member returningHolder(GroupRules rules, Slot slot) {
    PlannedMove move = slot.move();
    Member former = formerHolder(rules, slot);
    if (move == null || former == null) {
      return null;
    }
    boolean hasSuccessor =
        !move.isExhausted()
            && rules.group().nonSyncingMembers().stream()
                .filter(
                    member ->
                        !member.id().equals(former.id()) && !move.tried().contains(member.id()))
                .anyMatch(rules.members()::canTakeOver);
    return hasSuccessor ? null : former;
  }

  /**
   * Returns the events that stop successors that have shown, before confirming, that they do not
   * work.
   */
  public static List<Event> stopFailedSuccessors(GroupRules rules) {
    List<Event> events = new ArrayList<>();
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      if (lease == null || !lease.unconfirmed() || lease.isLeaving()) {
        continue;
      }
      Member holder = rules.group().holder(lease);
      Member former = formerHolder(rules, slot);
      if (holder == null || former == null) {
        continue;
      }
      if (holder.readiness() == MemberReadiness.UNHEALTHY) {
        events.add(
            LeaseTerminations.revoke(lease, ChangeCause.UNHEALTHY, "", holder.readinessDetail()));
      } else if (!holder.wantsRole() && former.wantsRole() && !lease.isPinned()) {
        events.add(LeaseTerminations.move(rules.group(), lease, ChangeCause.ROLE_UNUSED, ""));
      }
    }
    return events;
  }

  /** Returns the process that the slot's move has stopped, if it could serve again now. */
  static @Nullable Member formerHolder(GroupRules rules, Slot slot) {
    PlannedMove move = slot.move();
    Member former = move == null ? null : rules.group().member(move.from());
    return move != null
            && former != null
            && former.session() == move.session()
            && rules.members().canResume(former)
        ? former
        : null;
  }
}
