package io.baton.cli.command.group;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.baton.cli.command.CliContext;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.PlainJson;
import io.baton.cli.output.PlainYaml;
import io.baton.cli.output.ProtoJson;
import io.baton.cli.spec.FailoverTime;
import io.baton.cli.text.Display;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.proto.v1.Group;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reports the outcome for each group of a file, as text or in a machine-readable format. */
final class ApplyReport {
  /**
   * If a file has more groups than this, the report lists only the changed groups, without diffs.
   */
  private static final int MAX_DETAILED_GROUPS = 10;

  private final CliContext context;
  private final GroupStore store;
  private final boolean dryRun;
  private final boolean detailed;
  private final boolean single;
  private final List<GroupChange> changes = new ArrayList<>();

  /**
   * Creates an empty report.
   *
   * @param groups the number of groups in the file
   */
  ApplyReport(CliContext context, GroupStore store, boolean dryRun, int groups) {
    this.context = context;
    this.store = store;
    this.dryRun = dryRun;
    this.detailed = groups <= MAX_DETAILED_GROUPS;
    this.single = groups == 1;
  }

  void add(GroupChange change) {
    changes.add(change);
  }

  /** Prints the report as YAML if that format is selected, and otherwise as plain JSON. */
  void printPlain() {
    context.print(
        context.format() == OutputFormat.yaml ? PlainYaml.of(plain()) : PlainJson.pretty(plain()));
  }

  /**
   * Prints the report without further requests, for use when the cluster has stopped responding.
   */
  void printWithoutCluster() {
    print(Map.of());
  }

  void print() {
    boolean readsBack = context.format() == OutputFormat.json && !dryRun && !changes.isEmpty();
    print(readsBack ? readStoredGroups() : Map.of());
  }

  /**
   * Reads the stored groups back. A failure is only a warning, because the applied changes must be
   * reported even if the cluster has stopped responding.
   */
  private Map<String, Group> readStoredGroups() {
    Map<String, Group> found = new HashMap<>();
    try {
      if (!detailed) {
        return store.all();
      }
      for (GroupChange change : changes) {
        store.find(change.name()).ifPresent(group -> found.put(change.name(), group));
      }
    } catch (CommandFailure failure) {
      context.notice("warning: the groups could not be read again: " + failure.getMessage());
    }
    return found;
  }

  private void print(Map<String, Group> present) {
    if (context.format() == OutputFormat.json) {
      changes.forEach(change -> context.print(ProtoJson.pretty(legacyForm(change, present))));
    } else if (context.isMachineReadable()) {
      printPlain();
    } else {
      context.print(Group.getDefaultInstance(), this::text);
    }
    printWarnings();
  }

  /**
   * Returns the group as it is stored, which is what the first release printed for {@code -o json}.
   */
  private static Group legacyForm(GroupChange change, Map<String, Group> present) {
    return present.getOrDefault(
        change.name(),
        Group.newBuilder().setName(change.name()).setSpec(change.result().getAfter()).build());
  }

  private JsonElement plain() {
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
      if (single && !change.isEmpty()) {
        FailoverTime.lines(change.result().getAfter(), store.electionMaxMillis())
            .forEach(line -> lines.add("  " + line));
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
