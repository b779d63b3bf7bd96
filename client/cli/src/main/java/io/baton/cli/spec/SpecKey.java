package io.baton.cli.spec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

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

  /** The keys whose name or position cannot be derived from the protobuf definition. */
  private static final List<SpecKey> EXPLICIT_KEYS =
      List.of(
          key("mode", "mode"),
          key("slots", "slots", WITH_SLOTS),
          key("min-active", "min_active"),
          key("ttl", "ttl_millis"),
          key("keepalive", "keepalive_millis"),
          key("promote-deadline", "promote_millis"),
          key("demote-deadline", "demote_millis"),
          key("on-demote-deadline", "on_demote_deadline"),
          key("failover", "failover.kind"),
          key("disconnect-grace", "failover.disconnect_grace_millis"),
          key("lock-delay", "failover.lock_delay_millis"),
          key("cool-down", "failover.cool_down_millis"),
          key("flap-budget", "failover.flap_budget"),
          key("flap-window", "failover.flap_window_millis"),
          key("failback", "failover.failback"),
          key("on-coordinator-loss", "failover.on_coordinator_loss"),
          key("max-moves", "max_moves", Set.of(Mode.MODE_SHARDED)));

  /**
   * All keys, in the order in which they are written. A new scalar field of {@code GroupSpec}
   * becomes a key automatically.
   */
  static final List<SpecKey> ALL =
      Stream.concat(
              EXPLICIT_KEYS.stream(),
              GroupSpec.getDescriptor().getFields().stream()
                  .filter(field -> field.getJavaType() != JavaType.MESSAGE)
                  .map(FieldDescriptor::getName)
                  .filter(name -> EXPLICIT_KEYS.stream().noneMatch(key -> key.field().equals(name)))
                  .map(name -> key(wire(name).key(), name)))
          .toList();

  private static SpecKey key(String name, String field) {
    return key(name, field, EnumSet.allOf(Mode.class));
  }

  private static SpecKey key(String name, String field, Set<Mode> modes) {
    return new SpecKey(name, field, wire(field), Set.copyOf(modes));
  }

  private static WireField wire(String field) {
    return WireField.of(GroupSpec.getDescriptor(), field);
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
