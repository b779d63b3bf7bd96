package io.baton.coordinator.rpc.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.LockDelayScope;
import io.baton.coordinator.state.spec.ReplicatedDefaults;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.CheckList;
import java.util.List;

/**
 * Converts a group spec between its protobuf and internal forms. Stored fields from a newer version
 * are preserved and returned to clients. {@link GroupSpec#unknownFields} holds their serialized
 * form, with one char per byte.
 */
public final class SpecCodec {
  /** The fields that can contain unknown fields. Reading all fields by reflection is slow. */
  private static final List<FieldDescriptor> MESSAGE_FIELDS =
      io.baton.proto.v1.GroupSpec.getDescriptor().getFields().stream()
          .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
          .toList();

  private SpecCodec() {}

  public static io.baton.proto.v1.GroupSpec encode(GroupSpec spec) {
    io.baton.proto.v1.GroupSpec.Builder wire =
        io.baton.proto.v1.GroupSpec.newBuilder()
            .setMode(WireEnums.mode(spec.mode()))
            .setTtlMillis(spec.ttlMillis())
            .setPromoteMillis(spec.promoteMillis())
            .setDemoteMillis(spec.demoteMillis())
            .setSlots(spec.slots())
            .setMinActive(spec.minActive())
            .setKeepaliveMillis(spec.keepaliveMillis())
            .setMaxMoves(spec.maxMoves())
            .setFailover(PolicyCodec.encode(spec.failover()))
            .setPreference(PolicyCodec.encode(spec.preference(), defaultLag(spec)))
            .setUnknownFields(stillUnknown(spec));
    SettingFields.encode(spec, wire);
    return spec.checks().isEmpty()
        ? wire.build()
        : wire.setChecks(
                CheckList.newBuilder().addAllChecks(CheckCodec.encodeMasked(spec.checks())))
            .build();
  }

  /**
   * Decodes a spec. Fields that are unset, including unknown fields, keep their values from the
   * stored spec, except for the defaults that follow a change of replication.
   */
  public static GroupSpec decode(io.baton.proto.v1.GroupSpec spec, GroupSpec stored) {
    if (spec.getSerializedSize() > StateLimits.MAX_SPEC_BYTES) {
      throw InvalidRequestException.field(
          "spec",
          "has "
              + spec.getSerializedSize()
              + " bytes; the maximum is "
              + StateLimits.MAX_SPEC_BYTES);
    }
    rejectUnknownFields(spec, stored);
    GroupMode mode = WireEnums.mode("spec.mode", spec.getMode(), stored.mode());
    ReplicationMode replication =
        ReplicationMode.of(stored.withSettings(SettingFields.decode(spec, stored)));
    // In another mode, the rejection must name replication, and not one of its defaults.
    GroupSpec current =
        GroupSetting.REPLICATION.appliesTo(mode)
            ? ReplicatedDefaults.switchTo(stored, replication)
            : stored;
    GroupSpec decoded =
        new GroupSpec(
            mode,
            slots(spec, mode, current),
            spec.hasMinActive()
                ? FieldValidation.number("spec.min_active", spec.getMinActive())
                : current.minActive(),
            millis("spec.ttl_millis", spec.getTtlMillis(), current.ttlMillis()),
            spec.hasKeepaliveMillis()
                ? FieldValidation.number("spec.keepalive_millis", spec.getKeepaliveMillis())
                : current.keepaliveMillis(),
            millis("spec.promote_millis", spec.getPromoteMillis(), current.promoteMillis()),
            millis("spec.demote_millis", spec.getDemoteMillis(), current.demoteMillis()),
            spec.getMaxMoves() == 0
                ? current.maxMoves()
                : FieldValidation.number("spec.max_moves", spec.getMaxMoves()),
            PolicyCodec.decode(spec.getFailover(), current.failover()),
            spec.hasPreference()
                ? PolicyCodec.decode(spec.getPreference(), defaultLag(current))
                : current.preference(),
            spec.hasChecks() ? CheckCodec.decode(spec.getChecks()) : current.checks(),
            SettingFields.decode(spec, current),
            merge(unknownFields(current), spec.getUnknownFields()));
    return LockDelayScope.widen(ReplicatedDefaults.countProgress(decoded));
  }

  private static long defaultLag(GroupSpec spec) {
    return ReplicatedDefaults.defaultsFor(ReplicationMode.of(spec)).preference().maxLag();
  }

  /**
   * Returns the number of slots. An all-active group has one slot per member, so its spec has 0.
   */
  private static int slots(io.baton.proto.v1.GroupSpec spec, GroupMode mode, GroupSpec current) {
    if (spec.getSlots() != 0) {
      return FieldValidation.number("spec.slots", spec.getSlots());
    }
    if (mode == current.mode()) {
      return current.slots();
    }
    return mode.hasSlotPerMember() ? 0 : 1;
  }

  private static long millis(String field, long value, long current) {
    return value == 0 ? current : FieldValidation.number(field, value);
  }

  /**
   * Rejects fields that this version does not recognize, since they would have no effect. A field
   * that an earlier version has stored is accepted if its value is unchanged.
   */
  private static void rejectUnknownFields(io.baton.proto.v1.GroupSpec spec, GroupSpec current) {
    UnknownFieldSet stored = unknownFields(current);
    spec.getUnknownFields()
        .asMap()
        .forEach((number, value) -> {
          if (!value.equals(stored.getField(number))) {
            throw unsupported("field number " + number);
          }
        });
    for (FieldDescriptor field : MESSAGE_FIELDS) {
      if (field.isRepeated() || spec.hasField(field)) {
        rejectNestedUnknownFields(spec.getField(field));
      }
    }
  }

  private static void rejectNestedUnknownFields(Object value) {
    if (value instanceof List<?> items) {
      items.forEach(SpecCodec::rejectNestedUnknownFields);
    } else if (value instanceof Message message) {
      if (!message.getUnknownFields().asMap().isEmpty()) {
        throw unsupported("a new field in " + message.getDescriptorForType().getName());
      }
      message.getAllFields().values().forEach(SpecCodec::rejectNestedUnknownFields);
    }
  }

  private static InvalidRequestException unsupported(String field) {
    return InvalidRequestException.field(
        "spec",
        "contains "
            + field
            + ", which this coordinator version does not support; upgrade the coordinators first");
  }

  private static String merge(UnknownFieldSet current, UnknownFieldSet next) {
    if (next.asMap().isEmpty() && current.asMap().isEmpty()) {
      return "";
    }
    UnknownFieldSet.Builder merged = current.toBuilder();
    next.asMap().forEach(merged::addField);
    return merged.build().toByteString().toString(ISO_8859_1);
  }

  /**
   * Returns the stored unknown fields that this version does not recognize either. An earlier
   * version may have stored a field as unknown that this version defines. Such a field has no
   * effect, so it is not returned.
   */
  private static UnknownFieldSet stillUnknown(GroupSpec spec) {
    if (spec.unknownFields().isEmpty()) {
      return UnknownFieldSet.getDefaultInstance();
    }
    UnknownFieldSet.Builder fields = unknownFields(spec).toBuilder();
    io.baton.proto.v1.GroupSpec.getDescriptor()
        .getFields()
        .forEach(field -> fields.clearField(field.getNumber()));
    return fields.build();
  }

  private static UnknownFieldSet unknownFields(GroupSpec spec) {
    if (spec.unknownFields().isEmpty()) {
      return UnknownFieldSet.getDefaultInstance();
    }
    try {
      return UnknownFieldSet.parseFrom(spec.unknownFields().getBytes(ISO_8859_1));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          "the stored unknown fields of a group spec are not valid protobuf", e);
    }
  }
}
