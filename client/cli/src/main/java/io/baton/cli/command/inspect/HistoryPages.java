package io.baton.cli.command.inspect;

import io.baton.operator.EventHistory;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.handover.GrantEvents;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.ListIncidentsResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the history page by page, until enough events match or no further event can match. A short
 * or empty page is not necessarily the last one.
 */
final class HistoryPages {
  private static final int MAX_PAGE_SIZE = 1_000;

  private final EventHistory history;
  private final ListEventsRequest query;
  private final HistoryFilter filter;
  private final int limit;
  private final List<Event> found = new ArrayList<>();
  private final Map<Long, String> discardedByEpoch = new HashMap<>();
  private long oldestRead = Long.MAX_VALUE;

  private HistoryPages(
      EventHistory history, ListEventsRequest query, HistoryFilter filter, int limit) {
    this.history = history;
    this.query = query;
    this.filter = filter;
    this.limit = limit;
  }

  /**
   * Returns the matching events in the order that the request specifies.
   *
   * @param limit the maximum number of events
   */
  static ListEventsResponse read(
      EventHistory history, ListEventsRequest query, HistoryFilter filter, int limit) {
    HistoryPages pages = new HistoryPages(history, query, filter, limit);
    ListEventsResponse found = pages.read();
    if (!filter.handovers()) {
      return found;
    }
    List<Event> handovers = found.getEventsList().stream().map(pages::withDiscarded).toList();
    return found.toBuilder().clearEvents().addAllEvents(handovers).build();
  }

  /**
   * Returns the incidents and planned handovers of a group, or of all groups if the name is empty.
   * A deleted group has none.
   */
  static ListIncidentsResponse incidents(EventHistory history, boolean local, String group) {
    try {
      return history.incidents(
          ListIncidentsRequest.newBuilder()
              .setLocal(local)
              .setGroup(group)
              .setIncludePlanned(true)
              .setLimit(MAX_PAGE_SIZE)
              .build());
    } catch (CommandFailure failure) {
      if (failure.code() != ExitCode.NOT_FOUND) {
        throw failure;
      }
      return ListIncidentsResponse.getDefaultInstance();
    }
  }

  /** Returns the first event of any group at or after the given revision. */
  static Optional<Event> first(EventHistory history, boolean local, long from) {
    ListEventsRequest request =
        ListEventsRequest.newBuilder().setLocal(local).setFromRevision(from).setLimit(1).build();
    return history.page(request).getEventsList().stream().findFirst();
  }

  /**
   * Returns the given group's retained events from the compacted history, followed by the
   * uncompacted events of all groups.
   */
  static ListEventsResponse readForTimeline(EventHistory history, boolean local, String group) {
    ListEventsRequest all = ListEventsRequest.newBuilder().setLocal(local).build();
    HistoryPages pages = new HistoryPages(history, all, HistoryFilter.ALL, Integer.MAX_VALUE);
    ListEventsResponse first = pages.page(0);
    long compacted = first.getCompactedRevision();
    if (first.getLastingRevision() == 0 || compacted == 0) {
      return pages.readRemaining(first);
    }
    ListEventsResponse uncompacted = from(history, all.toBuilder().setFromRevision(compacted + 1));
    ListEventsResponse older =
        from(
            history,
            all.toBuilder().setGroup(group).setFromRevision(compacted).setNewestFirst(true));
    List<Event> events = new ArrayList<>(older.getEventsList());
    Collections.reverse(events);
    events.addAll(uncompacted.getEventsList());
    return uncompacted.toBuilder().clearEvents().addAllEvents(events).build();
  }

  private static ListEventsResponse from(EventHistory history, ListEventsRequest.Builder all) {
    return read(history, all.build(), HistoryFilter.ALL, Integer.MAX_VALUE);
  }

  /** Adds what a handover's promotion discarded, which only the event of its grant records. */
  private Event withDiscarded(Event started) {
    if (started.getEpoch() < oldestRead) {
      first(history, query.getLocal(), started.getEpoch()).ifPresent(this::noteDiscarded);
    }
    String amount = discardedByEpoch.get(started.getEpoch());
    return amount == null
        ? started
        : started.toBuilder().putDetails(GrantEvents.DISCARDED, amount).build();
  }

  private void noteDiscarded(Event event) {
    if (event.containsDetails(GrantEvents.DISCARDED)) {
      discardedByEpoch.put(event.getEpoch(), event.getDetailsOrThrow(GrantEvents.DISCARDED));
    }
  }

  private ListEventsResponse read() {
    return readRemaining(page(query.getFromRevision()));
  }

  private ListEventsResponse readRemaining(ListEventsResponse first) {
    ListEventsResponse page = first;
    long next = collect(page);
    while (next != 0 && found.size() < limit) {
      page = page(next);
      next = collect(page);
    }
    return page.toBuilder().clearEvents().addAllEvents(found).setNextRevision(next).build();
  }

  private ListEventsResponse page(long from) {
    return history.page(query.toBuilder().setFromRevision(from).setLimit(pageSize()).build());
  }

  private int pageSize() {
    return filter.matchesAll() ? Math.min(MAX_PAGE_SIZE, limit - found.size()) : MAX_PAGE_SIZE;
  }

  /**
   * Collects the page's matching events. Returns the revision at which the next page starts, or 0
   * if there is nothing more to read.
   */
  private long collect(ListEventsResponse page) {
    for (Event event : page.getEventsList()) {
      oldestRead = Math.min(oldestRead, event.getRevision());
      noteDiscarded(event);
    }
    for (Event event : page.getEventsList()) {
      if (found.size() == limit) {
        return event.getRevision();
      }
      if (query.getNewestFirst() && filter.endsSearch(event)) {
        return 0;
      }
      if (filter.matches(event)) {
        found.add(event);
      }
    }
    return page.getNextRevision();
  }
}
