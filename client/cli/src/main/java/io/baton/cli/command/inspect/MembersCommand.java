package io.baton.cli.command.inspect;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Pagination;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton members}, which lists both present and departed members.
 */
@Command(name = "members", description = "List the members of a group, or of all groups.")
public final class MembersCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only members of this group.")
  String group = "";

  @Mixin ReadOptions read = new ReadOptions();

  public MembersCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListMembersResponse.Builder all = ListMembersResponse.newBuilder();
    Pagination.all(
        page -> {
          ListMembersRequest request =
              ListMembersRequest.newBuilder()
                  .setLocal(read.local)
                  .setGroup(group)
                  .setPage(page)
                  .build();
          ListMembersResponse reply = cluster.read(read.local, stub -> stub.listMembers(request));
          all.mergeFrom(reply);
          return reply.getNext();
        });
    ListMembersResponse reply = all.clearNext().build();
    context.print(
        reply,
        reply.getMembersList(),
        display -> ListTables.members(reply.getMembersList(), display));
    context.warnOfOldNews(cluster, read);
    return ExitCode.OK;
  }
}
