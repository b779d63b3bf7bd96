package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats the difference between two group specs, including default values. */
public final class SpecDiff {
  private SpecDiff() {}

  /**
   * Returns lines such as {@code -ttl: 5s} and {@code +checks.web.fall: 5}, or an empty list if the
   * specs are equal.
   */
  public static List<String> between(GroupSpec from, GroupSpec to) {
    return lines(SpecText.tree(from), SpecText.tree(to));
  }

  /** Returns the diff for a new group, which lists the settings that its file specifies. */
  public static List<String> ofNew(GroupSpec spec) {
    Map<String, Object> empty =
        SpecText.tree(GroupSpec.newBuilder().setMode(spec.getMode()).build());
    if (spec.getMode() != Mode.MODE_UNSPECIFIED) {
      empty.put(GroupKey.MODE.key(), "");
    }
    return lines(empty, SpecText.tree(spec)).stream().filter(line -> line.startsWith("+")).toList();
  }

  private static List<String> lines(Map<String, Object> from, Map<String, Object> to) {
    return SettingTree.diff(from, to).stream()
        .flatMap(change ->
            Stream.concat(
                line("-" + change.key(), change.from()), line("+" + change.key(), change.to())))
        .toList();
  }

  private static Stream<String> line(String key, String value) {
    return value.isEmpty() ? Stream.empty() : Stream.of(key + ": " + value);
  }
}
