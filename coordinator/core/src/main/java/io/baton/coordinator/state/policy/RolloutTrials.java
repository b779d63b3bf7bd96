package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import java.util.List;

/**
 * Begins the trial of a new rollout ID, with one slot, when nothing else in the group is moving. A
 * deployment is a new request, so an earlier abort does not prevent its trial.
 */
public final class RolloutTrials {
  private RolloutTrials() {}

  /** Returns the events that begin the next trial, if any. */
  public static List<Event> next(GroupRules rules) {
    RolloutRules rollouts = rules.members().takeover().rollouts();
    if (rules.group().membersWithRolloutId().isEmpty()
        || rollouts.membersNotPassed().noneMatch(rollouts::isUntried)
        || rules.spec().mode().hasSlotPerMember()
        || !rules.mayMoveAutomatically()
        || rules.countMovingSlots() > 0
        || rules.group().leases().anyMatch(rules.members().takeover()::isAboutToConfirm)) {
      return List.of();
    }
    for (GroupRules zone : rules.forEachZone()) {
      Lease lease =
          rules
              .group()
              .leases()
              .filter(each -> each.started() && !rules.isSurplus(each.slot()))
              .filter(each -> rules.forSlot(rules.slotOf(each)).equals(zone))
              .findFirst()
              .orElse(null);
      Member target =
          lease == null
              ? null
              : new Placement(zone)
                  .bestSpareCandidate(
                      lease.slot(),
                      member ->
                          rollouts.isUntried(member)
                              && !rules.awaitsRetry(member)
                              && !rules.members().takeover().hasObstacle(member));
      if (lease != null && target != null) {
        return List.of(
            new LeaseEvent.TrialBegan(lease.group(), target.id(), rollouts.idOf(target)),
            LeaseTerminations.move(rules.group(), lease, ChangeCause.ROLLOUT, target.id()));
      }
    }
    return List.of();
  }
}
