package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton failover}, which triggers a failover manually. */
@Command(
    name = "failover",
    description = {
      "Fail over a slot that is waiting for an operator, or whose active member is unhealthy.",
      "To move the role away from a healthy member, use switchover."
    })
public final class FailoverCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--to",
      paramLabel = "MEMBER",
      description =
          "Member to promote, even if it is unhealthy or lagging. Default: the best candidate.")
  String to = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot to fail over, if the group has several. Default: 0.")
  int slot;

  @Option(
      names = "--holder-is-dead",
      description = {
        "Confirm that the last holder's process is dead, in a group with hold-if-peers-agree.",
        "Without this option, the last holder may still be active, so only members on its peer list"
            + " can get the lease."
      })
  boolean holderIsDead;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  public FailoverCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    FailoverRequest request =
        FailoverRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setSlot(slot)
            .setTo(to)
            .setHolderIsDead(holderIsDead)
            .build();
    FailoverResponse response = context.operator(cluster).failovers().failover(request);
    context.print(
        response,
        () ->
            "Started the failover of "
                + group
                + ". To follow it: baton watch "
                + group
                + " --from-revision "
                + response.getRevision());
    return ExitCode.OK;
  }
}
