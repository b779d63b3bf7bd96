package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.Group;

/** Says which slots have incidents. An all-active group counts as the single slot 0. */
final class RecordedSlots {
  private RecordedSlots() {}

  /** Returns the number under which a slot is recorded. */
  static int numberOf(Group group, int slot) {
    return group.info().spec().mode().hasSlotPerMember() ? 0 : slot;
  }

  /** Returns whether the slot with this number is meant to have a holder. */
  static boolean isNeeded(Group group, int number) {
    return !group.info().deleting() && (number == 0 || number < group.info().spec().slots());
  }
}
