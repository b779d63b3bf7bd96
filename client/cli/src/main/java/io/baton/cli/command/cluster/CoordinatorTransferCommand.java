package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.baton.proto.v1.TransferLeadershipResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes another coordinator the Raft leader. */
@Command(
    name = "transfer",
    footer = {"", "Members keep their leases. The default --timeout is 30s."},
    description = "Make another coordinator the leader.")
public final class CoordinatorTransferCommand extends ClusterSubcommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Option(
      names = "--to",
      paramLabel = "ID",
      description =
          "The new leader. Default: the most up-to-date coordinator that does not avoid"
              + " leadership.")
  String to = "";

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason to record in the leader's log.")
  String reason = "";

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    TransferLeadershipRequest request =
        TransferLeadershipRequest.newBuilder().setActor(context.actor(reason)).setTo(to).build();

    TransferLeadershipResponse response =
        context.operator(cluster).cluster().transferLeadership(request);
    context.print(response, () -> response.getLeaderId() + " is the leader");
    return ExitCode.OK;
  }
}
