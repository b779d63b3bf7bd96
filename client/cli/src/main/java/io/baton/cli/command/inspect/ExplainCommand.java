package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.ExplanationText;
import io.baton.cli.text.ProblemText;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton explain}, which shows how the active member is chosen. */
@Command(
    name = "explain",
    description = "Explain which rule selects or excludes each member of a group.")
public final class ExplainCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description =
          "Slot to explain, if the group has several. Default: 0. In an all-active group whose slot"
              + " 0 is free, the default is the slot that would be granted next.")
  int slot;

  @Option(
      names = "--at",
      paramLabel = "REVISION",
      description = "Explain the past decision at this revision of the history.")
  long at;

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ExplainRequest request =
        ExplainRequest.newBuilder()
            .setLocal(read.local)
            .setGroup(group)
            .setSlot(slot)
            .setAtRevision(at)
            .build();
    ExplainResponse response = context.operator(cluster).failovers().explain(request);
    context.print(
        response,
        display ->
            ExplanationText.of(group, slot, response, display)
                + (at == 0 ? problems(cluster) : ""));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }

  private String problems(ClusterClient cluster) {
    Operator operator = context.operator(cluster);
    ProblemFacts facts;
    try {
      GetStatusResponse status = StatusCommand.fetchStatus(operator, read.local);
      facts = ProblemFacts.of(status, ProblemJobs.read(operator, status));
    } catch (CommandFailure failure) {
      return "\n\nThe group's problems could not be read: " + failure.lines().get(0);
    }
    List<Problem> problems = Problems.of(facts).ofGroup(group);
    return problems.isEmpty()
        ? ""
        : "\n\n" + ProblemText.of(problems, facts.nowMillis()).stripTrailing();
  }
}
