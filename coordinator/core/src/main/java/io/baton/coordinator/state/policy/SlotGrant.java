package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.SuccessionRules;
import org.jspecify.annotations.Nullable;

/** Builds the event that grants a free slot, or that records once that the grant was withheld. */
public final class SlotGrant {
  private SlotGrant() {}

  /** Returns the next event for a free slot, or null if there is none. */
  public static @Nullable Event of(GroupRules rules, Slot slot) {
    Placement placement = new Placement(rules.forSlot(slot));
    Placement.Choice choice = placement.choose(slot);
    Member chosen = choice.chosen();
    if (chosen == null) {
      boolean crossesZones = choice.blockedBy() == FailoverRule.CROSS_ZONE;
      return withheld(
          crossesZones ? new Placement(rules.forAllZones()) : placement, slot, choice.blockedBy());
    }
    if (rules.wouldFlap(slot) && !rules.isRetryInPlace(slot, chosen)) {
      return new GroupEvent.GroupFlapping(slot.group());
    }
    SuccessionRules succession = rules.succession();
    Lease regained = succession == null ? null : succession.leaseTakenFrom(chosen);
    return regained == null
        ? granted(slot, chosen, choice)
        : new LeaseEvent.LeaseGranted(
            slot.group(),
            slot.index(),
            chosen.id(),
            chosen.id(),
            ChangeCause.HANDOVER_ABORTED,
            choice.candidates(),
            choice.omitted(),
            regained);
  }

  static Event granted(Slot slot, Member member, Placement.Choice choice) {
    Slot.Handover handover = slot.handover();
    return new LeaseEvent.LeaseGranted(
        slot.group(),
        slot.index(),
        member.id(),
        handover == null ? "" : handover.from(),
        handover == null ? ChangeCause.FREE_SLOT : handover.cause(),
        choice.candidates(),
        choice.omitted(),
        null);
  }

  /**
   * Returns the event that records a failover that is left to an operator, or null. The failover is
   * recorded once, as soon as there is a member that could take over.
   */
  private static @Nullable Event withheld(
      Placement placement, Slot slot, @Nullable FailoverRule blockedBy) {
    Slot.Handover handover = slot.handover();
    if ((blockedBy != FailoverRule.MANUAL
            && blockedBy != FailoverRule.OBSERVE
            && blockedBy != FailoverRule.CROSS_ZONE)
        || handover == null
        || (blockedBy == FailoverRule.CROSS_ZONE && handover.from().isEmpty())
        || slot.withheldRevision() != 0) {
      return null;
    }
    Placement.Choice choice = placement.chooseIgnoringBlocks(slot);
    return choice.chosen() == null
        ? null
        : withheld(slot, handover.from(), handover.cause(), choice);
  }

  /** Returns the event that records a withheld failover. */
  static LeaseEvent.FailoverWithheld withheld(
      Slot slot, String from, ChangeCause cause, Placement.Choice choice) {
    return new LeaseEvent.FailoverWithheld(
        slot.group(), slot.index(), from, cause, choice.candidates(), choice.omitted());
  }
}
