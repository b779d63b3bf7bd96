package io.baton.coordinator.rpc.codec;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** A group's settings on the wire: each is the field of its name. */
final class SettingFields {
  /** Looked up once: by name it takes longer than to read or to set one. */
  private static final Map<GroupSetting, FieldDescriptor> FIELDS = fields();

  private SettingFields() {}

  /** Says all that mean something for the group, the defaults too. */
  static void encode(GroupSpec spec, io.baton.proto.v1.GroupSpec.Builder wire) {
    for (Map.Entry<GroupSetting, FieldDescriptor> entry : FIELDS.entrySet()) {
      GroupSetting setting = entry.getKey();
      if (setting.isFor(spec.mode())) {
        FieldDescriptor field = entry.getValue();
        long value = spec.setting(setting);
        wire.setField(
            field,
            isChoice(field) ? field.getEnumType().findValueByNumber((int) value) : (Object) value);
      }
    }
  }

  /** What is not set keeps its value. */
  static Map<GroupSetting, Long> decode(io.baton.proto.v1.GroupSpec wire, GroupSpec present) {
    Map<GroupSetting, Long> settings = new EnumMap<>(GroupSetting.class);
    settings.putAll(present.settings());
    for (Map.Entry<GroupSetting, FieldDescriptor> entry : FIELDS.entrySet()) {
      FieldDescriptor field = entry.getValue();
      if (wire.hasField(field) && !isUnspecified(wire.getField(field))) {
        settings.put(entry.getKey(), value("spec." + field.getName(), wire.getField(field)));
      }
    }
    return settings;
  }

  private static boolean isUnspecified(Object value) {
    return value instanceof EnumValueDescriptor choice && choice.getNumber() == 0;
  }

  private static long value(String name, Object value) {
    if (value instanceof EnumValueDescriptor choice) {
      if (choice.getIndex() < 0) {
        throw InvalidRequestException.field(name, "is a value that this version does not know");
      }
      return choice.getNumber();
    }
    return FieldValidation.number(name, (long) value);
  }

  private static boolean isChoice(FieldDescriptor field) {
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
