package io.baton.cli.command.replica;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.InterruptNotice;
import io.baton.operator.ReplicaAdmin;
import io.baton.operator.ReplicaTaskOptions;
import io.baton.operator.internal.EnumNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options, the progress and the result that {@code restart} and {@code reclone} share. */
abstract class ReplicaTaskCommand extends ClusterSubcommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--force",
      description = "Go ahead even if min-in-sync blocks writes while a member is down.")
  boolean force;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  /**
   * Makes the call, and prints its progress and its result.
   *
   * @param task the name of the task, such as "restart"
   */
  final ReplicaAdmin.Result perform(
      String task,
      Duration defaultTimeout,
      Function<ReplicaTaskOptions, ReplicaAdmin.Result> call) {
    ReplicaTaskOptions options =
        ReplicaTaskOptions.timeout(context.timeoutOr(defaultTimeout))
            .withForce(force)
            .withReason(reason)
            .withProgress(line -> context.printProgress(EnumNames.printable(line)));
    String notice =
        "interrupted; a %s that has begun continues, but no other begins: baton status %s"
            .formatted(task, group);
    ReplicaAdmin.Result result =
        InterruptNotice.during(context, List.of(notice), () -> call.apply(options));
    context.printPlain(() -> json(task, result), display -> text(task, result));
    return result;
  }

  private String text(String task, ReplicaAdmin.Result result) {
    List<String> members =
        result.tasks().stream().map(ReplicaAdmin.CompletedTask::member).distinct().toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        members.isEmpty()
            ? "No member of " + group + " was restarted."
            : "The " + task + " of " + String.join(", ", members) + " is complete.");
    result.skipped().forEach(member -> lines.add(member + " was skipped: it cannot restart."));
    result
        .restartReasons()
        .forEach((member, why) ->
            lines.add(member + " still needs a restart: " + EnumNames.printable(why)));
    return String.join("\n", lines);
  }

  private JsonObject json(String task, ReplicaAdmin.Result result) {
    JsonArray tasks = new JsonArray();
    for (ReplicaAdmin.CompletedTask completed : result.tasks()) {
      JsonObject each = new JsonObject();
      each.addProperty("member", completed.member());
      each.addProperty("task", task);
      each.addProperty("primary", completed.primary());
      each.addProperty("tookMillis", completed.took().toMillis());
      tasks.add(each);
    }
    JsonArray skipped = new JsonArray();
    result.skipped().forEach(skipped::add);
    JsonObject reasons = new JsonObject();
    result.restartReasons().forEach(reasons::addProperty);
    JsonObject json = new JsonObject();
    json.addProperty("group", group);
    json.add("tasks", tasks);
    json.add("skipped", skipped);
    json.add("restartReasons", reasons);
    return json;
  }
}
