package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.problem.GroupFacts;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListIncidentsResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Site;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RecentIncidentsTest {
  private final RecentIncidents incidents = new RecentIncidents();

  private static ListIncidentsResponse response(int id, String downtime) {
    return ListIncidentsResponse.newBuilder()
        .setRecorded(true)
        .addIncidents(
            Incident.newBuilder().setGroup("g").setId(id).setMember("a").setDowntimeText(downtime))
        .build();
  }

  @Test
  void anIncidentIsSerializedAgainWhenItChanges() {
    incidents.replace(response(7, "at most 9 s"));
    assertThat(incidents.serialize(Map.of()).get("g 7")).contains("at most 9 s");
    incidents.merge(response(7, "4.0 s"));
    assertThat(incidents.serialize(Map.of()).get("g 7")).contains("4.0 s");
  }

  @Test
  void anIncidentHasTheHostOfAMemberThatIsGone() {
    Member.Builder gone = Member.newBuilder().setId("a").setPresence(Presence.PRESENCE_GONE);
    List<Member> members = List.of(gone.setSite(Site.newBuilder().setHost("app-1")).build());
    incidents.replace(response(7, ""));
    GroupFacts group = new GroupFacts(Group.getDefaultInstance(), members, List.of());
    assertThat(incidents.serialize(Map.of("g", group)).get("g 7")).endsWith("[\"app-1\"]}");
  }

  @Test
  void theOldestIncidentsMakeRoomAndTheListIsThenIncomplete() {
    for (int id = 0; id <= RecentIncidents.MAX_INCIDENTS; id++) {
      assertThat(incidents.extent().complete()).isTrue();
      incidents.merge(response(id, ""));
    }
    assertThat(incidents.extent().complete()).isFalse();
    assertThat(incidents.serialize(Map.of())).containsKey("g 1").doesNotContainKey("g 0");
  }
}
