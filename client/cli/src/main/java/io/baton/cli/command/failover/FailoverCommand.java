package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ReplicationText;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Polling;
import io.baton.operator.internal.handover.GrantEvents;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton failover}, which triggers a failover manually.
 *
 * <p>{@code --to} does not imply {@code --holder-is-dead}. An operator who names a member is
 * thinking about who should become active, not about who might still be active.
 */
@Command(
    name = "failover",
    description = {
      "Fail over a slot that is waiting for an operator, or whose active member is unhealthy.",
      "To move the role away from a healthy member, use switchover."
    },
    footer = {
      "",
      "In a group with replication, the command waits up to --timeout for the grant, and says how much of the log the promotion discards. The history records that in any case."
    })
public final class FailoverCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--to",
      paramLabel = "MEMBER",
      description =
          "Member to promote, even if it is unhealthy or, in a group without replication, lagging. Default: the best candidate.")
  String to = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot to fail over, if the group has several. Default: 0.")
  int slot;

  @Option(
      names = "--holder-is-dead",
      description = {
        "Confirm that the last holder's process is dead, in a group with hold-if-peers-agree."
            + " A process that has only stopped its work can start it again within a minute.",
        "Without this option, the last holder may still be active, so only members on its peer list"
            + " can get the lease. If the holder is alive after all, those of its peers that have joined"
            + " stop it before the grant. If none has, two members are active."
      })
  boolean holderIsDead;

  @Option(
      names = "--accept-data-loss",
      description =
          "In a group with replication, promote the --to member even if it may lack acknowledged writes. To see what would be lost: baton explain GROUP.")
  boolean acceptDataLoss;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (acceptDataLoss && to.isEmpty()) {
      throw CommandFailure.usage(
          "--accept-data-loss requires --to MEMBER; to compare the members, run: baton explain "
              + group);
    }
    if (!holderIsDead) {
      RestoreWait.requireOver(context.operator(cluster).status(), group);
    }
    String loss = acceptDataLoss && !context.isMachineReadable() ? describeLoss(cluster) : "";
    FailoverRequest request =
        FailoverRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setSlot(slot)
            .setTo(to)
            .setHolderIsDead(holderIsDead)
            .setAcceptDataLoss(acceptDataLoss)
            .build();
    FailoverResponse response = context.operator(cluster).failovers().failover(request);
    if (!context.isMachineReadable()) {
      context.printText(
          loss
              + "Started the failover of "
              + group
              + ". To follow it: baton watch "
              + group
              + " --from-revision "
              + response.getRevision());
    }
    List<DiscardedLog> discarded =
        FailoverGrant.await(
                context.operator(cluster).failovers(),
                group,
                new Polling(context.timeout(), context::printProgress))
            .flatMap(GrantEvents::discarded)
            .stream()
            .toList();
    if (context.isMachineReadable()) {
      HandoverJson.print(context, PlainJson.of(response), discarded);
    } else {
      discarded.forEach(log -> context.printText(GrantEvents.describe(log)));
    }
    return ExitCode.OK;
  }

  /** Must be called before the failover, which makes the target's data the new reference. */
  private String describeLoss(ClusterClient cluster) {
    ExplainResponse before = context.operator(cluster).failovers().explain(group);
    return before.getReplication().getReplicasList().stream()
        .filter(replica -> replica.getMember().equals(to))
        .findFirst()
        .map(replica ->
            "Promoting " + to + " loses " + ReplicationText.loss(before, replica) + ".\n")
        .orElse("");
  }
}
