package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code baton members}, which lists both present and departed members. */
@Command(name = "members", description = "List the members of a group, or of all groups.")
public final class MembersCommand extends ClusterSubcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "GROUP",
      description = "Show only members of this group.")
  String group = "";

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListMembersRequest request =
        ListMembersRequest.newBuilder().setLocal(read.local).setGroup(group).build();
    ListMembersResponse response = context.operator(cluster).groups().members(request);
    context.printList(
        response.getMembersList(),
        display -> ListTables.members(response.getMembersList(), display));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }
}
