package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton pause}, which suspends automatic failover. */
@Command(
    name = "pause",
    description = {
      "Pause automatic failover for a group or the whole cluster.",
      "While failover is paused, a free slot is granted only to its last holder. Operator commands"
          + " such as switchover and failover still work."
    })
public final class PauseCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Group to pause.")
  String group = "";

  @Option(names = "--cluster", description = "Pause the whole cluster.")
  boolean cluster;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description = "Resume automatically after this duration. Default: never.")
  Duration duration = Duration.ZERO;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient client) {
    requireGroupOrCluster(group, cluster);
    PauseRequest request =
        PauseRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setMillis(duration.toMillis())
            .build();
    PauseResponse response = context.operator(client).failovers().pause(request);
    String end =
        duration.isZero()
            ? " until you run: baton resume " + (cluster ? "--cluster" : group)
            : " for " + TimeFormats.setting(duration.toMillis());
    context.print(response, () -> describeTarget(group) + " is paused" + end);
    return ExitCode.OK;
  }

  static String describeTarget(String group) {
    return group.isEmpty() ? "The cluster" : "Group " + group;
  }

  static void requireGroupOrCluster(String group, boolean cluster) {
    if (group.isEmpty() != cluster) {
      throw CommandFailure.usage("specify either GROUP or --cluster");
    }
  }
}
