package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultResultTest {
  private static final Configuration SYNC = new Configuration(true, 2);
  private static final Configuration ASYNC = new Configuration(false, 2);
  private static final Fault FREEZE = new Fault("freeze", "Freeze", false, FaultProcedures::freeze);
  private static final FaultResult FAILED =
      new FaultResult(
          "baton", ASYNC, FREEZE, Duration.ZERO, Optional.empty(), Observation.ofProblem("stuck"));

  private static List<String> violations(
      String system, Configuration configuration, Fault fault, int lost, int overlapping) {
    var audit = Optional.of(new DatabaseCluster.Audit(lost, overlapping));
    return new FaultResult(system, configuration, fault, Duration.ZERO, audit, Observation.NONE)
        .violations();
  }

  private static FaultResult paused(String system, int seconds, int lost, Observation observation) {
    var audit = Optional.of(new DatabaseCluster.Audit(lost, 0));
    return new FaultResult(system, ASYNC, FREEZE, Duration.ofSeconds(seconds), audit, observation);
  }

  @Test
  void asynchronousBatonMayLoseCommitsExceptInSwitchovers() {
    assertThat(Fault.COMMON)
        .filteredOn(fault -> !violations("baton", ASYNC, fault, 1, 1).isEmpty())
        .extracting(Fault::id)
        .containsExactly("switchover", "stalled-switchover");
  }

  @Test
  void synchronousBatonMayNeitherLoseCommitsNorHaveASecondPrimary() {
    assertThat(violations("baton", SYNC, FREEZE, 0, 0)).isEmpty();
    assertThat(violations("baton", SYNC, FREEZE, 1, 0)).hasSize(1);
    assertThat(violations("baton", SYNC, FREEZE, 0, 1)).hasSize(1);
    assertThat(violations("patroni", SYNC, FREEZE, 1, 1)).isEmpty();
  }

  @Test
  void batonMustConverge() {
    assertThat(FAILED.violations()).containsExactly("async-2 freeze: stuck");
  }

  @Test
  void theTableKeepsRefusalsAndFailuresOutOfThePausesAndListsSlowerRows() {
    List<FaultResult> results =
        List.of(
            paused("baton", 9, 0, Observation.NONE),
            paused("baton", 2, 7, Observation.NONE),
            paused("baton", 4, 0, Observation.NONE),
            paused("baton", 30, 0, Observation.REFUSED),
            FAILED,
            paused("patroni", 3, 0, Observation.NONE));

    assertThat(
            new ComparisonTable(List.of("baton", "patroni"), List.of(FREEZE), results).markdown())
        .contains(
            "| Freeze | 4.0 s (2.0–9.0) / 0 (0–7); refused in 1 of 5; **did not converge in 1 of 5** | 3.0 s / 0 |")
        .endsWith("- Asynchronous, 2 nodes: Freeze: 4.0 s (2.0–9.0) against 3.0 s\n");
  }
}
