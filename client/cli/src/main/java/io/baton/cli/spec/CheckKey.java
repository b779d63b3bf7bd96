package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.SettingTree;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.Check;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A scalar key of a health check in a group file.
 *
 * @param name the key's name in the file
 * @param field the field name that the cluster uses in a rejection
 * @param kind the kind of check that the key applies to, or an empty string for all kinds
 * @param optional whether the key is written only if it is set
 */
record CheckKey(String name, String field, String kind, boolean optional, WireField wire) {

  /**
   * All scalar keys, in the order in which they are written. {@code command} is a list, so it is
   * not included.
   */
  static final List<CheckKey> ALL =
      GroupKey.in(GroupKey.Section.CHECK).stream().map(CheckKey::of).toList();

  private static CheckKey of(GroupKey key) {
    int dot = key.field().indexOf('.');
    String kind = key.field().substring(0, Math.max(0, dot));
    // The cluster rejects a check's target under the name of its kind.
    String field = dot < 0 || key == GroupKey.MIN_FREE ? key.field().substring(dot + 1) : kind;
    boolean httpOption = kind.equals("http") && key != GroupKey.HTTP;
    return new CheckKey(
        key.key(),
        httpOption ? key.key() : field,
        kind,
        kind.isEmpty() || httpOption,
        WireField.of(key));
  }

  /**
   * Converts a field path such as {@code checks.web.interval_millis} to its name in a group file.
   * Returns an unknown path unchanged.
   */
  static String nameOf(String path) {
    String field = path.substring(path.lastIndexOf('.') + 1);
    return ALL.stream()
        .filter(key -> key.field().equals(field))
        .findFirst()
        .map(key -> path.substring(0, path.length() - field.length()) + key.name())
        .orElse(path);
  }

  /** Returns the names of all keys that a check may have. */
  static Set<String> names() {
    Set<String> names = new LinkedHashSet<>(CheckReader.KINDS);
    ALL.forEach(key -> names.add(key.name()));
    names.add(CheckReader.HEADERS);
    return names;
  }

  /** Returns the check's settings as a mutable {@link SettingTree}. */
  static Map<String, Object> tree(Check check) {
    String kind = kindOf(check);
    Map<String, Object> tree = new LinkedHashMap<>();
    if (check.hasCommand()) {
      tree.put(
          kind,
          SettingTree.list(
              check.getCommand().getArgvList().stream().map(SettingTree::quotedArgument).toList()));
    }
    ALL.stream()
        .filter(key -> key.appliesTo(kind) && !key.hasDefaultValue(check))
        .forEach(key -> tree.put(key.name(), key.wire().write(check, SpecText::quoted)));
    Map<String, Object> headers = new TreeMap<>();
    check
        .getHttp()
        .getHeadersMap()
        .forEach((name, text) -> headers.put(name, SpecText.quoted(text)));
    if (!headers.isEmpty()) {
      tree.put(CheckReader.HEADERS, headers);
    }
    return tree;
  }

  static String kindOf(Check check) {
    return check.getKindCase().name().toLowerCase(Locale.ROOT);
  }

  private boolean hasDefaultValue(Check check) {
    return optional && !wire.isSetIn(check);
  }

  boolean appliesTo(String checkKind) {
    return kind.isEmpty() || kind.equals(checkKind);
  }

  boolean isRequiredBy(String checkKind) {
    return name.equals(GroupKey.MIN_FREE.key()) && kind.equals(checkKind);
  }
}
