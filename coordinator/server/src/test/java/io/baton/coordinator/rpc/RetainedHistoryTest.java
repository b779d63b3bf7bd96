package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.EventQueries;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests reading a group's retained history after unrelated events have pushed its events out of the
 * recent history.
 */
@Tag(Tier.SLOW)
class RetainedHistoryTest {
  private final FakeApi api = new FakeApi().bootstrapped();

  @BeforeEach
  void fillTheRecentHistory() {
    api.apply(CommandRequest.of(new GroupCommand.CreateGroup("orders", GroupSpec.DEFAULT)));
    api.apply(CommandRequest.of(new OperatorCommand.Pause("orders", 0)));
    for (int i = 0; i < StateLimits.EVENTS_KEPT; i++) {
      api.apply(CommandRequest.of(TestCommands.openSession("another")));
    }
    api.apply(CommandRequest.of(new OperatorCommand.Resume("orders")));
  }

  @Test
  void listsRetainedEventsOldestFirst() {
    List<Event> listed = read(ListEventsRequest.newBuilder().setGroup("orders"));

    assertThat(listed)
        .extracting(Event::getType)
        .containsExactly("GROUP_CREATED", "GROUP_PAUSED", "GROUP_RESUMED");
  }

  @Test
  void listsRetainedEventsNewestFirst() {
    List<Event> listed =
        read(ListEventsRequest.newBuilder().setGroup("orders").setNewestFirst(true));

    assertThat(listed)
        .extracting(Event::getType)
        .containsExactly("GROUP_RESUMED", "GROUP_PAUSED", "GROUP_CREATED");
  }

  @Test
  void listsNothingBeforeTheOldestRetainedEvent() {
    long oldest = page(ListEventsRequest.newBuilder().setGroup("orders")).getLastingRevision();
    ListEventsResponse page =
        page(
            ListEventsRequest.newBuilder()
                .setGroup("orders")
                .setNewestFirst(true)
                .setFromRevision(oldest - 1));

    assertThat(page.getEventsList()).isEmpty();
    assertThat(page.getNextRevision()).isZero();
  }

  @Test
  void listsEveryEventOnceInBothDirections() {
    List<Event> forwards = read(ListEventsRequest.newBuilder());
    List<Event> backwards =
        new ArrayList<>(read(ListEventsRequest.newBuilder().setNewestFirst(true)));
    Collections.reverse(backwards);

    assertThat(forwards).isEqualTo(backwards).doesNotHaveDuplicates();
    assertThat(forwards).hasSize(StateLimits.EVENTS_KEPT + 3);
  }

  @Test
  void reportsTheOldestRetainedRevision() {
    ListEventsResponse page = page(ListEventsRequest.newBuilder().setGroup("orders"));

    assertThat(page.getLastingRevision()).isEqualTo(page.getEvents(0).getRevision());
    assertThat(page.getCompactedRevision()).isGreaterThanOrEqualTo(page.getLastingRevision());
  }

  private List<Event> read(ListEventsRequest.Builder request) {
    List<Event> events = new ArrayList<>();
    long next = request.getFromRevision();
    do {
      ListEventsResponse page = page(request.setFromRevision(next));
      events.addAll(page.getEventsList());
      next = page.getNextRevision();
    } while (next != 0);
    return events;
  }

  private ListEventsResponse page(ListEventsRequest.Builder request) {
    return LocalRead.of(
        api,
        EventQueries.list(request.build(), GroupScope.ALL),
        ListEventsResponse.getDefaultInstance());
  }
}
