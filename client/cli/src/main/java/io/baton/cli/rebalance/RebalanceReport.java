package io.baton.cli.rebalance;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.text.Display;
import io.baton.cli.text.Table;
import io.baton.operator.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private final Map<Integer, Outcome> outcomes = new HashMap<>();
  private String error = "";

  public RebalanceReport(RebalancePlan plan, boolean dryRun) {
    this.plan = plan;
    this.dryRun = dryRun;
  }

  /** Records the outcome of the move at this position of the plan. */
  public void set(int index, Outcome outcome) {
    outcomes.put(index, outcome);
  }

  public void setError(String message) {
    error = message;
  }

  private Outcome outcome(int index) {
    return outcomes.getOrDefault(index, Outcome.PLANNED);
  }

  private List<Move> completed() {
    return IntStream.range(0, plan.moves().size())
        .filter(i -> outcome(i) == Outcome.DONE || outcome(i) == Outcome.FORCED)
        .mapToObj(plan.moves()::get)
        .toList();
  }

  private record Load(String name, int before, int after) {}

  private List<Load> loads(LoadUnit unit) {
    Map<String, Integer> before = plan.loadsAfter(unit, List.of());
    return plan.loadsAfter(unit, dryRun ? plan.moves() : completed()).entrySet().stream()
        .map(row -> new Load(row.getKey(), before.getOrDefault(row.getKey(), 0), row.getValue()))
        .toList();
  }

  private JsonArray loadsJson(LoadUnit unit) {
    JsonArray array = new JsonArray();
    for (Load load : loads(unit)) {
      JsonObject item = addItem(array, unit.name(), load.name());
      item.addProperty("before", load.before());
      item.addProperty("after", load.after());
    }
    return array;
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
    JsonArray skipped = new JsonArray();
    plan.skipped()
        .forEach((group, reason) -> addItem(skipped, "group", group).addProperty("reason", reason));
    JsonObject json = new JsonObject();
    json.addProperty("dryRun", dryRun);
    json.add("moves", moves);
    json.add("members", loadsJson(LoadUnit.member));
    if (plan.by() == LoadUnit.host) {
      json.add("hosts", loadsJson(LoadUnit.host));
    }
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
    List<Load> loads = loads(plan.by());
    if (!loads.isEmpty()) {
      lines.add(loadTable(loads, display).stripTrailing() + "\n");
    }
    plan.skipped().forEach((group, reason) -> lines.add("Skipped " + group + ": " + reason + "."));
    if (plan.moves().isEmpty()) {
      lines.add("Nothing to move: no allowed handover makes the load more even.");
      if (plan.leavesHostsUneven()) {
        lines.add("The hosts are uneven, though. To count by host, add: --by host");
      }
    } else if (dryRun) {
      lines.add("Dry run: nothing was moved.");
    } else {
      lines.add("Handovers completed: " + completed().size() + " of " + plan.moves().size() + ".");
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

  private String loadTable(List<Load> loads, Display display) {
    return new Table<Load>()
        .text(plan.by() == LoadUnit.host ? "HOST" : "MEMBER", Load::name)
        .text("BEFORE", Load::before)
        .text("AFTER", Load::after)
        .render(loads, display);
  }
}
