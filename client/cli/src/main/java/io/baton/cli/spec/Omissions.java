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
 * that the user has chosen never becomes stricter by returning to its default.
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
    return messages;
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
    return "%1$s: group %2$s would lose its %3$s, which the file omits; add '%3$s: %4$s' to keep it, or '%3$s: %5$s' to give it up"
        .formatted(file.origin(), file.name(), key, from, to);
  }
}
