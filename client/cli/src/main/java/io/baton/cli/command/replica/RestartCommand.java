package io.baton.cli.command.replica;

import io.baton.operator.ExitCode;
import io.baton.operator.ReplicaAdmin;
import io.baton.operator.internal.ClusterClient;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code baton restart}, for one member or as a rolling restart of the group. */
@Command(
    name = "restart",
    description = {
      "Restart the service of one member, or of all members, of a group with replication.",
      "Without MEMBER, the replicas restart one by one, then the primary, and then each replica that still needs it. The primary keeps its lease, but takes no writes while it restarts."
    },
    footer = {
      "",
      "The command waits until each member serves again, for at most --timeout (default: 10m), and stops at the first failure. A rolling restart exits with 10 if a member still needs a restart at the end. With --force, it skips the members that cannot restart."
    })
public final class RestartCommand extends ReplicaTaskCommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  // An empty argument, such as an unset shell variable, must not restart the whole group.
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "MEMBER",
      description = "Member to restart. Default: all present members.")
  @Nullable String member;

  @Override
  public ExitCode run(ClusterClient cluster) {
    ReplicaAdmin replicas = context.operator(cluster).replicas();
    String only = member;
    ReplicaAdmin.Result result =
        perform(
            "restart",
            TIMEOUT,
            options ->
                only == null
                    ? replicas.restartAll(group, options)
                    : replicas.restart(group, only, options));
    return only == null && !result.restartReasons().isEmpty() ? ExitCode.WARNING : ExitCode.OK;
  }
}
