package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import picocli.CommandLine.Option;

/** Where a coordinator is that is to be taken in. */
final class NewCoordinatorOptions {
  @Option(
      names = "--raft",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where the other coordinators reach it.")
  String raft = "";

  @Option(
      names = "--api",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where agents and this command reach it.")
  String api = "";

  @Option(names = "--http", paramLabel = "HOST:PORT", description = "Where probes reach it.")
  String http = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  /** Returns when it has caught up, and votes. */
  AddCoordinatorResponse add(CliContext context, ClusterClient cluster, String id) {
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setActor(context.actor(reason))
            .setId(id)
            .setRaftAddress(raft)
            .setApiAddress(api)
            .setHttpAddress(http)
            .build();
    return cluster.once(stub -> stub.addCoordinator(request));
  }
}
