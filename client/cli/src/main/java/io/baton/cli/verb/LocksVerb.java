package io.baton.cli.verb;

import io.baton.cli.text.Tables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Everything;
import io.baton.proto.v1.ListLocksResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The queue of each lock that is in use. */
@Command(name = "locks", description = "List who holds which lock, and who waits for it.")
final class LocksVerb extends Verb {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Only of this group.")
  String group = "";

  @Mixin ReadOptions read = new ReadOptions();

  LocksVerb(Context context) {
    super(context);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    ListLocksResponse reply = new Everything(cluster, read.local).locks(group);
    context.print(
        reply, reply.getClaimsList(), display -> Tables.locks(reply.getClaimsList(), display));
    context.warnOfOldNews(cluster, read);
    return ExitCode.OK;
  }
}
