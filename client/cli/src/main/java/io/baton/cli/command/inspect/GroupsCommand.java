package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code baton groups}. */
@Command(
    name = "groups",
    description = {"List the groups.", "With -o yaml, the output is a group file for baton apply."})
public final class GroupsCommand extends ClusterSubcommand {
  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListGroupsRequest request = ListGroupsRequest.newBuilder().setLocal(read.local).build();
    ListGroupsResponse response = context.operator(cluster).groups().list(request);
    context.printGroups(
        response.getGroupsList(), display -> ListTables.groups(response.getGroupsList(), display));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }
}
