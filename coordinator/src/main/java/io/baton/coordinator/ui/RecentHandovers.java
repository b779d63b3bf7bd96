package io.baton.coordinator.ui;

import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsResponse;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the most recent handovers. New ones are added as they happen, and older ones are loaded from the history, a few pages per update. Not thread-safe.
 */
final class RecentHandovers {
  static final int KEPT = 2_000;

  /**
   * The maximum number of history pages to load, at a thousand events each.
   */
  private static final int MOST_PAGES = 100;

  private static final int PAGES_A_FRAME = 8;

  private final SortedMap<Long, String> byRevision = new TreeMap<>();
  private long nextOlder;
  private int pages;

  /**
   * Creates an empty list that loads older handovers backwards from the given revision.
   */
  RecentHandovers(long revision) {
    nextOlder = revision;
  }

  void add(Event event) {
    if (event.hasHandover()) {
      byRevision.put(event.getRevision(), PageJson.handover(event));
      if (byRevision.size() > KEPT) {
        byRevision.remove(byRevision.firstKey());
      }
    }
  }

  void readOlder(LocalStateReader lists) {
    for (int read = 0; read < PAGES_A_FRAME && !isRead(); read++) {
      ListEventsResponse page = lists.events(nextOlder, true);
      page.getEventsList().forEach(this::add);
      nextOlder = page.getNextRevision();
      pages++;
    }
  }

  boolean isRead() {
    return nextOlder == 0 || pages == MOST_PAGES || byRevision.size() == KEPT;
  }

  SortedMap<Long, String> copy() {
    return new TreeMap<>(byRevision);
  }
}
