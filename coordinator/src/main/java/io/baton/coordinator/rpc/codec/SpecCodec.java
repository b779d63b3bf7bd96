package io.baton.coordinator.rpc.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.CheckList;

/**
 * A group's spec, between wire and state. Fields of a newer version are kept and given back: one
 * char of {@link GroupSpec#unknownFields} is one byte of their serialized set.
 */
public final class SpecCodec {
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
            .setPreference(PolicyCodec.encode(spec.preference()))
            .setUnknownFields(stillUnknown(spec));
    SettingFields.encode(spec, wire);
    return spec.checks().isEmpty()
        ? wire.build()
        : wire.setChecks(CheckList.newBuilder().addAllChecks(CheckCodec.encode(spec.checks())))
            .build();
  }

  /** Reads a spec whose fields that are 0 take their value, known or unknown, from another. */
  public static GroupSpec decode(io.baton.proto.v1.GroupSpec spec, GroupSpec present) {
    if (spec.getSerializedSize() > StateLimits.MAX_SPEC_BYTES) {
      throw InvalidRequestException.field(
          "spec",
          "has " + spec.getSerializedSize() + " bytes; at most " + StateLimits.MAX_SPEC_BYTES);
    }
    refuseUnknown(spec, present);
    GroupMode mode = WireEnums.mode("spec.mode", spec.getMode(), present.mode());
    return new GroupSpec(
        mode,
        slots(spec, mode, present),
        spec.hasMinActive()
            ? FieldValidation.number("spec.min_active", spec.getMinActive())
            : present.minActive(),
        millis("spec.ttl_millis", spec.getTtlMillis(), present.ttlMillis()),
        spec.hasKeepaliveMillis()
            ? FieldValidation.number("spec.keepalive_millis", spec.getKeepaliveMillis())
            : present.keepaliveMillis(),
        millis("spec.promote_millis", spec.getPromoteMillis(), present.promoteMillis()),
        millis("spec.demote_millis", spec.getDemoteMillis(), present.demoteMillis()),
        spec.getMaxMoves() == 0
            ? present.maxMoves()
            : FieldValidation.number("spec.max_moves", spec.getMaxMoves()),
        PolicyCodec.decode(spec.getFailover(), present.failover()),
        spec.hasPreference() ? PolicyCodec.decode(spec.getPreference()) : present.preference(),
        spec.hasChecks() ? CheckCodec.decode(spec.getChecks()) : present.checks(),
        SettingFields.decode(spec, present),
        merge(unknownFields(present), spec.getUnknownFields()));
  }

  /** An all-active group has as many as members, so none of its own. */
  private static int slots(io.baton.proto.v1.GroupSpec spec, GroupMode mode, GroupSpec present) {
    if (spec.getSlots() != 0) {
      return FieldValidation.number("spec.slots", spec.getSlots());
    }
    if (mode == present.mode()) {
      return present.slots();
    }
    return mode.growsWithMembers() ? 0 : 1;
  }

  private static long millis(String field, long value, long present) {
    return value == 0 ? present : FieldValidation.number(field, value);
  }

  /** Nobody would obey it. What an earlier version has stored may come back as it was. */
  private static void refuseUnknown(io.baton.proto.v1.GroupSpec spec, GroupSpec present) {
    UnknownFieldSet stored = unknownFields(present);
    spec.getUnknownFields()
        .asMap()
        .forEach(
            (number, value) -> {
              if (!value.equals(stored.getField(number))) {
                throw InvalidRequestException.field(
                    "spec",
                    "has setting "
                        + number
                        + ", which this coordinator does not know: upgrade the coordinators first");
              }
            });
  }

  private static String merge(UnknownFieldSet present, UnknownFieldSet next) {
    if (next.asMap().isEmpty() && present.asMap().isEmpty()) {
      return "";
    }
    UnknownFieldSet.Builder merged = present.toBuilder();
    next.asMap().forEach(merged::addField);
    return merged.build().toByteString().toString(ISO_8859_1);
  }

  /**
   * An earlier version may have stored what this one knows: that has no effect, and is not said.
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
      throw new IllegalStateException("stored unknown fields of a spec are no protobuf", e);
    }
  }
}
