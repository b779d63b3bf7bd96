package io.baton.cli.rebalance;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.text.Display;
import io.baton.cli.text.Table;
import io.baton.operator.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.IntStream;

/** Collects the outcomes of a plan's moves, and formats them as text or JSON. Not thread-safe. */
public final class RebalanceReport {
  /** What became of a move. The names appear in the output. */
  public enum Outcome {
    PLANNED,
    DONE,
    FORCED,
    FAILED,
    UNKNOWN;

    /** Returns the outcome of a switchover that ended with an error. It may continue unobserved. */
    public static Outcome ofFailure(ExitCode code) {
      return switch (code) {
        case OUTCOME_OPEN, UNREACHABLE, NO_LEADER, INTERRUPTED -> UNKNOWN;
        default -> FAILED;
      };
    }
  }

  private final RebalancePlan plan;
  private final boolean dryRun;
  private final List<Outcome> outcomes = new ArrayList<>();
  private String error = "";

  public RebalanceReport(RebalancePlan plan, boolean dryRun) {
    this.plan = plan;
    this.dryRun = dryRun;
  }

  /** Records the outcome of the next move. */
  public void add(Outcome outcome) {
    outcomes.add(outcome);
  }

  public void setError(String message) {
    error = message;
  }

  private Outcome outcome(int index) {
    return index < outcomes.size() ? outcomes.get(index) : Outcome.PLANNED;
  }

  private int completed() {
    return Collections.frequency(outcomes, Outcome.DONE)
        + Collections.frequency(outcomes, Outcome.FORCED);
  }

  private NavigableMap<String, Integer> loadsAfter() {
    return plan.loadsAfter(dryRun ? plan.moves().size() : completed());
  }

  public JsonObject json() {
    JsonArray moves = new JsonArray();
    for (int i = 0; i < plan.moves().size(); i++) {
      Move move = plan.moves().get(i);
      JsonObject item = addItem(moves, "group", move.group());
      item.addProperty("slot", move.slot());
      item.addProperty("from", move.from());
      item.addProperty("to", move.to());
      item.addProperty("outcome", outcome(i).name());
    }
    JsonArray members = new JsonArray();
    loadsAfter()
        .forEach(
            (member, after) -> {
              JsonObject item = addItem(members, "member", member);
              item.addProperty("before", plan.loads().get(member));
              item.addProperty("after", after);
            });
    JsonArray skipped = new JsonArray();
    plan.skipped()
        .forEach((group, reason) -> addItem(skipped, "group", group).addProperty("reason", reason));
    JsonObject json = new JsonObject();
    json.addProperty("dryRun", dryRun);
    json.add("moves", moves);
    json.add("members", members);
    json.add("skipped", skipped);
    json.addProperty("error", error);
    return json;
  }

  private static JsonObject addItem(JsonArray array, String key, String value) {
    JsonObject item = new JsonObject();
    item.addProperty(key, value);
    array.add(item);
    return item;
  }

  public String text(Display display) {
    List<String> lines = new ArrayList<>();
    if (!plan.moves().isEmpty()) {
      lines.add(moveTable(display).stripTrailing() + "\n");
    }
    if (!plan.loads().isEmpty()) {
      lines.add(loadTable(display).stripTrailing() + "\n");
    }
    plan.skipped().forEach((group, reason) -> lines.add("Skipped " + group + ": " + reason + "."));
    if (plan.moves().isEmpty()) {
      lines.add("Nothing to move: no allowed handover makes the load more even.");
    } else if (dryRun) {
      lines.add("Dry run: nothing was moved.");
    } else {
      lines.add("Handovers completed: " + completed() + " of " + plan.moves().size() + ".");
    }
    return String.join("\n", lines);
  }

  private String moveTable(Display display) {
    List<Move> moves = plan.moves();
    return new Table<Integer>()
        .text("GROUP", i -> moves.get(i).group())
        .text("SLOT", i -> moves.get(i).slot())
        .text("FROM", i -> moves.get(i).from())
        .text("TO", i -> moves.get(i).to())
        .text("OUTCOME", this::outcome)
        .render(IntStream.range(0, moves.size()).boxed().toList(), display);
  }

  private String loadTable(Display display) {
    return new Table<Map.Entry<String, Integer>>()
        .text("MEMBER", Map.Entry::getKey)
        .text("BEFORE", row -> plan.loads().getOrDefault(row.getKey(), 0))
        .text("AFTER", Map.Entry::getValue)
        .render(List.copyOf(loadsAfter().entrySet()), display);
  }
}
