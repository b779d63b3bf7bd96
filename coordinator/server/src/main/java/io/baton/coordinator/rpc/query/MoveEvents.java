package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Indexes the recent history by group. Clients poll a move for as long as it is stuck, and each
 * poll reads only the events that are new since the last one. Owned by the core thread.
 */
final class MoveEvents {
  private final Map<String, ArrayDeque<HistoryEvent>> byGroup = new HashMap<>();

  /** The index has the events from this revision on, up to but excluding {@link #end}. */
  private long begin;

  private long end;

  /** Returns each group's events from a revision on, or none if the revision is 0. */
  Function<String, List<HistoryEvent>> from(StateView view, long from) {
    if (from == 0 || from > view.state().revision()) {
      return _ -> List.of();
    }
    long compacted = view.state().cluster().compactedRevision();
    catchUp(view, Math.max(from, compacted + 1), compacted);
    return group -> {
      List<HistoryEvent> retained =
          from > compacted
              ? List.of()
              : view.store().retainedFrom(group, from, FieldValidation.MAX_PAGE);
      return Stream.concat(
              retained.stream().filter(event -> event.revision() <= compacted),
              byGroup.getOrDefault(group, new ArrayDeque<>()).stream())
          .filter(event -> event.revision() >= from)
          .toList();
    };
  }

  private void catchUp(StateView view, long first, long compacted) {
    if (first < begin || first > end) {
      byGroup.clear();
      begin = first;
      end = first;
    }
    for (HistoryEvent event : view.store().eventsFrom(end, StateLimits.EVENTS_KEPT)) {
      byGroup.computeIfAbsent(event.group(), _ -> new ArrayDeque<>()).add(event);
      end = event.revision() + 1;
    }
    for (ArrayDeque<HistoryEvent> events : byGroup.values()) {
      while (!events.isEmpty() && events.getFirst().revision() <= compacted) {
        events.removeFirst();
      }
    }
    byGroup.values().removeIf(ArrayDeque::isEmpty);
  }
}
