package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.BootstrapRequest;
import io.baton.proto.v1.BootstrapResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Orders coordinators with empty data directories to create a cluster, and waits for its leader.
 */
@Command(
    name = "bootstrap",
    description = {
      "Create a new cluster from coordinators that wait with empty data directories.",
      "Run it once, and never from a unit or a start script: after a lost disk, a new cluster would"
          + " grant the roles that members of the old one still hold. Use baton snapshot restore"
          + " then. If the cluster exists, nothing changes."
    })
public final class BootstrapCommand extends ClusterSubcommand {
  @Option(
      names = "--force",
      description =
          "Create the cluster although the coordinator has backups of an earlier one. Stop all"
              + " members of that cluster first.")
  boolean force;

  @Override
  public ExitCode run(ClusterClient cluster) {
    BootstrapRequest request = BootstrapRequest.newBuilder().setForce(force).build();
    BootstrapResponse response = context.operator(cluster).cluster().bootstrap(request);
    context.print(
        response,
        () ->
            response.getOrdered()
                ? "The cluster is bootstrapped, and has a leader."
                : "The cluster already exists, so nothing was changed.");
    return ExitCode.OK;
  }
}
