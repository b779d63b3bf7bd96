package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PageStateTest {
  private static PageState state(Map<String, String> rows, Map<String, String> incidents) {
    return new PageState("{}", new TreeMap<>(rows), incidents, "{}", "", "", "[]");
  }

  private static List<String> eventsBetween(PageState previous, PageState current) {
    List<String> events = new ArrayList<>();
    current.eventsSince(previous, "{}").forEachRemaining(events::add);
    assertThat(events.remove(events.size() - 1)).startsWith("event: tick\n");
    return events;
  }

  @Test
  void sendsOnlyChanges() {
    PageState previous =
        state(Map.of("a", "1", "b", "2", "c", "3"), Map.of("a 6", "60", "a 7", "70"));
    PageState current = state(Map.of("a", "1", "b", "4", "d", "5"), Map.of("a 7", "71"));

    assertThat(eventsBetween(current, current)).isEmpty();
    assertThat(eventsBetween(previous, current))
        .containsExactly(
            "event: removed\ndata: [\"c\"]\n\n",
            "event: groups\ndata: [4,5]\n\n",
            "event: forgotten\ndata: [\"a 6\"]\n\n",
            "event: incidents\ndata: [71]\n\n");
  }

  @Test
  void sendsManyGroupsInBatches() {
    Map<String, String> rows = new TreeMap<>();
    for (int i = 0; i <= 2 * PageState.BATCH_SIZE; i++) {
      rows.put("g" + i, "0");
    }

    assertThat(eventsBetween(PageState.NONE, state(rows, Map.of())))
        .extracting(event -> event.split(",", -1).length)
        .containsExactly(PageState.BATCH_SIZE, PageState.BATCH_SIZE, 1);
  }
}
