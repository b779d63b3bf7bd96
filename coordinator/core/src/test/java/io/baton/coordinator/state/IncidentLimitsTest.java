package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentCause;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncidentLimitsTest {
  private final Scenario scenario = new Scenario();

  private void apply(String... lines) {
    for (String line : lines) {
      scenario.apply(new ScenarioWords(line));
    }
  }

  private List<Incident> incidents(IncidentCause cause) {
    return scenario.state().incidents().of("web").stream()
        .filter(each -> each.origin().cause() == cause)
        .toList();
  }

  @Test
  void aGroupKeepsItsLatestFailuresHoweverManyHandoversFollow() {
    apply("create web set.GATHER=0", "open A", "join A web a READY releases=1", "started A web");
    for (int hang = 1; hang <= 60; hang++) {
      apply("conditions A web WORK/HUNG text=" + hang, "conditions A web NONE");
    }
    apply("open B", "join B web b READY releases=1");
    for (int round = 0; round < 30; round++) {
      apply("switchover web to=b", "stopped A web", "started B web");
      apply("switchover web to=a", "stopped B web", "started A web");
    }

    assertThat(incidents(IncidentCause.HANDOVER)).hasSize(20);
    assertThat(incidents(IncidentCause.WORK_HUNG)).hasSize(50);
    assertThat(incidents(IncidentCause.WORK_HUNG).getLast().origin().detail()).isEqualTo("11");
  }
}
