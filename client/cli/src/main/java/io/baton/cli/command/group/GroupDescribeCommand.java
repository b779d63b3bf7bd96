package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.GroupText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.Group;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows one group in full, including the spec revision for {@code --if-revision}. */
@Command(
    name = "describe",
    description = {
      "Show a group's spec, revision and active members.",
      "With -o yaml, the output is a group file for baton apply."
    })
public final class GroupDescribeCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "Group name.")
  String name = "";

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    GetGroupRequest request =
        GetGroupRequest.newBuilder().setLocal(read.local).setName(name).build();
    GetGroupResponse response = context.operator(cluster).groups().get(request);
    Group group = response.getGroup();
    context.printGroup(group, display -> GroupText.describe(group, cluster.electionMaxMillis()));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }
}
