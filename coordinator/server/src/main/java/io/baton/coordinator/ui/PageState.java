package io.baton.coordinator.ui;

import com.google.common.collect.Iterators;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Everything that the status page shows at one point in time, as JSON. All streams with the same
 * scope share one instance, so it must not be modified.
 *
 * @param rows the group rows by group name
 * @param incidents the {@link RecentIncidents} by their keys
 * @param history the extent of the incidents
 * @param drains the {@link PageDrains}
 * @param locks the {@link PageLocks}
 * @param silentMillis a JSON array, in row order, of the time since each group's least recently
 *     renewed lease was renewed, or -1 if the group has no lease
 */
record PageState(
    String cluster,
    SortedMap<String, String> rows,
    Map<String, String> incidents,
    String history,
    String drains,
    String locks,
    String silentMillis) {

  /** The initial state of a page that has just connected. */
  static final PageState NONE =
      new PageState("{}", Collections.emptySortedMap(), Map.of(), "{}", "", "", "[]");

  /**
   * The maximum number of items per event, small enough for a browser to process between two
   * animation frames.
   */
  static final int BATCH_SIZE = 200;

  /**
   * Returns the server-sent events that update a page from the {@code known} state to this one. The
   * batches are serialized lazily. The last event is a tick, which makes the page render.
   */
  Iterator<String> eventsSince(PageState known, String visitor) {
    String tick =
        "{\"cluster\":%s,\"visitor\":%s,\"history\":%s,\"silentMillis\":%s}"
            .formatted(cluster, visitor, history, silentMillis);
    return Iterators.concat(
        List.of(
                batches("removed", removed(known.rows, rows)),
                batches("groups", changed(known.rows, rows)),
                batches("forgotten", removed(known.incidents, incidents)),
                batches("incidents", changed(known.incidents, incidents)),
                ifChanged("drains", known.drains, drains),
                ifChanged("locks", known.locks, locks),
                List.of(event("tick", tick)).iterator())
            .iterator());
  }

  private static Iterator<String> ifChanged(String name, String before, String after) {
    return (after.equals(before) ? List.<String>of() : List.of(event(name, after))).iterator();
  }

  private static List<String> removed(Map<String, String> before, Map<String, String> after) {
    return before.keySet().stream()
        .filter(key -> !after.containsKey(key))
        .map(PageJson::of)
        .toList();
  }

  private static List<String> changed(Map<String, String> before, Map<String, String> after) {
    return after.entrySet().stream()
        .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static Iterator<String> batches(String name, List<String> items) {
    return Iterators.transform(
        Iterators.partition(items.iterator(), BATCH_SIZE),
        batch -> event(name, "[" + String.join(",", batch) + "]"));
  }

  static String event(String name, String json) {
    return "event: " + name + "\ndata: " + json + "\n\n";
  }
}
