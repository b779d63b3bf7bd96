package io.baton.coordinator.ui;

import com.google.common.collect.Iterators;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * All that the page shows at one moment, as JSON. Every stream shares it, so none of it changes.
 *
 * @param rows by the names of their groups
 * @param handovers by their revisions
 * @param silentMillis an array in the order of the rows: since the oldest renewal of each group's
 *     leases; -1 where it has none
 * @param historyRead whether no older handovers are to come
 */
record PageState(
    String cluster,
    SortedMap<String, String> rows,
    SortedMap<Long, String> handovers,
    String silentMillis,
    boolean historyRead) {
  /** What a page knows that has just come. */
  static final PageState NONE =
      new PageState("{}", Collections.emptySortedMap(), Collections.emptySortedMap(), "[]", false);

  /** Items of one event: few enough for a browser to take between two pictures. */
  static final int PART = 200;

  /**
   * The server-sent events that bring a page from another frame to this one, each made when it is
   * taken. The last is a tick, at which the page shows what it has.
   */
  Iterator<String> since(PageState known, String visitor) {
    String tick =
        "{\"cluster\":%s,\"visitor\":%s,\"historyRead\":%s,\"oldest\":%s,\"silentMillis\":%s}"
            .formatted(
                cluster,
                visitor,
                historyRead,
                handovers.isEmpty() ? 0 : handovers.firstKey(),
                silentMillis);
    return Iterators.concat(
        parts(
            "removed",
            known.rows.keySet().stream()
                .filter(name -> !rows.containsKey(name))
                .map(PageJson::of)
                .toList()),
        parts("groups", changed(known.rows, rows)),
        parts("handovers", changed(known.handovers, handovers)),
        List.of(event("tick", tick)).iterator());
  }

  private static <K> List<String> changed(Map<K, String> before, Map<K, String> now) {
    return now.entrySet().stream()
        .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static Iterator<String> parts(String name, List<String> items) {
    return Iterators.transform(
        Iterators.partition(items.iterator(), PART),
        part -> event(name, "[" + String.join(",", part) + "]"));
  }

  static String event(String name, String json) {
    return "event: " + name + "\ndata: " + json + "\n\n";
  }
}
