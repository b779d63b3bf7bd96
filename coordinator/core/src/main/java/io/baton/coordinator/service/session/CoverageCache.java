package io.baton.coordinator.service.session;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.Member;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The memberships that a session's acknowledgements cover. There may be thousands, so the list is
 * built again only after a change. Every change of a member or its group must be passed to {@link
 * #recheck} before the next acknowledgement, or the agent could use a TTL that is too long
 * (protocol rule 8). A membership that has ended shows in the length of the list.
 */
final class CoverageCache {
  private static final Comparator<ToAgent.Coverage> BY_GROUP =
      Comparator.comparing(ToAgent.Coverage::group);

  private List<ToAgent.Coverage> covered = List.of();

  /** Returns the coverage, which is the same object for as long as nothing has changed. */
  List<ToAgent.Coverage> of(ClusterState state, Session session) {
    if (covered.size() != session.memberships().size()) {
      covered = List.copyOf(AssignmentBuilder.coverage(state, session));
    }
    return covered;
  }

  /** Discards the list unless it has the current entry of one of the session's members. */
  void recheck(ClusterState state, Member member) {
    ToAgent.Coverage entry = AssignmentBuilder.coverage(state, member.group(), member.id());
    int index = entry == null ? -1 : Collections.binarySearch(covered, entry, BY_GROUP);
    if (index < 0 || !covered.get(index).equals(entry)) {
      clear();
    }
  }

  void clear() {
    covered = List.of();
  }
}
