package io.baton.cli.command.replica;

import io.baton.operator.ExitCode;
import io.baton.operator.ReplicaAdmin;
import io.baton.operator.internal.ClusterClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code baton reclone}, which makes a replica copy the primary's data again. */
@Command(
    name = "reclone",
    description = "Replace a replica's data with a new copy of the primary's.",
    footer = {
      "",
      "The command waits until the member serves again, for at most --timeout (default: 24h). After a timeout (exit code 7) or Ctrl-C the copy continues."
    })
public final class RecloneCommand extends ReplicaTaskCommand {
  private static final Duration TIMEOUT = Duration.ofHours(24);

  @Parameters(index = "1", paramLabel = "MEMBER", description = "The replica to copy again.")
  String member = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    ReplicaAdmin replicas = context.operator(cluster).replicas();
    perform("reclone", TIMEOUT, options -> replicas.reclone(group, member, options));
    return ExitCode.OK;
  }
}
