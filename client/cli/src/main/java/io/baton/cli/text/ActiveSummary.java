package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Readiness;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Counts a group's slots whose holder has started, and the slots that should have a holder.
 *
 * @param holders the ids of the holders that have started, sorted
 */
record ActiveSummary(int held, int expectedHolders, List<String> holders) {
  /** The maximum number of members to list by name. For more, only their count is shown. */
  static final int MAX_NAMES = 3;

  static ActiveSummary of(GetStatusResponse status, Group group) {
    List<Lease> started = GroupHealth.activeLeases(group);
    List<String> holders = started.stream().map(Lease::getMember).distinct().sorted().toList();
    return new ActiveSummary(started.size(), expectedHolders(status, group), holders);
  }

  /**
   * Returns the number of slots that should have a holder. For an all-active group, the CLI counts
   * the eligible members, whereas the status page uses the number of candidates, which older
   * coordinators do not report.
   */
  private static int expectedHolders(GetStatusResponse status, Group group) {
    return group.getSpec().getMode() == Mode.MODE_ALL_ACTIVE
        ? Math.max(group.getLeasesCount(), countEligibleMembers(status, group))
        : GroupHealth.desiredSlots(group);
  }

  private static int countEligibleMembers(GetStatusResponse status, Group group) {
    return (int)
        MemberText.of(status, group)
            .filter(m -> m.getReadiness() == Readiness.READINESS_READY && !m.getDrained())
            .filter(m -> priority(group, m) >= 0 && m.getExcludedBy().isEmpty())
            .count();
  }

  private static int priority(Group group, Member member) {
    return group
        .getSpec()
        .getPreference()
        .getMembersOrDefault(member.getId(), MemberPreference.getDefaultInstance())
        .getPriority();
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
    return names(holders);
  }

  static String names(List<String> members) {
    return members.size() <= MAX_NAMES ? String.join(", ", members) : members.size() + " members";
  }
}
