package io.baton.coordinator.rpc.query;

import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import java.util.Collection;
import java.util.List;

/** Selects the groups to scan for one page of a list query. */
final class GroupRange {
  private GroupRange() {}

  /**
   * Returns the groups in name order, starting at {@code from} inclusive. If {@code only} is not
   * empty, the result is restricted to the group with that name.
   */
  static Collection<Group> of(StateView view, String only, String from) {
    if (only.isEmpty()) {
      return view.state().groups().tailMap(from).values();
    }
    Group group = view.state().group(only);
    return group == null || only.compareTo(from) < 0 ? List.of() : List.of(group);
  }
}
