package io.baton.files.internal;

import io.baton.files.Placeholders;
import io.baton.files.Quantities;
import io.baton.files.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes and compares a group's settings in the words of a group file. A tree maps each key to
 * another tree, or to a value whose {@code toString} is its YAML text.
 *
 * <p>The history stores these texts, so a change of their form needs a feature level.
 */
public final class SettingTree {
  private SettingTree() {}

  /**
   * One changed setting. A value is empty if the setting does not exist on that side.
   *
   * @param key the path in the file, such as {@code checks.web.interval}
   */
  public record Change(String key, String from, String to) {}

  /** Returns the differences. A check or member that is added or removed is one change. */
  public static List<Change> diff(Map<String, ?> from, Map<String, ?> to) {
    List<Change> changes = new ArrayList<>();
    addChanges("", from, to, changes);
    return changes;
  }

  private static void addChanges(String path, Map<?, ?> from, Map<?, ?> to, List<Change> changes) {
    Set<Object> keys = new LinkedHashSet<>(from.keySet());
    keys.addAll(to.keySet());
    for (Object key : keys) {
      Object before = from.containsKey(key) ? from.get(key) : "";
      Object after = to.containsKey(key) ? to.get(key) : "";
      if (before instanceof Map<?, ?> old && after instanceof Map<?, ?> next) {
        addChanges(path + key + ".", old, next, changes);
      } else if (before != null && after != null && !before.equals(after)) {
        changes.add(new Change(path + key, text(before), text(after)));
      }
    }
  }

  /** Returns a tree or a value as one line of YAML. */
  public static String text(Object value) {
    return value instanceof Map<?, ?> tree
        ? tree.entrySet().stream()
            .map(each -> key(each.getKey().toString()) + ": " + text(each.getValue()))
            .collect(Collectors.joining(", ", "{", "}"))
        : value.toString();
  }

  private static String key(String name) {
    return name.matches("\\w[\\w.-]*") ? name : quoted(name);
  }

  /** Returns a list of values that are already quoted. */
  public static String list(List<String> items) {
    return "[" + String.join(", ", items) + "]";
  }

  /** Returns a duration, such as {@code 1.5s}. */
  public static String duration(long millis) {
    return Quantities.textOfMillis(millis);
  }

  /** Returns a size in the largest unit that divides it. */
  public static String size(long bytes) {
    for (int shift = 30; shift > 0; shift -= 10) {
      if (bytes >> shift << shift == bytes && bytes >> shift != 0) {
        return (bytes >> shift) + (shift == 30 ? "GB" : shift == 20 ? "MB" : "KB");
      }
    }
    return Long.toString(bytes);
  }

  /**
   * Quotes a string if necessary, in the JSON style that YAML also accepts. Text that looks like a
   * variable reference is escaped, so that it is read back literally.
   */
  public static String quoted(String text) {
    return quoted(text, Placeholders.IN_SETTING);
  }

  /** Like {@link #quoted(String)}, for an argument of a command. */
  public static String quotedArgument(String text) {
    return quoted(text, Placeholders.IN_COMMAND);
  }

  private static String quoted(String text, Placeholders placeholders) {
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
}
