package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.LogLevelText;
import io.baton.files.Spelling;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetLogLevelsRequest;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.LogLevelsList;
import io.baton.proto.v1.LogLevelsResponse;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.SetLogLevelsRequest;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks each coordinator itself, so it works without a quorum; one that is down stops no other. */
@Command(
    name = "log-level",
    description = {
      "Show how much the coordinators log, or change it while they run.",
      "A change takes the place of the one before, and ends with its coordinator's process."
    })
public final class LogLevelCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "LEVELS",
      description =
          "off, error, warn, info, debug or trace; of the parts baton, raft and grpc as in"
              + " raft=debug. A level alone is baton's.")
  List<String> levels = List.of();

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Go back to the levels of the start after so long.")
  Duration lasting = Duration.ZERO;

  @Option(names = "--reset", description = "Go back to the levels of the start now.")
  boolean reset;

  @Option(names = "--coordinator", paramLabel = "ID", description = "Only this one.")
  String only = "";

  public LogLevelCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (levels.isEmpty() ? !lasting.isZero() : reset) {
      throw new CommandFailure(
          ExitCode.USAGE, levels.isEmpty() ? "--for: name the LEVELS" : "--reset: takes no LEVELS");
    }
    LogLevelsList.Builder all = LogLevelsList.newBuilder();
    ExitCode outcome = ExitCode.OK;
    for (Coordinator coordinator : chosen(cluster)) {
      try (ClusterClient one = context.connectTo(coordinator.getApiAddress())) {
        all.addCoordinators(one.read(true, this::ask));
      } catch (CommandFailure failure) {
        if (failure.code() == ExitCode.USAGE || failure.code() == ExitCode.PERMISSION) {
          throw failure;
        }
        context.notice(coordinator.getId() + ": " + failure.lines().get(0));
        outcome = failure.code();
      }
    }
    List<LogLevelsResponse> answers = all.getCoordinatorsList();
    context.print(all.build(), answers, display -> LogLevelText.of(answers, display));
    return outcome;
  }

  private List<Coordinator> chosen(ClusterClient cluster) {
    ListCoordinatorsRequest request = ListCoordinatorsRequest.newBuilder().setLocal(true).build();
    List<Coordinator> all =
        cluster.read(true, stub -> stub.listCoordinators(request)).getCoordinatorsList();
    List<String> ids = all.stream().map(Coordinator::getId).toList();
    if (!only.isEmpty() && !ids.contains(only)) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND, "there is no coordinator " + only + Spelling.suggestion(only, ids));
    }
    return all.stream().filter(one -> only.isEmpty() || one.getId().equals(only)).toList();
  }

  private LogLevelsResponse ask(AdminServiceBlockingStub admin) {
    LoggingServiceGrpc.LoggingServiceBlockingStub logging =
        LoggingServiceGrpc.newBlockingStub(admin.getChannel())
            .withDeadline(admin.getCallOptions().getDeadline());
    return levels.isEmpty() && !reset
        ? logging.getLogLevels(GetLogLevelsRequest.getDefaultInstance())
        : logging.setLogLevels(
            SetLogLevelsRequest.newBuilder()
                .setLevels(String.join(",", levels))
                .setForMillis(lasting.toMillis())
                .build());
  }
}
