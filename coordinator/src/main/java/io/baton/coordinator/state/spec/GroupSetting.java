package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.command.Outcome;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The optional settings of a group, in addition to the fixed fields of {@link GroupSpec}. Codecs,
 * spec files and validation are driven by this enum. To add a setting, add a constant here, a field
 * with the same name to the protobuf {@code GroupSpec}, and the rule that reads it. The names are
 * stored on disk and must not change.
 */
public enum GroupSetting {
  /** The {@link SpreadPolicy} for the active members of an n-active group. */
  SPREAD("spread", FeatureLevel.SECOND, 1, 1, 3, EnumSet.of(GroupMode.N_ACTIVE)),
  /**
   * How long a new group waits for its first members, if those already present would otherwise get
   * too much: many slots, or another lease in addition to those in other groups. It also limits how
   * long an asynchronously replicated group waits for its latest primary after all members were
   * gone.
   */
  GATHER(
      "gather_millis",
      FeatureLevel.SECOND,
      3_000,
      0,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.complementOf(EnumSet.of(GroupMode.ALL_ACTIVE))),
  /** How long a sharded group reserves the slots of a member that has announced a restart. */
  RETURN_GRACE(
      "return_grace_millis",
      FeatureLevel.SECOND,
      10_000,
      0,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.of(GroupMode.SHARDED)),
  /** How long the group's retained history is kept. */
  HISTORY(
      "history_millis",
      FeatureLevel.SECOND,
      30 * StateLimits.DAY_MILLIS,
      3_600_000,
      3_650 * StateLimits.DAY_MILLIS,
      EnumSet.allOf(GroupMode.class)),
  /** What happens if a holder has not released its lease in time, an {@link OnDemoteDeadline}. */
  ON_DEMOTE_DEADLINE(
      "on_demote_deadline", FeatureLevel.THIRD, 1, 1, 2, EnumSet.allOf(GroupMode.class)),

  /** How the members replicate their data, a {@link ReplicationMode}. */
  REPLICATION("replication", FeatureLevel.THIRD, 1, 1, 3, EnumSet.of(GroupMode.ACTIVE_PASSIVE)),

  /** How long a free slot waits for the candidates to report fresh positions. */
  POSITION_WAIT(
      "position_wait_millis",
      FeatureLevel.THIRD,
      2_000,
      100,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.of(GroupMode.ACTIVE_PASSIVE)),

  /** How long a planned handover waits for a successor to reach the holder's final offset. */
  CATCH_UP_DEADLINE(
      "catch_up_deadline_millis",
      FeatureLevel.THIRD,
      3_000,
      100,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.of(GroupMode.ACTIVE_PASSIVE)),

  /** How long a standby may hold up writes before it is removed from the in-sync set. */
  SYNC_TIMEOUT(
      "sync_timeout_millis",
      FeatureLevel.THIRD,
      2_000,
      100,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.of(GroupMode.ACTIVE_PASSIVE)),
  /** Who decides that a slot moves to another zone, a {@link CrossZoneFailover}. */
  CROSS_ZONE_FAILOVER(
      "cross_zone_failover",
      FeatureLevel.THIRD,
      1,
      1,
      2,
      EnumSet.complementOf(EnumSet.of(GroupMode.ALL_ACTIVE)));

  private final String field;
  private final int level;
  private final long defaultValue;
  private final long minValue;
  private final long maxValue;

  @SuppressWarnings("ImmutableEnumChecker") // the set is an immutable copy
  private final Set<GroupMode> modes;

  /**
   * Creates a setting that applies to groups in the given modes.
   *
   * @param field the name of the field in the protobuf {@code GroupSpec}
   * @param level the lowest feature level at which the setting may be used
   * @param defaultValue the default value, which must never change because replicated decisions
   *     depend on it
   */
  GroupSetting(
      String field,
      int level,
      long defaultValue,
      long minValue,
      long maxValue,
      Set<GroupMode> modes) {
    this.field = field;
    this.level = level;
    this.defaultValue = defaultValue;
    this.minValue = minValue;
    this.maxValue = maxValue;
    this.modes = Set.copyOf(modes);
  }

  /** Returns the name of this setting's field in the protobuf {@code GroupSpec}. */
  public String field() {
    return field;
  }

  /** Returns the value that applies if a group does not set one. */
  public long defaultValue() {
    return defaultValue;
  }

  /** Returns whether this setting applies to groups in the given mode. */
  public boolean appliesTo(GroupMode mode) {
    return modes.contains(mode);
  }

  /** Returns the lowest feature level at which this setting may be used. */
  public int level() {
    return level;
  }

  /**
   * Returns a rejection if the value is not allowed for this mode and feature level, and null
   * otherwise.
   */
  Outcome.@Nullable Rejected validateValue(long value, GroupMode mode, int clusterLevel) {
    String name = "spec." + field;
    if (clusterLevel < level) {
      return new Outcome.Rejected(
          Outcome.Code.PRECONDITION,
          name,
          "requires feature level %d, but the cluster is at level %d; upgrade all coordinators, then raise the level"
              .formatted(level, clusterLevel));
    }
    return appliesTo(mode)
        ? SpecValidation.range(name, value, minValue, maxValue)
        : InputValidation.invalid(name, "does not apply to mode " + mode);
  }
}
