package io.baton.cli.command.group;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import picocli.CommandLine.Command;

/** Implements {@code baton jobs delete}, which deletes the run record of a job. */
@Command(
    name = "delete",
    description = {
      "Delete the run record of a job that is no longer scheduled.",
      "A member that still schedules the job creates a new record, and may run the last due time"
          + " again."
    })
public final class JobDeleteCommand extends ConfirmedJobOrLockCommand {
  @Override
  public ExitCode run(ClusterClient cluster) {
    String subject = subject("job");
    confirm(
        "Delete the record of " + subject + "? Its last due time may run again.",
        "nothing was deleted");
    DeleteJobRequest request =
        DeleteJobRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    DeleteJobResponse response = delete(cluster, request);
    context.print(response, () -> "Deleted the record of " + subject + ".");
    return ExitCode.OK;
  }

  private DeleteJobResponse delete(ClusterClient cluster, DeleteJobRequest request) {
    try {
      return context.operator(cluster).jobs().delete(request);
    } catch (CommandFailure failure) {
      // The only precondition on the name is that the job is not running.
      throw failure
          .refusal()
          .filter(
              refusal -> failure.code() == ExitCode.PRECONDITION && refusal.field().equals("name"))
          .map(running ->
              new CommandFailure(
                  failure.code(),
                  running.message() + ": baton locks release " + group + " " + name))
          .orElse(failure);
    }
  }
}
