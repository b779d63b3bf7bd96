package io.baton.coordinator.rpc.query;

import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import java.util.Collection;
import java.util.List;

/** The groups that a page of a list looks at. */
final class GroupRange {
  private GroupRange() {}

  /** Those from a name on, in order; where {@code only} is not empty, that one among them. */
  static Collection<Group> of(StateView view, String only, String from) {
    if (only.isEmpty()) {
      return view.state().groups().tailMap(from).values();
    }
    Group group = view.state().group(only);
    return group == null || only.compareTo(from) < 0 ? List.of() : List.of(group);
  }
}
