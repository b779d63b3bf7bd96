package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes a group's changes since a revision. The watches of a group are served one after another,
 * and those that keep up are at the same revision, so they all get the same result. Owned by the
 * core thread.
 */
final class GroupChangeCache {
  private final LongFunction<List<HistoryEvent>> historyFrom;
  private @Nullable Changes last;

  /**
   * The updates for the events from one revision through another.
   *
   * @param stateRevision the revision of the state that the values are from
   */
  record Changes(
      String group,
      long from,
      long through,
      long stateRevision,
      List<GroupViewUpdate.Update> updates) {}

  /**
   * Creates an empty cache.
   *
   * @param historyFrom returns a batch of events in order, starting at a revision; an empty batch
   *     means that there are no more events yet
   */
  GroupChangeCache(LongFunction<List<HistoryEvent>> historyFrom) {
    this.historyFrom = historyFrom;
  }

  Changes since(ClusterState state, String group, long from) {
    long revision = state.revision();
    if (last == null
        || last.from() != from
        || last.stateRevision() != revision
        || !last.group().equals(group)) {
      List<HistoryEvent> events = historyFrom.apply(from);
      long through = events.isEmpty() ? revision : events.get(events.size() - 1).revision();
      AffectedParts affected = new AffectedParts(state, group, events);
      last = new Changes(group, from, through, revision, affected.toUpdates(through < revision));
    }
    return last;
  }
}
