package io.baton.cli.command.inspect;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ExplanationText;
import io.baton.cli.text.IncidentText;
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
import io.baton.proto.v1.ListIncidentsResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton explain}, which shows the latest incidents, and how the active member is
 * chosen.
 */
@Command(
    name = "explain",
    description = {
      "Show why a group failed, and which rule selects or excludes each member.",
      "The latest incidents come first, each with its downtime, its first cause, what Baton did, and any change of settings in the hour before."
    })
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
    if (at != 0) {
      context.print(response, display -> ExplanationText.of(group, slot, response, display));
    } else {
      ListIncidentsResponse incidents =
          HistoryPages.incidents(context.operator(cluster).history(), read.local, group);
      context.printPlain(
          () -> json(response, incidents),
          display ->
              IncidentText.latest(group, incidents, display)
                  + "\n\n"
                  + ExplanationText.of(group, slot, response, display)
                  + problems(cluster));
    }
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }

  private static JsonObject json(ExplainResponse response, ListIncidentsResponse incidents) {
    JsonObject json = PlainJson.of(response);
    json.add(
        "incidents",
        incidents.getRecorded() ? PlainJson.of(incidents.getIncidentsList()) : JsonNull.INSTANCE);
    return json;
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
