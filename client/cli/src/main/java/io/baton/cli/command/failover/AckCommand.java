package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.health.RuleNames;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Re-enables failover for a group that has exhausted its flap budget. */
@Command(
    name = "ack",
    description = {
      "Reset the flap budget of a group that failed over too often.",
      "Automatic failover then resumes. Find the cause first: baton history GROUP"
    })
public final class AckCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    // The response does not say whether anything has changed.
    boolean waited = context.isMachineReadable() || waitsForAck(cluster);
    AcknowledgeRequest request =
        AcknowledgeRequest.newBuilder().setActor(context.actor(reason)).setGroup(group).build();
    AcknowledgeResponse response = context.operator(cluster).failovers().acknowledge(request);
    context.print(
        response,
        () ->
            waited
                ? "The failovers of " + group + " were acknowledged."
                : group + " has not exhausted a flap budget, so there was nothing to reset.");
    return ExitCode.OK;
  }

  private boolean waitsForAck(ClusterClient cluster) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(group).build();
    Group found = context.operator(cluster).groups().get(request).getGroup();
    return found.getFlappingSinceRevision() != 0
        || found.getHeldBackList().stream()
            .anyMatch(slot -> slot.getRule().equals(RuleNames.OLD_COPY));
  }
}
