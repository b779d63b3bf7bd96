package io.baton.coordinator.state;

import static io.baton.coordinator.state.model.HistoryEvent.Type.GROUP_CREATED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when a sharded group is evaluated if one round has reports about several of its slots. */
final class ShardReportsTest {
  private final ClusterState state = ClusterState.empty();
  private long rounds;

  @Test
  void consecutiveReportsShareOneEvaluation() {
    holdTwoSlots(FeatureLevel.LATEST);

    assertThat(events(stopped(0), stopped(1)))
        .containsExactly(LEASE_ENDED, LEASE_ENDED, LEASE_GRANTED, LEASE_GRANTED);
  }

  @Test
  void aLogOfLevel3ReplaysWithOneEvaluationPerReport() {
    holdTwoSlots(FeatureLevel.THIRD);

    assertThat(events(stopped(0), stopped(1)))
        .containsExactly(LEASE_ENDED, LEASE_GRANTED, LEASE_ENDED, LEASE_GRANTED);
  }

  @Test
  void anotherCommandFindsTheSlotGrantedAgain() {
    holdTwoSlots(FeatureLevel.LATEST);

    assertThat(events(stopped(0), new GroupCommand.CreateGroup("other", GroupSpec.DEFAULT)))
        .containsExactly(LEASE_ENDED, LEASE_GRANTED, GROUP_CREATED);
  }

  @Test
  void theSlotIsGrantedAgainEvenIfTheLastReportIsRejected() {
    holdTwoSlots(FeatureLevel.LATEST);

    assertThat(events(stopped(0), stopped(0))).containsExactly(LEASE_ENDED, LEASE_GRANTED);
  }

  private void holdTwoSlots(int level) {
    apply(new ClusterCommand.Found("c-1", 60_000, 5_000, List.of()));
    apply(new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)));
    GroupSpec spec = GroupSpec.of(GroupMode.SHARDED, 2);
    apply(new GroupCommand.CreateGroup("g", spec.withSettings(Map.of(GroupSetting.GATHER, 0L))));
    Outcome.Applied opened =
        (Outcome.Applied) apply(TestCommands.openSession("a")).outcomes().get(0);
    apply(JoinBuilder.of(((Outcome.Opened) opened.result()).session(), "g", "a").build());
  }

  private Command stopped(int slot) {
    Lease lease = state.requireGroup("g").slots().get(slot).lease();
    return new AgentCommand.Stopped(lease.session(), "g", slot, lease.epoch(), null);
  }

  private List<HistoryEvent.Type> events(Command... commands) {
    return apply(commands).events().stream().map(HistoryEvent::type).toList();
  }

  private RoundResult apply(Command... commands) {
    return StateMachine.apply(
        state,
        new Round(
            new RoundId(new UUID(0, 1), ++rounds),
            1_000,
            List.of(),
            Stream.of(commands).map(CommandRequest::of).toList(),
            state.cluster().featureLevel()));
  }
}
