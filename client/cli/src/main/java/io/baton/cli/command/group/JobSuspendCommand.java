package io.baton.cli.command.group;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.SuspendJobRequest;
import picocli.CommandLine.Command;

/** Implements {@code baton jobs suspend}. */
@Command(
    name = "suspend",
    description = {
      "Let the due times of a job pass without a run, until it is resumed.",
      "Nothing is reported as missed. A run in progress continues, and baton jobs run still works."
    })
public final class JobSuspendCommand extends JobOrLockCommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    SuspendJobRequest request =
        SuspendJobRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    context.print(
        context.operator(cluster).jobs().suspend(request),
        () -> "Suspended " + subject("job") + ". A run in progress continues.");
    return ExitCode.OK;
  }
}
