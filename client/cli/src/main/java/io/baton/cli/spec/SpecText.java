package io.baton.cli.spec;

import io.baton.files.Placeholders;
import io.baton.files.YamlText;
import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

  /**
   * Returns the lines of the file. Each line contains its own key, so the lines can be diffed
   * individually.
   */
  static List<String> lines(String name, GroupSpec spec) {
    List<String> lines = new ArrayList<>();
    lines.add(SpecReader.NAME + ": " + quoted(name));
    for (SpecKey key : SpecKey.ALL) {
      String value =
          key.modes().contains(spec.getMode()) ? key.wire().write(spec, SpecText::quoted) : "";
      if (!value.isEmpty()) {
        lines.add(key.name() + ": " + value);
      }
    }
    Preference preference = spec.getPreference();
    // Otherwise, a file to which replication is added would keep the default without it.
    if (isReplicated(spec) || !lag(spec).equals(WireField.ANY)) {
      lines.add(PreferenceReader.MAX_LAG + ": " + lag(spec));
    }
    lines.add(PreferenceReader.ZONES + ": " + list(preference.getZonesList()));
    lines.addAll(members(preference));
    lines.addAll(checks(spec.getChecks()));
    return lines;
  }

  private static List<String> checks(CheckList checks) {
    if (checks.getChecksCount() == 0) {
      return List.of(CheckReader.CHECKS + ": {}");
    }
    List<String> lines = new ArrayList<>();
    lines.add(CheckReader.CHECKS + ":");
    checks
        .getChecksList()
        .forEach(check -> lines.add("  " + check.getName() + ": " + CheckKey.write(check)));
    return lines;
  }

  static boolean isReplicated(GroupSpec spec) {
    return spec.getReplication() == Replication.REPLICATION_ASYNCHRONOUS
        || spec.getReplication() == Replication.REPLICATION_SYNCHRONOUS;
  }

  private static String lag(GroupSpec spec) {
    return WireField.of(GroupKey.MAX_LAG).plainText(spec).orElse(WireField.ANY);
  }

  private static String list(List<String> zones) {
    return zones.stream().map(SpecText::quoted).collect(Collectors.joining(", ", "[", "]"));
  }

  /**
   * Quotes a string if necessary, in the JSON style that YAML also accepts. Text that looks like a
   * variable reference is escaped, so that it is read back literally.
   */
  static String quoted(String text) {
    return quoted(text, Placeholders.IN_SETTING);
  }

  static String quoted(String text, Placeholders placeholders) {
    if (text.matches("[a-z][a-z0-9._-]*") && !text.equals("null")) {
      return text;
    }
    StringBuilder quoted = new StringBuilder("\"");
    placeholders
        .escape(text)
        .codePoints()
        .forEach(c -> {
          if (c == '"' || c == '\\') {
            quoted.append('\\').appendCodePoint(c);
          } else if (c < 0x20 || (c >= 0x7f && c < 0xa0)) {
            quoted.append(String.format("\\x%02x", c));
          } else if (YamlText.isHidden(c)) {
            quoted.append(String.format("\\u%04x", c));
          } else {
            quoted.appendCodePoint(c);
          }
        });
    return quoted.append('"').toString();
  }

  private static List<String> members(Preference preference) {
    if (preference.getMembersCount() == 0) {
      return List.of(PreferenceReader.MEMBERS + ": {}");
    }
    List<String> lines = new ArrayList<>();
    lines.add(PreferenceReader.MEMBERS + ":");
    new TreeMap<>(preference.getMembersMap())
        .forEach((id, of) -> lines.add("  " + id + ": {" + memberSettings(of) + "}"));
    return lines;
  }

  private static String memberSettings(MemberPreference member) {
    String priority = PreferenceReader.PRIORITY + ": " + member.getPriority();
    return member.getWeight() == 0
        ? priority
        : priority + ", " + PreferenceReader.WEIGHT + ": " + member.getWeight();
  }
}
