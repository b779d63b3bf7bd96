package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import picocli.CommandLine.Option;

/** The options that give the addresses of a new coordinator. */
final class NewCoordinatorOptions {
  @Option(
      names = "--raft",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Raft address of the new coordinator, used by the other coordinators.")
  String raft = "";

  @Option(
      names = "--api",
      required = true,
      paramLabel = "HOST:PORT",
      description = "API address of the new coordinator, used by agents and the CLI.")
  String api = "";

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "HTTP address of the new coordinator, used by health probes.")
  String http = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  /** Adds the coordinator. Blocks until it has caught up and is a voter. */
  AddCoordinatorResponse add(CliContext context, ClusterClient cluster, String id) {
    return context.operator(cluster).cluster().addCoordinator(request(context, id));
  }

  AddCoordinatorRequest request(CliContext context, String id) {
    return AddCoordinatorRequest.newBuilder()
        .setActor(context.actor(reason))
        .setId(id)
        .setRaftAddress(raft)
        .setApiAddress(api)
        .setHttpAddress(http)
        .build();
  }
}
