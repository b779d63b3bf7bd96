package io.baton.jepsen.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WriteLedgerTest {
  private static final Map<String, List<Long>> ACKNOWLEDGED = Map.of("a", List.of(3L, 5L));

  private static Event event(String group, long revision) {
    return Event.newBuilder().setGroup(group).setRevision(revision).build();
  }

  private static Map<String, Group> present(long revision) {
    return Map.of("a", Group.newBuilder().setName("a").setSpecRevision(revision).build());
  }

  @Test
  void aChangeInBothHistoryAndStateIsNotLost() {
    List<Event> history = List.of(event("a", 3), event("b", 4), event("a", 5));

    assertThat(WriteLedger.lostChanges(ACKNOWLEDGED, history, present(5))).isEmpty();
  }

  @Test
  void aChangeMissingFromTheHistoryIsLost() {
    List<Event> history = List.of(event("b", 3), event("a", 5));

    assertThat(WriteLedger.lostChanges(ACKNOWLEDGED, history, present(5)))
        .containsExactly("the change of a at revision 3 is missing from the history");
  }

  @Test
  void aChangeMissingFromTheStateIsLost() {
    List<Event> history = List.of(event("a", 3), event("a", 5));

    assertThat(WriteLedger.lostChanges(ACKNOWLEDGED, history, present(3)))
        .containsExactly("a was last changed at revision 5, but its spec is at revision 3");
    assertThat(WriteLedger.lostChanges(ACKNOWLEDGED, history, Map.of())).hasSize(1);
  }
}
