package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import org.jspecify.annotations.Nullable;

/** Fills a free slot, or says once that it would have been filled. */
public final class SlotGrant {
  private SlotGrant() {}

  /** What becomes of a free slot now, or null: nothing. */
  public static @Nullable Event of(GroupRules rules, Placement placement, Slot slot) {
    Placement.Choice choice = placement.choose(slot);
    Member chosen = choice.chosen();
    if (chosen == null) {
      return withheld(placement, slot, choice.heldBack());
    }
    return rules.wouldFlap(slot)
        ? new GroupEvent.GroupFlapping(slot.group())
        : granted(slot, chosen, choice);
  }

  static Event granted(Slot slot, Member member, Placement.Choice choice) {
    Slot.Handover handover = slot.handover();
    return new LeaseEvent.LeaseGranted(
        slot.group(),
        slot.index(),
        member.id(),
        handover == null ? "" : handover.from(),
        handover == null ? Cause.FREE_SLOT : handover.cause(),
        choice.candidates(),
        choice.omitted(),
        null);
  }

  /** A decision that is left to an operator is recorded once, when it could be taken. */
  private static @Nullable Event withheld(
      Placement placement, Slot slot, @Nullable FailoverRule heldBack) {
    Slot.Handover handover = slot.handover();
    if ((heldBack != FailoverRule.MANUAL && heldBack != FailoverRule.OBSERVE)
        || handover == null
        || slot.withheldRevision() != 0) {
      return null;
    }
    Placement.Choice choice = placement.chooseFreely(slot);
    return choice.chosen() == null
        ? null
        : withheld(slot, handover.from(), handover.cause(), choice);
  }

  /** The record of a failover that was not done. */
  static LeaseEvent.FailoverWithheld withheld(
      Slot slot, String from, Cause cause, Placement.Choice choice) {
    return new LeaseEvent.FailoverWithheld(
        slot.group(), slot.index(), from, cause, choice.candidates(), choice.omitted());
  }
}
