package io.baton.cli.command.group;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.baton.cli.command.CliContext;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.Display;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reports the outcome for each group of a file, as text or in a machine-readable format. */
final class ApplyReport {
  /**
   * If a file has more groups than this, the report lists only the changed groups, without diffs.
   */
  private static final int MAX_DETAILED_GROUPS = 10;

  private final CliContext context;
  private final boolean dryRun;
  private final boolean detailed;
  private final boolean single;
  private final List<GroupChange> changes = new ArrayList<>();

  /**
   * Creates an empty report.
   *
   * @param groups the number of groups in the file
   */
  ApplyReport(CliContext context, boolean dryRun, int groups) {
    this.context = context;
    this.dryRun = dryRun;
    this.detailed = groups <= MAX_DETAILED_GROUPS;
    this.single = groups == 1;
  }

  void add(GroupChange change) {
    changes.add(change);
  }

  void print() {
    context.printPlain(this::json, this::text);
    printWarnings();
  }

  /** Returns the report for JSON and YAML output. */
  JsonElement json() {
    JsonArray all = new JsonArray();
    for (GroupChange change : changes) {
      JsonObject group = new JsonObject();
      group.addProperty("name", change.name());
      group.addProperty("result", change.outcome());
      group.addProperty("stored", !dryRun && !change.isEmpty());
      JsonArray diff = new JsonArray();
      change.diff().forEach(diff::add);
      group.add("diff", diff);
      group.add("spec", PlainJson.of(change.result().getAfter()));
      group.addProperty("specRevision", change.result().getSpecRevision());
      JsonArray warnings = new JsonArray();
      change.result().getWarningsList().forEach(warnings::add);
      group.add("warnings", warnings);
      all.add(group);
    }
    return all;
  }

  private String text(Display display) {
    List<String> lines = new ArrayList<>();
    for (GroupChange change : changes) {
      if (detailed || !change.isEmpty()) {
        String would = dryRun && !change.isEmpty() ? "would be " : "";
        lines.add("group " + change.name() + ": " + would + change.outcome());
      }
      if (detailed) {
        change.diff().forEach(line -> lines.add("  " + line));
      }
    }
    if (!single) {
      lines.add(summary());
    }
    return String.join("\n", lines);
  }

  private String summary() {
    long created = changes.stream().filter(GroupChange::isCreation).count();
    long unchanged = changes.stream().filter(GroupChange::isEmpty).count();
    return String.format(
        Locale.ROOT,
        "%,d groups: %,d %screated, %,d changed, %,d unchanged.",
        changes.size(),
        created,
        dryRun ? "would be " : "",
        changes.size() - created - unchanged,
        unchanged);
  }

  /** Prints the cluster's warnings about specs that it accepted. */
  private void printWarnings() {
    List<GroupChange> warned =
        changes.stream().filter(change -> change.result().getWarningsCount() > 0).toList();
    if (!detailed && !warned.isEmpty()) {
      context.notice(
          "warning: " + warned.size() + " of the groups have warnings; see: baton groups");
      return;
    }
    for (GroupChange change : warned) {
      String of = single ? "" : change.name() + " ";
      change
          .result()
          .getWarningsList()
          .forEach(warning -> context.notice("warning: " + of + warning));
    }
  }
}
