package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code baton locks}, which shows the queue of each lock that is in use. */
@Command(name = "locks", description = "List the locks with their holders and waiters.")
public final class LocksCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only locks of this group.")
  String group = "";

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListLocksRequest request =
        ListLocksRequest.newBuilder().setLocal(read.local).setGroup(group).build();
    ListLocksResponse response = context.operator(cluster).groups().locks(request);
    context.printList(
        response.getClaimsList(), display -> ListTables.locks(response.getClaimsList(), display));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }
}
