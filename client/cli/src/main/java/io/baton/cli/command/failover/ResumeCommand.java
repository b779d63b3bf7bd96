package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton resume}, which ends a pause. */
@Command(
    name = "resume",
    description = {
      "Resume automatic failover. Pending failovers start immediately.",
      "After a restore, a holder that still works on its peers' promises is stopped first, provided"
          + " that one of those peers has joined. If none has, first confirm that the holder's process is"
          + " dead, or has not worked for a minute. A holder that has only just stopped can start again."
    })
public final class ResumeCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Group to resume.")
  String group = "";

  @Option(names = "--cluster", description = "End the cluster-wide pause.")
  boolean cluster;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient client) {
    PauseCommand.requireGroupOrCluster(group, cluster);
    PauseRequest request =
        PauseRequest.newBuilder().setActor(context.actor(reason)).setGroup(group).build();

    Operator operator = context.operator(client);
    GetStatusResponse before = operator.status();
    RestoreWait.requireOver(before, group);
    PauseResponse response = operator.failovers().resume(request);
    Optional<String> remaining = group.isEmpty() ? groupsPaused(before) : clusterPaused(before);
    context.print(
        response,
        () ->
            PauseCommand.describeTarget(group)
                + " is no longer paused"
                + remaining.map(", but "::concat).orElse("")
                + ".");
    if (context.isMachineReadable()) {
      remaining.ifPresent(context::notice);
    }
    return ExitCode.OK;
  }

  private static Optional<String> clusterPaused(GetStatusResponse status) {
    return status.hasPaused()
        ? Optional.of("the whole cluster is still paused: baton resume --cluster")
        : Optional.empty();
  }

  private static Optional<String> groupsPaused(GetStatusResponse status) {
    String groups =
        status.getGroupsList().stream()
            .filter(Group::hasPaused)
            .map(Group::getName)
            .collect(Collectors.joining(", "));
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of("these groups are still paused individually: " + groups);
  }
}
