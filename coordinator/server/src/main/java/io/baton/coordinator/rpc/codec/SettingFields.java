package io.baton.coordinator.rpc.codec;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicatedDefaults;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** Converts each {@link GroupSetting} to and from the protobuf field of the same name. */
public final class SettingFields {
  /**
   * The field descriptors, cached because a lookup by name costs more than reading or setting the
   * field.
   */
  private static final Map<GroupSetting, FieldDescriptor> FIELDS = fields();

  private SettingFields() {}

  /**
   * Encodes every setting that applies to the group's mode, including those with default values.
   */
  static void encode(GroupSpec spec, io.baton.proto.v1.GroupSpec.Builder wire) {
    for (Map.Entry<GroupSetting, FieldDescriptor> entry : FIELDS.entrySet()) {
      GroupSetting setting = entry.getKey();
      if (setting.appliesTo(spec.mode())) {
        FieldDescriptor field = entry.getValue();
        long value = spec.setting(setting);
        wire.setField(
            field,
            isEnum(field) ? field.getEnumType().findValueByNumber((int) value) : (Object) value);
      }
    }
  }

  /**
   * Decodes the settings. An unset field keeps its current value. A stall timeout of 0, which
   * clients of 0.6.0 send with every complete spec, selects the default.
   */
  static Map<GroupSetting, Long> decode(io.baton.proto.v1.GroupSpec wire, GroupSpec current) {
    Map<GroupSetting, Long> settings = new EnumMap<>(GroupSetting.class);
    settings.putAll(current.settings());
    for (Map.Entry<GroupSetting, FieldDescriptor> entry : FIELDS.entrySet()) {
      FieldDescriptor field = entry.getValue();
      if (wire.hasField(field) && !isUnspecified(wire.getField(field))) {
        settings.put(entry.getKey(), value("spec." + field.getName(), wire.getField(field)));
      }
    }
    if (wire.hasStallTimeoutMillis() && wire.getStallTimeoutMillis() == 0) {
      GroupSpec defaults = ReplicatedDefaults.defaultsFor(ReplicationMode.of(current));
      settings.put(GroupSetting.STALL_TIMEOUT, defaults.setting(GroupSetting.STALL_TIMEOUT));
    }
    return settings;
  }

  /**
   * Rejects a complete spec that omits a setting which the group uses and the client cannot know.
   * Exporting and applying a group with an older CLI would otherwise remove restrictions unnoticed.
   *
   * @param clientLevel the level whose settings the client knows, or 0 for the oldest served level
   */
  public static void requireNoneDropped(
      io.baton.proto.v1.GroupSpec wire, GroupSpec current, int clientLevel) {
    int known = clientLevel == 0 ? LevelPolicy.CURRENT.oldestServed() : clientLevel;
    for (GroupSetting setting : current.settings().keySet()) {
      if (setting.level() > known && !wire.hasField(field(setting))) {
        throw InvalidRequestException.field(
            "spec." + setting.field(),
            // An older CLI omits a field name that it does not know, so the message repeats it.
            "the group sets "
                + setting.field()
                + ", and this client is too old to keep it; upgrade the client");
      }
    }
  }

  private static boolean isUnspecified(Object value) {
    return value instanceof EnumValueDescriptor enumValue && enumValue.getNumber() == 0;
  }

  private static long value(String name, Object value) {
    if (value instanceof EnumValueDescriptor enumValue) {
      if (enumValue.getIndex() < 0) {
        throw InvalidRequestException.field(
            name, "has a value that this coordinator version does not support");
      }
      return enumValue.getNumber();
    }
    return FieldValidation.number(name, (long) value);
  }

  private static boolean isEnum(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.ENUM;
  }

  private static Map<GroupSetting, FieldDescriptor> fields() {
    Map<GroupSetting, FieldDescriptor> fields = new EnumMap<>(GroupSetting.class);
    for (GroupSetting setting : GroupSetting.values()) {
      fields.put(setting, field(setting));
    }
    return Collections.unmodifiableMap(fields);
  }

  private static FieldDescriptor field(GroupSetting setting) {
    FieldDescriptor field =
        io.baton.proto.v1.GroupSpec.getDescriptor().findFieldByName(setting.field());
    if (field == null) {
      throw new IllegalStateException("GroupSpec has no field " + setting.field());
    }
    return field;
  }
}
