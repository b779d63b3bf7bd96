package io.baton.operator.internal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.baton.proto.v1.GroupSpec;
import java.util.List;

/**
 * A group setting that was added after the first release, and the feature level that it requires.
 */
record LeveledSetting(FieldDescriptor field, int level) {
  /** All such settings. Field numbers grow with the feature level. */
  static final List<LeveledSetting> ALL =
      GroupSpec.getDescriptor().getFields().stream()
          .filter(field -> field.getNumber() >= GroupSpec.SPREAD_FIELD_NUMBER)
          .map(
              field ->
                  new LeveledSetting(
                      field, field.getNumber() < GroupSpec.ON_DEMOTE_DEADLINE_FIELD_NUMBER ? 2 : 3))
          .toList();

  /** The coordinator's defaults, which never change. The default of every enum has the number 1. */
  private static final GroupSpec DEFAULTS =
      GroupSpec.newBuilder()
          .setSpreadValue(1)
          .setGatherMillis(3_000)
          .setHistoryMillis(30 * 86_400_000L)
          .setReturnGraceMillis(10_000)
          .setOnDemoteDeadlineValue(1)
          .setReplicationValue(1)
          .setPositionWaitMillis(2_000)
          .setCatchUpDeadlineMillis(3_000)
          .setSyncTimeoutMillis(2_000)
          .setCrossZoneFailoverValue(1)
          .build();

  /** Returns the setting's name in a group file. */
  String key() {
    return field.getName().replace("_millis", "").replace('_', '-');
  }

  boolean isSetIn(GroupSpec spec) {
    return spec.hasField(field);
  }

  /**
   * Returns whether the cluster will keep the spec's value. Until the level is raised, an older
   * coordinator may become the leader at any time, which is harmless only for the default value.
   */
  boolean isKept(GroupSpec spec, FeatureLevels cluster) {
    boolean isDefault = spec.getField(field).equals(DEFAULTS.getField(field));
    return !isSetIn(spec) || (isDefault ? cluster.latest() : cluster.current()) >= level;
  }
}
