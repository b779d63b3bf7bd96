package io.baton.coordinator.service.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.codec.LogCodec;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.incident.WorkTimes;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class RequestSizeTest {
  private static final String NAME = "n".repeat(63);
  private static final String HOST = "h".repeat(StateLimits.MAX_SITE_CHARS);
  private static final HandoverSelector SELECTOR = new HandoverSelector.OfHost(HOST);
  private static final String DETAIL = "\u6771".repeat(StateLimits.MAX_DETAIL_CHARS);

  static Stream<Command> commandsWithLongText() {
    CoordinatorInfo coordinator =
        new CoordinatorInfo(NAME, "directory", HOST + ":1", HOST + ":2", HOST + ":3", false);
    return Stream.of(
        new GroupCommand.CreateGroup(NAME, specWithCheck(List.of(DETAIL))),
        new GroupCommand.UpdateGroup(NAME, specWithCheck(Collections.nCopies(500, "")), 1),
        new AgentCommand.Stopped(1, NAME, 0, 1, StopRecord.forcedBecause(DETAIL)),
        new AgentCommand.Releasing(1, NAME, 0, 1, ChangeCause.DRAINED, DETAIL),
        new AgentCommand.ReportReplica(
            1,
            NAME,
            1,
            new ReplicaReport(1, DETAIL, 1, 1, 1, 1, 1, Map.of(NAME, 1L), true, null),
            MemberReadiness.READY,
            DETAIL),
        new AgentCommand.ProposeInSync(1, NAME, new InSyncSet(1, 1, Map.of(NAME, DETAIL), 1)),
        new OperatorCommand.DrainHost(HOST, true, 0, 0),
        new OperatorCommand.ForceHandover(SELECTOR),
        new OperatorCommand.AbortHandover(SELECTOR),
        new ClusterCommand.Found("id", 60_000, 5_000, List.of(coordinator)),
        TestCommands.restore("id", 1, List.of(coordinator)),
        new ClusterCommand.RegisterCoordinator(coordinator));
  }

  @Test
  void everyCommandWithMoreThanNumbersAndNamesStatesItsLength() throws Exception {
    Set<String> names =
        Set.of("group", "member", "from", "to", "name", "agent", "id", "coordinator", "version");
    for (Class<?> command : recordsOf(Command.class).toList()) {
      if (command.getMethod("textLength").isDefault()) {
        assertThat(command.getRecordComponents())
            .as("the components of %s", command.getSimpleName())
            .allMatch(each ->
                each.getType().isPrimitive()
                    || each.getType().isEnum()
                    || each.getType() == WorkTimes.class // It has only numbers.
                    || (each.getType() == String.class && names.contains(each.getName())));
      }
    }
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(RequestSizeTest::recordsOf);
  }

  private static GroupSpec specWithCheck(List<String> command) {
    return TestSpecs.withChecks(
        GroupSpec.DEFAULT,
        List.of(new GroupCheck(NAME, GroupCheck.Kind.COMMAND, command, 0, 2_000, 1_000, 1, 3)));
  }

  @ParameterizedTest(name = "command {index}")
  @MethodSource("commandsWithLongText")
  void theEstimateIsAtLeastTheEncodedSize(Command command) {
    CommandRequest request = CommandRequest.of(command);
    Round round =
        new Round(
            new RoundId(new UUID(1, 1), 1), 1, List.of(), List.of(request), command.neededLevel());

    assertThat(RequestSize.of(request)).isGreaterThanOrEqualTo(LogCodec.encode(round).length);
  }
}
