package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Revokes a lease, whether or not another member can take over. */
@Command(
    name = "revoke",
    description = {
      "Revoke a lease. The best other candidate, if there is one, takes over.",
      "To move the lease only if another member can take over, use switchover."
    })
public final class RevokeCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--from",
      paramLabel = "MEMBER",
      description = "Fail unless this member is the active member.")
  String from = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot whose lease to revoke, if the group has several. Default: 0.")
  int slot;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    RevokeRequest request =
        RevokeRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setSlot(slot)
            .setFrom(from)
            .build();
    RevokeResponse response = context.operator(cluster).failovers().revoke(request);
    context.print(
        response,
        () ->
            "Revoked the lease of "
                + response.getFrom()
                + ". To follow the handover: baton watch "
                + group
                + " --from-revision "
                + response.getRevision());
    return ExitCode.OK;
  }
}
