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
 * former holder outranks every member that has been tried since, or has an obstacle.
 *
 * <p>Until a start is confirmed, the return is part of the move, so neither a drain nor a pause or
 * manual failover prevents it. After that, it is a failover that overrides only the drain.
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
    boolean failed = Retries.wasTried(rules, slot, former);
    boolean hasSuccessor =
        (failed || !move.isExhausted())
            && rules.group().nonSyncingMembers().stream()
                .filter(each -> !each.equals(former))
                // A mark does not keep the first try of a planned move away.
                .filter(each -> move.tried().isEmpty() || !Retries.wasTried(rules, slot, each))
                .filter(each -> failed || !move.tried().contains(each.id()))
                .anyMatch(rules.members()::canTakeOver);
    return hasSuccessor ? null : former;
  }

  /** Returns the events that stop successors that have shown that they do not work. */
  public static List<Event> stopFailedSuccessors(GroupRules rules) {
    List<Event> events = new ArrayList<>();
    long failing = 0;
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      if (lease == null || slot.move() == null || lease.isLeaving()) {
        continue;
      }
      Member holder = rules.group().holder(lease);
      if (slot.pendingMove() == null) {
        // One holder at a time, because each failover affects the flap budget and the candidates.
        if ((failing == 0 || failing == lease.session())
            && holder != null
            && failsOverToFormer(rules, slot, lease, holder)) {
          failing = lease.session();
          events.add(
              LeaseTerminations.revoke(lease, ChangeCause.UNHEALTHY, "", holder.readinessDetail()));
        }
        continue;
      }
      Member former = formerHolder(rules, slot);
      if (!lease.unconfirmed() || holder == null || former == null) {
        continue;
      }
      if (holder.readiness() == MemberReadiness.UNHEALTHY
          && wouldYield(rules, slot, holder, former)) {
        events.add(
            LeaseTerminations.revoke(lease, ChangeCause.UNHEALTHY, "", holder.readinessDetail()));
      } else if (!holder.wantsRole() && former.wantsRole() && !lease.isPinned()) {
        events.add(LeaseTerminations.move(rules.group(), lease, ChangeCause.ROLE_UNUSED, ""));
      }
    }
    return events;
  }

  /** Returns whether an unhealthy successor's slot has nowhere to go but back. */
  private static boolean failsOverToFormer(
      GroupRules rules, Slot slot, Lease lease, Member holder) {
    if (holder.readiness() != MemberReadiness.UNHEALTHY || rules.isSurplus(slot.index())) {
      return false;
    }
    Member former = returningHolder(rules.forSlot(slot), slot);
    return former != null
        && !rules.members().takeover().hasObstacle(former)
        && wouldYield(rules, slot, holder, former)
        && rules.mayMoveUnhealthy(lease)
        && (rules.spec().mode().isSharded()
            ? keepsMinActive(rules, holder)
            : rules.countMovingSlots() == 0);
  }

  /** A slot returns to a member that is marked as tried only from a holder that hangs. */
  private static boolean wouldYield(GroupRules rules, Slot slot, Member holder, Member former) {
    return !Retries.wasTried(rules, slot, former) || holder.reportsHang();
  }

  /** The former holder counts besides the candidates. A holder that hangs serves no slot anyway. */
  private static boolean keepsMinActive(GroupRules rules, Member holder) {
    return holder.reportsHang()
        || rules.members().countCandidates() + 1 >= rules.spec().minActive();
  }

  /** Returns the members that rank last for the slot, because it has been tried on them. */
  static List<String> tried(GroupRules rules, Slot slot) {
    PlannedMove move = slot.move();
    return move == null || (move.confirmed() && formerHolder(rules, slot) == null)
        ? List.of()
        : move.tried();
  }

  /** Returns the process that the slot's move has stopped, if it could serve again now. */
  static @Nullable Member formerHolder(GroupRules rules, Slot slot) {
    PlannedMove move = slot.move();
    Member former = move == null ? null : rules.group().member(move.from());
    return move != null
            && former != null
            && former.session() == move.session()
            && rules.members().canResume(former)
            && (!move.confirmed() || isOnlyDrained(rules, former))
        ? former
        : null;
  }

  /** A former holder that is not drained takes part in a failover like any other member. */
  private static boolean isOnlyDrained(GroupRules rules, Member former) {
    return rules.members().isDrained(former)
        && rules.preference().priority(former) >= 0
        && rules.members().isInAllowedZone(former);
  }
}
