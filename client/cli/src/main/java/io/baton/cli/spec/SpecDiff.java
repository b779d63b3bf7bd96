package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Computes the difference between two group specs, including default values. */
public final class SpecDiff {
  private SpecDiff() {}

  /**
   * Returns lines such as {@code -ttl: 5s} and {@code +ttl: 3s} in file order, or an empty list if
   * the specs are equal.
   */
  public static List<String> between(String name, GroupSpec from, GroupSpec to) {
    List<String> before = SpecText.lines(name, from);
    List<String> after = SpecText.lines(name, to);
    Set<String> kept = new LinkedHashSet<>(before);
    kept.retainAll(after);
    List<String> changes = new ArrayList<>();
    int next = 0;
    for (String line : before) {
      if (!kept.contains(line)) {
        changes.add("-" + line);
        continue;
      }
      next = appendAddedLines(line, after, next, kept, changes);
    }
    appendAddedLines(null, after, next, kept, changes);
    return changes;
  }

  /** Returns the diff for a new group, which lists the settings that its file specifies. */
  public static List<String> ofNew(String name, GroupSpec spec) {
    GroupSpec emptySpec = GroupSpec.newBuilder().setMode(spec.getMode()).build();
    List<String> lines = new ArrayList<>(SpecText.lines(name, spec));
    lines.removeAll(SpecText.lines(name, emptySpec));
    if (spec.getMode() != Mode.MODE_UNSPECIFIED) {
      lines.add(0, "mode: " + WireField.of(GroupKey.MODE).write(spec, SpecText::quoted));
    }
    return lines.stream().map(line -> "+" + line).toList();
  }

  /**
   * Appends the added lines that precede the given common line. Returns the index after that line.
   */
  private static int appendAddedLines(
      @Nullable String line, List<String> after, int from, Set<String> kept, List<String> changes) {
    int at = from;
    while (at < after.size() && !after.get(at).equals(line)) {
      if (!kept.contains(after.get(at))) {
        changes.add("+" + after.get(at));
      }
      at++;
    }
    return Math.min(at + 1, after.size());
  }
}
