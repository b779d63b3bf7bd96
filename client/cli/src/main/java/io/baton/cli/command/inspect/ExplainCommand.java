package io.baton.cli.command.inspect;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ExplanationText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Who would be active now, and why. */
@Command(
    name = "explain",
    description = "Say of every member by which rule it would be active, or was, or not.")
public final class ExplainCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description =
          "Of a group with several. Default: 0, or where nobody holds it in an all-active group,"
              + " the next one granted.")
  int slot;

  @Option(
      names = "--at",
      paramLabel = "REVISION",
      description = "Explain the decision that history holds under this revision.")
  long at;

  @Mixin ReadOptions read = new ReadOptions();

  public ExplainCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    ExplainRequest request =
        ExplainRequest.newBuilder()
            .setLocal(read.local)
            .setGroup(group)
            .setSlot(slot)
            .setAtRevision(at)
            .build();
    ExplainResponse reply = cluster.read(read.local, stub -> stub.explain(request));
    context.print(reply, display -> ExplanationText.of(group, slot, reply, display));
    context.warnOfOldNews(cluster, read);
    return ExitCode.OK;
  }
}
