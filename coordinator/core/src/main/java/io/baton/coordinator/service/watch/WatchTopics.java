package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.watch.WatchRegistry.Cursor;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the open watches by group, so that an event costs nothing for the watches of other
 * groups. A watch that has seen the last event of its group skips ahead without reading the
 * history.
 */
final class WatchTopics {
  private static final String ALL_GROUPS = "";

  private final Map<String, Topic> byGroup = new LinkedHashMap<>();
  private final Set<Topic> changed = new LinkedHashSet<>();
  private int size;

  /** The events after this revision, up to {@link #newestRevision}, were all seen here. */
  private long gapRevision;

  private long newestRevision;

  /** The watches of one group. */
  private final class Topic {
    final Set<Cursor> watches = new LinkedHashSet<>();

    /** No later event concerns these watches. */
    long lastRevision;

    Topic(long revision) {
      lastRevision = revision;
    }

    void skipToNewest() {
      long last = Math.max(lastRevision, gapRevision);
      watches.forEach(watch -> watch.skip(last, newestRevision));
    }
  }

  /**
   * Adds a watch.
   *
   * @param revision the state's current revision
   */
  void add(Cursor watch, long revision) {
    byGroup.computeIfAbsent(watch.group, first -> new Topic(revision)).watches.add(watch);
    size++;
  }

  /** Removes a watch, unless it has been removed before. */
  void remove(Cursor watch) {
    Topic topic = byGroup.get(watch.group);
    if (topic != null && topic.watches.remove(watch)) {
      size--;
      if (topic.watches.isEmpty()) {
        byGroup.remove(watch.group);
      }
    }
  }

  int size() {
    return size;
  }

  /** Records the next event of the history. */
  void onEvent(HistoryEvent event) {
    if (event.revision() != newestRevision + 1) {
      gapRevision = event.revision() - 1;
    }
    if (event.group().isEmpty() && event.type().viewPart() != HistoryEvent.ViewPart.NOTHING) {
      byGroup.values().forEach(topic -> concern(topic, event));
    } else {
      concern(byGroup.get(ALL_GROUPS), event);
      concern(byGroup.get(event.group()), event);
    }
    newestRevision = event.revision();
  }

  private void concern(@Nullable Topic topic, HistoryEvent event) {
    if (topic != null) {
      if (changed.add(topic)) {
        topic.skipToNewest();
      }
      topic.lastRevision = event.revision();
    }
  }

  boolean hasChanged() {
    return !changed.isEmpty();
  }

  /** Returns the watches that an event has concerned since they were last returned. */
  List<Cursor> takeChanged() {
    return take(List.copyOf(changed));
  }

  /** Returns all watches. */
  List<Cursor> takeAll() {
    return take(byGroup.values());
  }

  private List<Cursor> take(Collection<Topic> topics) {
    List<Cursor> watches = new ArrayList<>();
    for (Topic topic : topics) {
      changed.remove(topic);
      topic.skipToNewest();
      watches.addAll(topic.watches);
    }
    return watches;
  }
}
