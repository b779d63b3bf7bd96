package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Counts a group's slots whose holder has started, and the slots that should have a holder.
 *
 * @param holders the ids of the holders that have started, sorted
 */
record ActiveSummary(int held, int expectedHolders, List<String> holders) {

  static ActiveSummary of(Group group) {
    List<Lease> started = GroupHealth.activeLeases(group);
    List<String> holders = started.stream().map(Lease::getMember).distinct().sorted().toList();
    return new ActiveSummary(started.size(), GroupHealth.desiredSlots(group), holders);
  }

  /** Returns the free slots that no rule holds back. Such a slot usually has no candidate. */
  static SortedSet<Integer> freeSlotsNotHeldBack(Group group) {
    SortedSet<Integer> free = new TreeSet<>();
    if (group.getDeleting() || group.getSpec().getMode() == Mode.MODE_ALL_ACTIVE) {
      return free;
    }
    for (int slot = 0; slot < GroupHealth.desiredSlots(group); slot++) {
      free.add(slot);
    }
    group.getLeasesList().forEach(lease -> free.remove(lease.getSlot()));
    group.getHeldBackList().forEach(held -> free.remove(held.getSlot()));
    return free;
  }

  String count() {
    return held + " of " + expectedHolders;
  }

  String names() {
    return GroupHealth.names(holders);
  }
}
