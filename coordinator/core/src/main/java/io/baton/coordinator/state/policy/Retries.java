package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides who tries next after work has failed. The slot moves only to a member that is fit and
 * untried, and otherwise stays with its last holder. A failure that all members share thus costs
 * one move for each standby. In a group with replication, the data decides instead.
 */
public final class Retries {
  private Retries() {}

  static boolean applyTo(ClusterState state, Group group) {
    return state.cluster().has(ReplayRule.TRACK_RECORDS) && group.replication() == null;
  }

  /** Returns whether a grant to the member is a retry in place, which is no failover. */
  public static boolean isInPlace(ClusterState state, Group group, Slot slot, String member) {
    Slot.Handover handover = slot.handover();
    return applyTo(state, group) && handover != null && handover.from().equals(member);
  }

  /**
   * Returns whether the member, or this slot on it, has failed and is not due another try. The
   * slot's marks do not count against the process that a planned move has taken it from.
   */
  static boolean wasTried(GroupRules rules, Slot slot, Member member) {
    PlannedMove move = slot.move();
    SlotFailures failures =
        move != null && move.session() == member.session() ? null : slot.failures();
    return rules.usesRetries()
        && (member.record().tried() || (failures != null && failures.wasTriedOn(member.id())));
  }

  /** Returns the member that gets a free slot again, or null if the slot may move. */
  static @Nullable Member staysWith(GroupRules rules, Slot free) {
    Member last = failedHolder(rules, free);
    if (last == null || !replacements(rules, free).isEmpty()) {
      return null;
    }
    Member former = MoveReturns.formerHolder(rules, free);
    return former == null || wasTried(rules, free, former) ? last : null;
  }

  /**
   * Returns the members that may replace a failed holder that could try again, or none if the slot
   * has no such holder. One with an obstacle gets its try only if that holder loops or does not ask
   * for the role, and an unfit one only if it loops and all are unfit. That guess is not worth
   * exceeding the flap budget.
   */
  static List<Member> replacements(GroupRules rules, Slot free) {
    Member last = failedHolder(rules, free);
    if (last == null) {
      return List.of();
    }
    MemberRules members = rules.members();
    boolean loops = last.trackRecord().isLooping();
    boolean allUnfit =
        loops
            && last.isUnfit()
            && !members.hasPotentialCandidate()
            && !rules.isFlapBudgetExhausted();
    boolean idle = loops || !last.wantsRole();
    return rules.group().nonSyncingMembers().stream()
        .filter(each -> !wasTried(rules, free, each) && (each.wantsRole() || !last.wantsRole()))
        .filter(
            allUnfit ? members::isLastResort : idle ? members::isCandidate : members::canTakeOver)
        .toList();
  }

  /** Returns the process on which the free slot has just failed, if it could try again. */
  private static @Nullable Member failedHolder(GroupRules rules, Slot free) {
    Slot.Handover handover = free.handover();
    if (handover == null
        || free.lease() != null
        || handover.approved()
        || !(handover.cause().isFailureOfWork() || handover.cause() == ChangeCause.UNHEALTHY)) {
      return null;
    }
    Member last = rules.group().member(handover.from());
    PlannedMove move = free.move();
    return last != null
            && last.hasYieldedSinceJoin()
            && wasTried(rules, free, last)
            && rules.members().canRetry(last, move != null && move.session() == last.session())
        ? last
        : null;
  }
}
