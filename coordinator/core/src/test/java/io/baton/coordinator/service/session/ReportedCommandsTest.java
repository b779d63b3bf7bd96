package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that an agent's report produces a command only if the command would change the state. */
final class ReportedCommandsTest {
  private static final String GROUP = "orders";

  private final ClusterState state = ClusterState.empty();
  private long rounds;

  /**
   * The lease was forced free without a stop report from its holder, and another member now holds
   * the slot.
   */
  @Test
  void onlyThePreviousHoldersLateStopReportProducesACommand() {
    apply(new GroupCommand.CreateGroup(GROUP, holdIfPeersAgree()));
    long first = join("m1");
    long second = join("m2");
    Lease lost = lease();
    apply(new AgentCommand.Started(first, GROUP, 0, lost.epoch(), false));
    long offered = Objects.requireNonNull(state.agreement(GROUP)).offered().revision();
    apply(new AgentCommand.AcknowledgePeers(first, GROUP, lost.epoch(), offered));
    apply(new AgentCommand.Lapsed(first, GROUP, 0, lost.epoch(), ChangeCause.LAPSED, ""));
    Lease.Revocation revocation = Objects.requireNonNull(lease().revocation());
    apply(
        new LeaderCommand.ForceFree(GROUP, 0, lost.epoch(), revocation.revision(), specRevision()));
    Lease next = lease();
    assertThat(next.session()).isEqualTo(second);

    assertThat(stopped(second, next.epoch())).isEmpty();
    assertThat(stopped(first, lost.epoch() - 1)).isEmpty();
    assertThat(stopped(first, lost.epoch()))
        .containsExactly(new AgentCommand.Stopped(first, GROUP, 0, lost.epoch(), null));
  }

  private List<Command> stopped(long session, long stoppedEpoch) {
    FromAgent.Report report =
        new FromAgent.Report(
            GROUP,
            1,
            MemberReadiness.READY,
            "",
            List.of(),
            List.of(),
            List.of(),
            0,
            stoppedEpoch,
            false,
            FromAgent.Releases.NONE,
            null,
            null,
            Set.of(),
            null,
            0,
            null,
            null);
    return ReportedCommands.of(state, session, report).stream()
        .filter(AgentCommand.Stopped.class::isInstance)
        .toList();
  }

  private long join(String member) {
    long session = ((Outcome.Opened) apply(TestCommands.openSession(member)).result()).session();
    apply(
        JoinBuilder.of(session, GROUP, member)
            .on(new MemberLocation("", "", 1, member + ":7100"))
            .build());
    return session;
  }

  private Lease lease() {
    return Objects.requireNonNull(Objects.requireNonNull(state.group(GROUP)).lease(0));
  }

  private long specRevision() {
    return Objects.requireNonNull(state.group(GROUP)).info().specRevision();
  }

  private Outcome.Applied apply(Command command) {
    RoundId id = new RoundId(new UUID(0, 1), ++rounds);
    Round round =
        TestCommands.round(id, 1_000 * rounds, List.of(), List.of(CommandRequest.of(command)));
    return (Outcome.Applied) StateMachine.apply(state, round).outcomes().get(0);
  }

  private static GroupSpec holdIfPeersAgree() {
    return GroupSpec.DEFAULT.withFailover(
        new FailoverPolicy(
            FailoverPolicy.Kind.AUTOMATIC,
            0,
            0,
            0,
            0,
            60_000,
            FailoverPolicy.Failback.STAY,
            FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE));
  }
}
