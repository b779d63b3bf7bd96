package io.baton.cli.command.group;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DeleteJobResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton jobs delete}, which deletes the run record of a job. */
@Command(
    name = "delete",
    description = {
      "Delete the run record of a job that is no longer scheduled.",
      "A member that still schedules the job creates a new record, and may run the last due time"
          + " again."
    })
public final class JobDeleteCommand extends ClusterSubcommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(index = "1", paramLabel = "NAME", description = "Job name.")
  String name = "";

  @Option(
      names = {"-y", "--yes"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  public JobDeleteCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    String subject = EnumNames.printable("job " + name + " of group " + group);
    String question = "Delete the record of " + subject + "? Its last due time may run again.";
    if (!yes && context.streams().interactive() && !context.streams().confirm(question)) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was deleted");
    }
    DeleteJobRequest request =
        DeleteJobRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    DeleteJobResponse response = context.operator(cluster).jobs().delete(request);
    context.print(response, () -> "Deleted the record of " + subject + ".");
    return ExitCode.OK;
  }
}
