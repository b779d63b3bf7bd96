package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import io.baton.proto.v1.RejoinCoordinatorResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a coordinator that lost its disk rejoin under its old id. */
@Command(
    name = "rejoin",
    footer = {
      "",
      "The coordinator must be running at its old addresses, with an empty data directory. It"
          + " catches up before it votes. Its old data directory can never be used again.",
      "",
      "The default --timeout is 2m."
    },
    description = "Let a coordinator that lost its disk rejoin under its old id.")
public final class CoordinatorRejoinCommand extends ClusterSubcommand {
  /** Allows time for catching up. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Parameters(paramLabel = "ID", description = "Id of the coordinator that lost its disk.")
  String id = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    RejoinCoordinatorRequest request =
        RejoinCoordinatorRequest.newBuilder().setActor(context.actor(reason)).setId(id).build();

    RejoinCoordinatorResponse response =
        context.operator(cluster).cluster().rejoinCoordinator(request);
    context.printList(
        response.getCoordinatorsList(),
        display -> ListTables.coordinators(response.getCoordinatorsList(), display));
    return ExitCode.OK;
  }
}
