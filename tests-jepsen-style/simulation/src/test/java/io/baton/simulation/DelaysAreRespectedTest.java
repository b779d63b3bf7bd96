package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Feeds violations to the invariant of delays, to verify that it can fail. */
final class DelaysAreRespectedTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF);
  private final DelaysAreRespected delays = new DelaysAreRespected();

  @Test
  void grantDuringTheLockDelayIsAViolation() {
    GroupSpec spec = withLockDelay(2_000);
    delays.onEvent(event(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.STOPPED), spec, cluster);
    delays.onEvent(granted("m2", ChangeCause.SWITCHOVER, "m1"), spec, cluster);
    assertThat(delays.violation()).isNull();

    delays.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m2", ChangeCause.SESSION_EXPIRED), spec, cluster);
    delays.onEvent(granted("m3", ChangeCause.SESSION_EXPIRED, "m2"), spec, cluster);

    assertThat(delays.violation())
        .contains("slot 0 was granted 1980 ms before the end of its lock delay");
  }

  @Test
  void delayThatEndsEarlyIsAViolation() {
    cluster.run(FaultSchedule.parse("nothing"));
    SimCoordinator leader =
        cluster.coordinators().stream().filter(c -> c.isReady()).findAny().get();
    cluster.operator().sendWithRetries(new OperatorCommand.Pause("group-1", 60_000));
    cluster.scheduler().runUntil(cluster.scheduler().now() + SimScheduler.SECOND);
    PendingDelay wait =
        leader.state().pendingDelays().stream()
            .filter(each -> each.kind() == PendingDelay.Kind.PAUSE)
            .findAny()
            .orElseThrow();
    HistoryEvent paused =
        event(wait.revision(), 0, HistoryEvent.Type.GROUP_PAUSED, "", null, Map.of());
    Command over =
        new LeaderCommand.WaitOver(wait.group(), wait.kind(), wait.number(), wait.revision());
    delays.onProposal(over, leader.state(), cluster);
    assertThat(delays.violation()).isNull();

    delays.onEvent(paused, GroupSpec.DEFAULT, cluster);
    delays.onProposal(over, leader.state(), cluster);

    assertThat(delays.violation()).contains("after only 0 ms");
  }

  private static GroupSpec withLockDelay(long lockDelay) {
    return GroupSpec.DEFAULT.withFailover(
        new FailoverPolicy(
            FailoverPolicy.Kind.AUTOMATIC,
            0,
            lockDelay,
            0,
            0,
            60_000,
            FailoverPolicy.Failback.STAY,
            FailoverPolicy.CoordinatorLoss.STOP));
  }

  private static HistoryEvent granted(String member, ChangeCause cause, String previous) {
    return granted(7, member, cause, previous);
  }

  private static HistoryEvent granted(
      long epoch, String member, ChangeCause cause, String previous) {
    Map<String, String> details = previous.isEmpty() ? Map.of() : Map.of("previous", previous);
    return event(epoch, epoch, HistoryEvent.Type.LEASE_GRANTED, member, cause, details);
  }

  private static HistoryEvent event(
      HistoryEvent.Type type, String member, @Nullable ChangeCause cause) {
    return event(1, 7, type, member, cause, Map.of());
  }

  private static HistoryEvent event(
      long revision,
      long epoch,
      HistoryEvent.Type type,
      String member,
      @Nullable ChangeCause cause,
      Map<String, String> details) {
    long session = member.hashCode();
    return new HistoryEvent(
        revision,
        0,
        type,
        "group-1",
        member,
        0,
        epoch,
        session,
        cause,
        new Actor("test", ""),
        List.of(),
        0,
        details,
        null,
        HistoryLane.GENERAL);
  }
}
