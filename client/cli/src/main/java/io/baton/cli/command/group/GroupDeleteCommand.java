package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.GroupAdmin;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.Lease;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a group. Its members are removed, and its active member steps down. */
@Command(name = "delete", description = "Delete a group. Its active member steps down.")
public final class GroupDeleteCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "Group name.")
  String name = "";

  @Option(
      names = "--if-revision",
      paramLabel = "R",
      description = "Fail unless the group's spec is still at this revision.")
  long ifRevision;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    boolean prompt = !yes && context.streams().interactive();
    if (prompt
        && !context
            .streams()
            .confirm("Delete group " + name + "? Its active member will step down.")) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was deleted");
    }
    DeleteGroupRequest request =
        DeleteGroupRequest.newBuilder()
            .setActor(context.actor(reason))
            .setName(name)
            .setIfRevision(ifRevision)
            .build();
    GroupAdmin groups = context.operator(cluster).groups();
    List<Lease> ended = groups.leases(name);
    DeleteGroupResponse response = groups.delete(request);
    if (!ended.isEmpty()) {
      context.notice(
          ListTables.actives(ended) + " was active in group " + name + ", and must now stop");
    }
    context.print(
        response,
        () ->
            "Group "
                + name
                + " is being deleted (revision "
                + response.getRevision()
                + "); the name can be reused once its lease has ended.");
    return ExitCode.OK;
  }
}
