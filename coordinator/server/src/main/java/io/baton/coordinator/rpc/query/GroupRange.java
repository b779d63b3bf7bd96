package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import java.util.List;

/** Selects the groups to scan for one page of a list query. */
final class GroupRange {
  /**
   * The estimated size of the groups after which a page or a step ends. It takes about as long to
   * encode as a full page of small groups.
   */
  static final long MAX_BYTES = 4 << 20;

  private GroupRange() {}

  /**
   * Returns the visible groups in name order, starting at {@code from} inclusive. If {@code only}
   * is not empty, the result is restricted to the group with that name.
   */
  static Iterable<Group> of(StateView view, GroupScope scope, String only, String from) {
    if (only.isEmpty()) {
      return scope.select(view.state().groups(), from);
    }
    Group group = view.state().group(only);
    return group == null || only.compareTo(from) < 0 ? List.of() : List.of(group);
  }
}
