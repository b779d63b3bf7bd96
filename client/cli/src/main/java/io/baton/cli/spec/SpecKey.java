package io.baton.cli.spec;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Set;

/**
 * A scalar key of a group file.
 *
 * @param name the key's name in the file
 * @param field the protobuf path of the spec field, such as {@code failover.kind}
 * @param modes the group modes to which the key applies
 */
record SpecKey(String name, String field, WireField wire, Set<Mode> modes) {
  static final String SPEC = "spec.";

  /** The modes that require the number of slots to be specified. */
  static final Set<Mode> WITH_SLOTS = Set.of(Mode.MODE_N_ACTIVE, Mode.MODE_SHARDED);

  /**
   * The keys in the order in which they are written, except for those of {@link PreferenceReader}.
   */
  static final List<SpecKey> ALL =
      GroupKey.in(GroupKey.Section.GROUP).stream()
          .filter(key -> key != GroupKey.MAX_LAG)
          .map(key -> new SpecKey(key.key(), key.field(), WireField.of(key), modesOf(key)))
          .toList();

  private static Set<Mode> modesOf(GroupKey key) {
    return switch (key) {
      case SLOTS -> WITH_SLOTS;
      case MAX_MOVES -> Set.of(Mode.MODE_SHARDED);
      default -> Set.of(Mode.values());
    };
  }

  /**
   * Returns the key that sets the given request field, or an empty string if the field is not part
   * of a spec.
   */
  static String nameOf(String field) {
    if (field.equals(SpecReader.NAME_FIELD)) {
      return SpecReader.NAME;
    }
    if (field.startsWith(CheckReader.FIELD)) {
      return CheckKey.nameOf(field.substring(SPEC.length()));
    }
    if (field.startsWith(PreferenceReader.FIELD)) {
      return field.substring(PreferenceReader.FIELD.length()).replace('_', '-');
    }
    return ALL.stream()
        .filter(key -> field.equals(SPEC + key.field()))
        .map(SpecKey::name)
        .findFirst()
        .orElse("");
  }
}
