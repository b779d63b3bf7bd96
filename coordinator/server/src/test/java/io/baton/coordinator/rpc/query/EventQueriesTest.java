package io.baton.coordinator.rpc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.proto.v1.ListEventsResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EventQueriesTest {
  private static final int MAX_CLIENT_MESSAGE_BYTES = 4 << 20;

  private static List<HistoryEvent> events(int count, String detail) {
    return LongStream.rangeClosed(1, count)
        .mapToObj(revision ->
            new HistoryEvent(
                revision,
                0,
                HistoryEvent.Type.READINESS_CHANGED,
                "orders",
                "",
                0,
                0,
                0,
                null,
                Actor.SYSTEM,
                List.of(),
                0,
                Map.of("detail", detail),
                null,
                HistoryLane.GENERAL))
        .toList();
  }

  @Test
  void shortensAPageOfLargeEventsAndReturnsItsLastRevision() {
    ListEventsResponse.Builder page = ListEventsResponse.newBuilder();

    long last =
        EventQueries.fillPage(events(1_000, "x".repeat(64_000)), GroupScope.ALL, "", 1_000, page);

    assertThat(page.getEventsCount()).isBetween(2, 999);
    assertThat(page.getEvents(page.getEventsCount() - 1).getRevision()).isEqualTo(last);
    assertThat(page.build().getSerializedSize()).isLessThan(MAX_CLIENT_MESSAGE_BYTES);
  }

  @Test
  void fillsAPageOfSmallEventsUpToTheLimit() {
    ListEventsResponse.Builder page = ListEventsResponse.newBuilder();

    assertThat(EventQueries.fillPage(events(1_000, "x"), GroupScope.ALL, "", 500, page))
        .isEqualTo(500);
    assertThat(page.getEventsCount()).isEqualTo(500);
  }
}
