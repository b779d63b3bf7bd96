package io.baton.cli.command.group;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ResumeJobRequest;
import picocli.CommandLine.Command;

/** Implements {@code baton jobs resume}. */
@Command(
    name = "resume",
    description = {
      "End the suspension of a job.",
      "The due times that have passed are not made up."
    })
public final class JobResumeCommand extends JobOrLockCommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    ResumeJobRequest request =
        ResumeJobRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    context.print(
        context.operator(cluster).jobs().resume(request),
        () -> "Resumed " + subject("job") + ". It runs again at its next due time.");
    return ExitCode.OK;
  }
}
