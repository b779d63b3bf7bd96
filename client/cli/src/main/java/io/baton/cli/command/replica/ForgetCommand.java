package io.baton.cli.command.replica;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ForgetReplicaRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton forget}, which deletes the record of an absent member's copy. */
@Command(
    name = "forget",
    description = {
      "Forget the copy of a member that has left a group with replication.",
      "The primary stops retaining its log for the member. The group needs a running primary, and the member must be out of the in-sync set."
    })
public final class ForgetCommand extends ClusterSubcommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(index = "1", paramLabel = "MEMBER", description = "The absent member.")
  String member = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  public ForgetCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    ForgetReplicaRequest request =
        ForgetReplicaRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setMember(member)
            .build();
    context.print(
        context.operator(cluster).replicas().forget(request),
        () ->
            "Group %s has forgotten the copy of %s. If the member returns, it may have to copy the data again."
                .formatted(group, member));
    return ExitCode.OK;
  }
}
