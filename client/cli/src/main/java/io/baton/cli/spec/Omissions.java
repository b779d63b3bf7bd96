package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the settings that a group file would weaken by omitting them. The rule is that an omitted
 * key may only become stricter: a longer time, a higher count, or a lower limit. A word or a list
 * that the user has chosen never becomes stricter by returning to its default. Nor does a check, a
 * member or one of their keys: a check that fails later is as harmful as one that fails sooner.
 */
public final class Omissions {
  private Omissions() {}

  /** Returns one message for each such setting, with the line that keeps it. */
  public static List<String> in(GroupFile file, GroupSpec before, GroupSpec after) {
    List<String> messages = new ArrayList<>();
    for (GroupKey key : GroupKey.in(GroupKey.Section.GROUP)) {
      if (omits(file, SpecKey.SPEC + key.field()) && weakens(key, before, after)) {
        WireField field = WireField.of(key);
        String none = key == GroupKey.MAX_LAG ? WireField.ANY : "0";
        messages.add(
            message(
                file,
                key.key(),
                field.plainText(before).orElse(none),
                field.plainText(after).orElse(none)));
      }
    }
    Map<String, Object> stored = SpecText.tree(before);
    Map<String, Object> next = SpecText.tree(after);
    for (String key :
        List.of(PreferenceReader.ZONES, PreferenceReader.MEMBERS, CheckReader.CHECKS)) {
      String field =
          key.equals(CheckReader.CHECKS) ? CheckReader.FIELD : PreferenceReader.FIELD + key;
      String from = SettingTree.text(Objects.requireNonNull(stored.get(key)));
      String to = SettingTree.text(Objects.requireNonNull(next.get(key)));
      if (omits(file, field) && !from.equals(to)) {
        messages.add(message(file, key, from, to));
      }
    }
    if (!file.spec().getPreference().getMembersMap().isEmpty()
        || givesUpAny(file, PreferenceReader.FIELD + PreferenceReader.MEMBERS)) {
      addNested(file, PreferenceReader.MEMBERS, stored, next, messages);
    }
    if (file.spec().getChecks().getChecksCount() > 0 || givesUpAny(file, CheckReader.FIELD)) {
      addNested(file, CheckReader.CHECKS, stored, next, messages);
    }
    return messages;
  }

  private static boolean givesUpAny(GroupFile file, String section) {
    return file.origins().keySet().stream().anyMatch(field -> field.startsWith(section + "."));
  }

  /** Adds the omissions within a section that has entries. One without any gives up all. */
  private static void addNested(
      GroupFile file,
      String section,
      Map<String, Object> stored,
      Map<String, Object> next,
      List<String> messages) {
    boolean isChecks = section.equals(CheckReader.CHECKS);
    String field = isChecks ? CheckReader.FIELD : PreferenceReader.FIELD + section;
    Map<String, Object> written = SpecText.child(SpecText.tree(file.spec()), section);
    Map<String, Object> entries = SpecText.child(stored, section);
    for (String name : entries.keySet()) {
      String path = section + "." + name;
      Map<String, Object> from = SpecText.child(entries, name);
      Map<String, Object> to = SpecText.child(SpecText.child(next, section), name);
      if (!written.containsKey(name)) {
        if (omits(file, field + "." + name) && !from.equals(Map.of(PreferenceReader.PRIORITY, 0))) {
          messages.add(message(file, section, name, SettingTree.text(from), FieldReader.NONE));
        }
        continue;
      }
      for (String key : from.keySet()) {
        boolean isOmitted =
            isChecks
                ? omitsFromCheck(file, name, key)
                : omits(file, field + "." + name + "." + key);
        if (isOmitted && !Objects.equals(from.get(key), to.get(key))) {
          String value = Objects.toString(to.get(key), "");
          messages.add(message(file, path, key, Objects.toString(from.get(key)), value));
        }
      }
      if (to.containsKey(GroupKey.HTTP.key())) {
        Map<String, Object> kept = SpecText.child(to, CheckReader.HEADERS);
        SpecText.child(from, CheckReader.HEADERS)
            .forEach((header, value) -> {
              if (!kept.containsKey(header)) {
                messages.add(
                    message(file, path + "." + CheckReader.HEADERS, header, value.toString(), ""));
              }
            });
      }
    }
  }

  /** A key of another kind of check is not omitted, because the file could not state it. */
  private static boolean omitsFromCheck(GroupFile file, String name, String key) {
    return file.spec().getChecks().getChecksList().stream()
        .filter(check -> check.getName().equals(name))
        .anyMatch(check ->
            CheckKey.ALL.stream()
                .filter(each -> each.name().equals(key) && each.appliesTo(CheckKey.kindOf(check)))
                .anyMatch(each -> !each.wire().isSetIn(check)));
  }

  private static boolean omits(GroupFile file, String field) {
    return !file.origins().containsKey(field);
  }

  private static boolean weakens(GroupKey key, GroupSpec before, GroupSpec after) {
    long from = WireField.of(key).numberIn(before);
    long to = WireField.of(key).numberIn(after);
    // A default that ends with the replication has no line of its own.
    boolean endsReplication = SpecText.isReplicated(before) && !SpecText.isReplicated(after);
    if (from == to || (endsReplication && key.isReplicatedDefault(from))) {
      return false;
    }
    return switch (key) {
      // These protect nothing.
      case MODE, SLOTS, KEEPALIVE, DISCONNECT_GRACE, MAX_MOVES, FAILBACK -> false;
      // Only a coordinator of 0.6.0 resets these two while they have an effect.
      case DEADLINES -> to < from && SpecText.isReplicated(after);
      case LOCK_DELAY_SCOPE -> to < from && after.getFailover().getLockDelayMillis() > 0;
      case MAX_SILENCE, FLAP_BUDGET, STALL_TIMEOUT -> from != 0 && (to == 0 || to > from);
      case MAX_LAG -> to > from;
      // The default of each word is the first value of its enum.
      default -> to < from;
    };
  }

  private static String message(GroupFile file, String key, String from, String to) {
    return message(file, "", key, from, to);
  }

  /**
   * @param parent the path of the mapping that lacks the key, or an empty string for the top level
   * @param to the value that gives the setting up, or an empty string if a file cannot state one
   */
  private static String message(GroupFile file, String parent, String key, String from, String to) {
    String path = parent.isEmpty() ? key : parent + "." + key;
    String giveUp =
        to.isEmpty() || to.equals(SpecText.quoted(""))
            ? "run 'baton group set " + file.name() + " --unset " + path + "'"
            : "'" + key + ": " + to + "'";
    return "%s: group %s would lose its %s, which the file omits; add '%s: %s'%s to keep it, or %s to give it up"
        .formatted(
            file.origin(),
            file.name(),
            path,
            key,
            from,
            parent.isEmpty() ? "" : " under " + parent,
            giveUp);
  }
}
