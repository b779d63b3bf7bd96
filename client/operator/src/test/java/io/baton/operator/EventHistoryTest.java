package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.PauseRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class EventHistoryTest {
  private static final GroupSpec DEFAULTS = GroupSpec.getDefaultInstance();

  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final EventHistory history = operator.history();

  @Test
  void recordsTheNameOfTheClientUnlessTheRequestHasOne() {
    operator.groups().create("pay", DEFAULTS);
    operator.groups().create("web", DEFAULTS);
    Actor.Builder actor = Actor.newBuilder().setReason("upgrade");
    operator.failovers().pause(PauseRequest.newBuilder().setGroup("pay").setActor(actor).build());
    operator
        .failovers()
        .resume(PauseRequest.newBuilder().setGroup("pay").setActor(actor.setName("ana")).build());

    assertThat(history.list("pay"))
        .extracting(event -> event.getActor().getName() + ":" + event.getActor().getReason())
        .containsExactly("deployer:", "deployer:upgrade", "ana:upgrade");
  }

  @Test
  void listReadsSeveralPagesUpToTheLimit() {
    Map<String, GroupSpec> specs = new HashMap<>();
    for (int i = 0; i < 1_010; i++) {
      specs.put("g" + i, DEFAULTS);
    }
    operator.apply(specs);

    List<Long> all = revisions(history.list(""));
    ListEventsRequest newest =
        ListEventsRequest.newBuilder()
            .setNewestFirst(true)
            .setFromRevision(all.get(all.size() - 1))
            .setLimit(1_005)
            .build();
    ListEventsResponse limited = history.list(newest);
    ListEventsResponse page = history.page(ListEventsRequest.getDefaultInstance());

    assertThat(all).hasSizeGreaterThan(1_010).isSorted().doesNotHaveDuplicates();
    assertThat(revisions(limited.getEventsList()))
        .hasSize(1_005)
        .startsWith(all.get(all.size() - 1));
    assertThat(limited.getNextRevision()).isEqualTo(all.get(all.size() - 1_006));
    assertThat(revisions(page.getEventsList())).isEqualTo(all.subList(0, 1_000));
    assertThat(page.getNextRevision()).isEqualTo(all.get(1_000));
  }

  @Test
  void aGroupThatNeverExistedHasNoEvents() {
    assertThat(history.list("pay")).isEmpty();
  }

  @Test
  void rejectsAnInvalidGroupName() {
    assertFails(ExitCode.USAGE, "group", () -> history.list("Not a name"));
  }

  private static List<Long> revisions(List<Event> events) {
    return events.stream().map(Event::getRevision).toList();
  }
}
