package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a group go on that used up its flap budget. */
@Command(
    name = "ack",
    description = {
      "Let a group go on that failed over too often: its failovers so far count no more.",
      "See first why it did: baton history GROUP"
    })
public final class AckCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  public AckCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    AcknowledgeRequest request =
        AcknowledgeRequest.newBuilder().setActor(context.actor(reason)).setGroup(group).build();
    AcknowledgeResponse reply =
        cluster.command((stub, id) -> stub.acknowledge(request.toBuilder().setId(id).build()));
    context.print(reply, () -> "The failovers of " + group + " were acknowledged.");
    return ExitCode.OK;
  }
}
