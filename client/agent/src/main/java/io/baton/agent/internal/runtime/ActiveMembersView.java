package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.Slots;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The agent's latest view of a group's active members. Immutable. */
final class ActiveMembersView {
  /** The view before the first update from the cluster. */
  static final ActiveMembersView UNKNOWN = new ActiveMembersView(0, List.of());

  private final int slots;
  private final List<ActiveMember> active;

  /**
   * Creates a view.
   *
   * @param slots the group's number of slots, or 0 if it is unknown
   * @param active the holders, ordered by slot
   */
  ActiveMembersView(int slots, List<ActiveMember> active) {
    this.slots = slots;
    this.active = List.copyOf(active);
  }

  int slots() {
    return slots;
  }

  List<ActiveMember> active() {
    return active;
  }

  /** Returns whether the group is known to have a slot that no other member holds. */
  boolean hasSlotFor(String member) {
    return this != UNKNOWN
        && active.stream().filter(each -> !each.member().equals(member)).count()
            < Math.max(1, slots);
  }

  /**
   * Returns the member that serves a key, or empty if no member does or the number of slots is
   * unknown.
   */
  Optional<ActiveMember> ownerOf(String key) {
    if (slots == 0) {
      return Optional.empty();
    }
    ActiveMember wanted = new ActiveMember(Slots.of(key, slots), 0, "", "", Map.of(), false);
    int index =
        Collections.binarySearch(active, wanted, Comparator.comparingInt(ActiveMember::slot));
    return index < 0
        ? Optional.empty()
        : Optional.of(active.get(index)).filter(ActiveMember::started);
  }
}
