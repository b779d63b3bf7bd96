package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.files.internal.fitness.Condition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProposedStandingsTest {
  private final ProposedStandings standings = new ProposedStandings();

  @Test
  void aMeasurementInATextIsNotWorthACommand() {
    assertThat(IntStream.range(0, 100).filter(i -> isProposed("disk: " + i, 0))).hasSize(1);
  }

  @Test
  void textsThatKeepChangingDoNotFloodTheLogOrHideARestart() {
    assertThat(IntStream.range(0, 100).filter(i -> isProposed("lag " + i, 0))).hasSize(9);
    assertThat(isProposed("lag 99", 1)).isTrue();
  }

  @Test
  void notesThatKeepChangingDoNotFloodTheLogOrOutlastTheirEnd() {
    assertThat(IntStream.range(0, 100).filter(i -> isNoteProposed("lag " + i))).hasSize(9);
    assertThat(isNoteProposed("")).isTrue();
    assertThat(IntStream.range(0, 100).filter(i -> isNoteProposed(i % 2 == 0 ? "lag" : "")))
        .isEmpty();
  }

  private boolean isNoteProposed(String note) {
    Evidence evidence = new Evidence(List.of(), 0, "", 0);
    return !standings.isRepetition(
        new AgentCommand.SetReadiness(1, "g", 2, MemberReadiness.READY, note, evidence),
        ClusterState.empty());
  }

  private boolean isProposed(String text, int restarts) {
    Condition failing = new Condition(Condition.Source.CHECK, Condition.Kind.FAILING, text);
    Evidence evidence = new Evidence(List.of(failing), restarts, "", 0);
    return !standings.isRepetition(
        new AgentCommand.SetReadiness(1, "g", 2, MemberReadiness.UNHEALTHY, text, evidence),
        ClusterState.empty());
  }
}
