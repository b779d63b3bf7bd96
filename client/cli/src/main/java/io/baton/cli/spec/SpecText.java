package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Replication;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Formats a stored group as a group file that recreates it. Every key that applies to the group's
 * mode is written explicitly, except an unlimited lag without replication.
 */
public final class SpecText {
  private SpecText() {}

  /** Returns the YAML text, with a trailing line break. */
  public static String of(String name, GroupSpec spec) {
    return String.join("\n", lines(name, spec)) + "\n";
  }

  /** Returns the lines of the file. */
  static List<String> lines(String name, GroupSpec spec) {
    Map<String, Object> tree = tree(spec);
    // Otherwise, a file to which replication is added would keep the default without it.
    if (!isReplicated(spec)) {
      tree.remove(PreferenceReader.MAX_LAG, WireField.ANY);
    }
    List<String> lines = new ArrayList<>(List.of(SpecReader.NAME + ": " + quoted(name)));
    tree.forEach((key, value) -> {
      if (value instanceof Map<?, ?> entries && !entries.isEmpty()) {
        lines.add(key + ":");
        entries.forEach((id, entry) -> lines.add("  " + id + ": " + SettingTree.text(entry)));
      } else {
        lines.add(key + ": " + SettingTree.text(value));
      }
    });
    return lines;
  }

  /** Returns the settings as a mutable {@link SettingTree}, in the order of the file. */
  static Map<String, Object> tree(GroupSpec spec) {
    Map<String, Object> tree = new LinkedHashMap<>();
    for (SpecKey key : SpecKey.ALL) {
      String value =
          key.modes().contains(spec.getMode()) ? key.wire().write(spec, SpecText::quoted) : "";
      if (!value.isEmpty()) {
        tree.put(key.name(), value);
      }
    }
    tree.put(
        PreferenceReader.MAX_LAG,
        WireField.of(GroupKey.MAX_LAG).plainText(spec).orElse(WireField.ANY));
    Preference preference = spec.getPreference();
    tree.put(
        PreferenceReader.ZONES,
        SettingTree.list(preference.getZonesList().stream().map(SpecText::quoted).toList()));
    Map<String, Object> members = new TreeMap<>();
    preference.getMembersMap().forEach((id, member) -> members.put(id, tree(member)));
    tree.put(PreferenceReader.MEMBERS, members);
    Map<String, Object> checks = new LinkedHashMap<>();
    spec.getChecks()
        .getChecksList()
        .forEach(check -> checks.put(check.getName(), CheckKey.tree(check)));
    tree.put(CheckReader.CHECKS, checks);
    return tree;
  }

  private static Map<String, Object> tree(MemberPreference member) {
    Map<String, Object> tree = new TreeMap<>();
    tree.put(PreferenceReader.PRIORITY, member.getPriority());
    if (member.getWeight() != 0) {
      tree.put(PreferenceReader.WEIGHT, member.getWeight());
    }
    return tree;
  }

  /** Returns the mapping under a key of a tree, which is empty if the key is missing. */
  @SuppressWarnings("unchecked") // every map in the tree has these types
  static Map<String, Object> child(Map<String, Object> tree, String key) {
    return (Map<String, Object>) tree.getOrDefault(key, Map.of());
  }

  public static boolean isReplicated(GroupSpec spec) {
    return spec.getReplication() == Replication.REPLICATION_ASYNCHRONOUS
        || spec.getReplication() == Replication.REPLICATION_SYNCHRONOUS;
  }

  static String quoted(String text) {
    return SettingTree.quoted(text);
  }
}
