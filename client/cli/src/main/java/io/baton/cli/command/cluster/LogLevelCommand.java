package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.LogLevelText;
import io.baton.files.Spelling;
import io.baton.operator.ClusterAdmin;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.SetLogLevelsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Shows or changes log levels. Each coordinator is contacted directly, so the command works without
 * a quorum, and continues if a coordinator is down.
 */
@Command(
    name = "log-level",
    description = {
      "Show or change the coordinators' log levels at runtime.",
      "A change replaces the previous change, and is lost when the coordinator restarts."
    })
public final class LogLevelCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "LEVELS",
      description =
          "Levels to set: off, error, warn, info, debug or trace. Prefix a level with a component"
              + " (baton, raft or grpc), as in raft=debug. Without a prefix it applies to baton.")
  List<String> levels = List.of();

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Restore the startup log levels after this duration.")
  Duration duration = Duration.ZERO;

  @Option(names = "--reset", description = "Restore the startup log levels now.")
  boolean reset;

  @Option(
      names = "--coordinator",
      paramLabel = "ID",
      description = "Show or change only this coordinator. Default: all coordinators.")
  String coordinatorId = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (levels.isEmpty() ? !duration.isZero() : reset) {
      throw CommandFailure.usage(
          levels.isEmpty() ? "--for requires LEVELS" : "--reset cannot be combined with LEVELS");
    }
    List<LogLevelsResponse> responses = new ArrayList<>();
    ExitCode outcome = ExitCode.OK;
    ClusterAdmin admin = context.operator(cluster).cluster();
    for (Coordinator coordinator : selectedCoordinators(admin)) {
      try {
        responses.add(getOrSetLevels(admin, coordinator.getApiAddress()));
      } catch (CommandFailure failure) {
        if (failure.code() == ExitCode.USAGE || failure.code() == ExitCode.PERMISSION) {
          throw failure;
        }
        context.notice(coordinator.getId() + ": " + failure.lines().get(0));
        outcome = failure.code();
      }
    }
    context.printList(responses, display -> LogLevelText.of(responses, display));
    return outcome;
  }

  private List<Coordinator> selectedCoordinators(ClusterAdmin admin) {
    ListCoordinatorsRequest request = ListCoordinatorsRequest.newBuilder().setLocal(true).build();
    List<Coordinator> all = admin.coordinators(request).getCoordinatorsList();
    List<String> ids = all.stream().map(Coordinator::getId).toList();
    if (!coordinatorId.isEmpty() && !ids.contains(coordinatorId)) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          "there is no coordinator " + coordinatorId + Spelling.suggestion(coordinatorId, ids));
    }
    return all.stream()
        .filter(one -> coordinatorId.isEmpty() || one.getId().equals(coordinatorId))
        .toList();
  }

  private LogLevelsResponse getOrSetLevels(ClusterAdmin admin, String address) {
    return levels.isEmpty() && !reset
        ? admin.logLevels(address)
        : admin.setLogLevels(
            address,
            SetLogLevelsRequest.newBuilder()
                .setLevels(String.join(",", levels))
                .setForMillis(duration.toMillis())
                .build());
  }
}
