package io.baton.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.simulation.Scenario;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.SimulationTrace;
import io.baton.simulation.tracking.OperatorCommands;
import io.baton.simulation.tracking.Roster;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Feeds the invariant histories that would excuse a grant which the manual forbids. */
final class CausesAreTrueTest {
  private static final String GROUP = "group-1";
  private static final String ACTOR = "operator-1";

  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF);
  private final OperatorCommands commands = new OperatorCommands();
  private final CausesAreTrue invariant =
      new CausesAreTrue(cluster, commands, new Roster(cluster, commands));

  @Test
  void aSwitchoverThatAnOperatorSentIsAccepted() {
    commands.onSent(ACTOR, new OperatorCommand.Switchover(GROUP, 0, "", "", 0));
    grantAndStart();
    apply(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.SWITCHOVER, Map.of("target", "m2"));
    apply(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.STOPPED, Map.of());
    apply(HistoryEvent.Type.LEASE_GRANTED, "m2", ChangeCause.SWITCHOVER, Map.of("previous", "m1"));

    assertThat(violation()).isNull();
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "SWITCHOVER",
        "REVOKED",
        "FAILOVER",
        "DRAINED",
        "UNHEALTHY",
        "FAILBACK",
        "REBALANCED",
        "SPEC_CHANGED",
        "HANDOVER_ABORTED",
        "GROUP_DELETED"
      })
  void aMoveWithoutItsCommandOrConditionIsAViolation(ChangeCause cause) {
    grantAndStart();
    apply(HistoryEvent.Type.LEASE_REVOKED, "m1", cause, Map.of());

    assertThat(violation()).contains("nothing accounts for LEASE_REVOKED (" + cause + ")");
  }

  @ParameterizedTest
  @EnumSource(names = {"SWITCHOVER", "HANDOVER_ABORTED", "FREE_SLOT"})
  void aFailoverThatIsRecordedAsSomethingElseIsAViolation(ChangeCause cause) {
    grantAndStart();
    apply(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.SESSION_EXPIRED, Map.of());
    apply(HistoryEvent.Type.LEASE_GRANTED, "m1", cause, Map.of("previous", "m1"));

    assertThat(violation()).contains("nothing accounts for LEASE_GRANTED (" + cause + ")");
  }

  @Test
  void aLossThatTheOperatorDidNotAcceptIsAViolation() {
    commands.onSent(ACTOR, new OperatorCommand.Failover(GROUP, 0, "m2", false, false));
    apply(HistoryEvent.Type.FAILOVER_APPROVED, "", ChangeCause.FAILOVER, Map.of("target", "m2"));
    assertThat(violation()).isNull();

    apply(HistoryEvent.Type.DATA_LOSS_ACCEPTED, "m2", ChangeCause.FAILOVER, Map.of());
    assertThat(violation()).contains("nothing accounts for DATA_LOSS_ACCEPTED");
  }

  @Test
  void aPauseThatEndsByItselfTooEarlyIsAViolation() {
    commands.onSent(ACTOR, new OperatorCommand.Pause(GROUP, 1_000));
    apply(HistoryEvent.Type.GROUP_PAUSED, "", ChangeCause.REQUESTED, Map.of());
    apply(HistoryEvent.Type.GROUP_RESUMED, "", ChangeCause.DEADLINE_PASSED, Map.of());

    assertThat(violation()).contains("nothing accounts for GROUP_RESUMED");
  }

  @Test
  void flappingWithoutAFlapBudgetIsAViolation() {
    apply(HistoryEvent.Type.GROUP_FLAPPING, "", ChangeCause.FLAPPING, Map.of());

    assertThat(violation()).contains("nothing accounts for GROUP_FLAPPING");
  }

  private void grantAndStart() {
    apply(HistoryEvent.Type.LEASE_GRANTED, "m1", ChangeCause.FREE_SLOT, Map.of());
    apply(HistoryEvent.Type.LEASE_STARTED, "m1", null, Map.of());
  }

  private void apply(
      HistoryEvent.Type type,
      String member,
      @Nullable ChangeCause cause,
      Map<String, String> details) {
    HistoryEvent event =
        new HistoryEvent(
            1,
            0,
            type,
            GROUP,
            member,
            0,
            7,
            1,
            cause,
            new Actor(ACTOR, ""),
            List.of(),
            0,
            details,
            null,
            HistoryLane.GENERAL);
    invariant.onEvent(event, cluster.releases().held(event.epoch()));
    cluster.releases().onEvent(event, cluster.coordinators().get(0).state());
  }

  private @Nullable String violation() {
    invariant.checkAtEnd();
    return invariant.violation();
  }
}
