package io.baton.cli.command.inspect;

import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads history page by page: until enough is found that fits, or nothing more can. A page may be
 * short, or empty, and still not be the last.
 */
final class HistoryPages {
  private static final int PAGE = 1_000;

  private final ClusterClient cluster;
  private final ListEventsRequest question;
  private final HistoryFilter filter;
  private final int limit;
  private final List<Event> found = new ArrayList<>();

  private HistoryPages(
      ClusterClient cluster, ListEventsRequest question, HistoryFilter filter, int limit) {
    this.cluster = cluster;
    this.question = question;
    this.filter = filter;
    this.limit = limit;
  }

  /**
   * What fits, in the order that the question asks for.
   *
   * @param limit how many at most
   */
  static ListEventsResponse read(
      ClusterClient cluster, ListEventsRequest question, HistoryFilter filter, int limit) {
    return new HistoryPages(cluster, question, filter, limit).read();
  }

  /** The first event from a revision on, whatever its group. */
  static Optional<Event> first(ClusterClient cluster, boolean local, long from) {
    ListEventsRequest request =
        ListEventsRequest.newBuilder().setLocal(local).setFromRevision(from).setLimit(1).build();
    return page(cluster, request).getEventsList().stream().findFirst();
  }

  /** All that is kept whole, of every group, and before it what lasts of one. */
  static ListEventsResponse around(ClusterClient cluster, boolean local, String group) {
    ListEventsRequest all = ListEventsRequest.newBuilder().setLocal(local).build();
    HistoryPages pages = new HistoryPages(cluster, all, HistoryFilter.ALL, Integer.MAX_VALUE);
    ListEventsResponse first = pages.page(0);
    long compacted = first.getCompactedRevision();
    if (first.getLastingRevision() == 0 || compacted == 0) {
      return pages.readOn(first);
    }
    ListEventsResponse whole = from(cluster, all.toBuilder().setFromRevision(compacted + 1));
    ListEventsResponse older =
        from(
            cluster,
            all.toBuilder().setGroup(group).setFromRevision(compacted).setNewestFirst(true));
    List<Event> events = new ArrayList<>(older.getEventsList());
    Collections.reverse(events);
    events.addAll(whole.getEventsList());
    return whole.toBuilder().clearEvents().addAllEvents(events).build();
  }

  private static ListEventsResponse from(ClusterClient cluster, ListEventsRequest.Builder all) {
    return read(cluster, all.build(), HistoryFilter.ALL, Integer.MAX_VALUE);
  }

  private ListEventsResponse read() {
    return readOn(page(question.getFromRevision()));
  }

  private ListEventsResponse readOn(ListEventsResponse first) {
    ListEventsResponse page = first;
    long next = take(page);
    while (next != 0 && found.size() < limit) {
      page = page(next);
      next = take(page);
    }
    return page.toBuilder().clearEvents().addAllEvents(found).setNextRevision(next).build();
  }

  private ListEventsResponse page(long from) {
    return page(cluster, question.toBuilder().setFromRevision(from).setLimit(pageSize()).build());
  }

  private int pageSize() {
    return filter.wantsAll() ? Math.min(PAGE, limit - found.size()) : PAGE;
  }

  /** Keeps what fits; returns where the next page starts, or 0. */
  private long take(ListEventsResponse page) {
    for (Event event : page.getEventsList()) {
      if (found.size() == limit) {
        return event.getRevision();
      }
      if (question.getNewestFirst() && filter.endsAt(event)) {
        return 0;
      }
      if (filter.wants(event)) {
        found.add(event);
      }
    }
    return page.getNextRevision();
  }

  private static ListEventsResponse page(ClusterClient cluster, ListEventsRequest request) {
    return cluster.read(request.getLocal(), stub -> stub.listEvents(request));
  }
}
