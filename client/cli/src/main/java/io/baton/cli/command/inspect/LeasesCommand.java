package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code baton leases}. */
@Command(name = "leases", description = "List the leases with their holders and epochs.")
public final class LeasesCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only leases of this group.")
  String group = "";

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListLeasesRequest request =
        ListLeasesRequest.newBuilder().setLocal(read.local).setGroup(group).build();
    ListLeasesResponse response = context.operator(cluster).groups().leases(request);
    context.printList(
        response.getLeasesList(), display -> ListTables.leases(response.getLeasesList(), display));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }
}
