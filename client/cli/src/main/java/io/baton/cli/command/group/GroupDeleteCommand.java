package io.baton.cli.command.group;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.Lease;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends a group: its members are dismissed, its active steps down. */
@Command(name = "delete", description = "Delete a group; its active steps down.")
public final class GroupDeleteCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "The group.")
  String name = "";

  @Option(
      names = "--if-revision",
      paramLabel = "R",
      description = "Refuse unless the group's spec still has this revision.")
  long ifRevision;

  @Option(
      names = {"-y", "--yes"},
      description = "Don't ask.")
  boolean yes;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  public GroupDeleteCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    boolean ask = !yes && context.shell().interactive();
    if (ask && !context.shell().confirmed("Delete group " + name + "? Its active steps down.")) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was deleted");
    }
    DeleteGroupRequest request =
        DeleteGroupRequest.newBuilder()
            .setActor(context.actor(reason))
            .setName(name)
            .setIfRevision(ifRevision)
            .build();
    List<Lease> ended = new PagedLister(cluster, false).leases(name);
    DeleteGroupResponse reply =
        cluster.command((stub, id) -> stub.deleteGroup(request.toBuilder().setId(id).build()));
    if (!ended.isEmpty()) {
      context.notice(
          ListTables.actives(ended) + " was active in group " + name + ", and was told to stop");
    }
    context.print(
        reply,
        () ->
            "Group "
                + name
                + " is being deleted (revision "
                + reply.getRevision()
                + "); its name is free once its lease has ended.");
    return ExitCode.OK;
  }
}
