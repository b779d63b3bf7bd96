package io.baton.coordinator.state.spec;

import io.baton.files.internal.GroupKey;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes the {@linkplain GroupKey#replicatedDefault defaults of a replicated group} into its spec.
 * They must be stored, because on disk an absent setting means the default without replication. All
 * of them exist at feature level 6.
 */
public final class ReplicatedDefaults {
  private static final long PROGRESS = 2;

  private ReplicatedDefaults() {}

  /**
   * Returns the spec with another replication mode. If the group gets or loses replication, each
   * value that was at its default takes the other default.
   */
  public static GroupSpec switchTo(GroupSpec spec, ReplicationMode mode) {
    GroupSpec from = defaultsFor(ReplicationMode.of(spec));
    GroupSpec to = defaultsFor(mode);
    Map<GroupSetting, Long> settings = new HashMap<>();
    for (GroupSetting each : GroupSetting.values()) {
      settings.put(each, follow(spec.setting(each), from.setting(each), to.setting(each)));
    }
    settings.put(GroupSetting.REPLICATION, mode.number());
    return spec.withSettings(settings)
        .withTimes(
            follow(spec.ttlMillis(), from.ttlMillis(), to.ttlMillis()),
            follow(spec.promoteMillis(), from.promoteMillis(), to.promoteMillis()),
            follow(spec.demoteMillis(), from.demoteMillis(), to.demoteMillis()))
        .withMaxLag(
            follow(
                spec.preference().maxLag(), from.preference().maxLag(), to.preference().maxLag()));
  }

  private static long follow(long value, long oldDefault, long newDefault) {
    return value == oldDefault ? newDefault : value;
  }

  /** Returns the default values for a replication mode, without the mode itself. */
  public static GroupSpec defaultsFor(ReplicationMode mode) {
    if (mode == ReplicationMode.NONE) {
      return GroupSpec.DEFAULT;
    }
    return GroupSpec.DEFAULT
        .withTimes(
            GroupKey.TTL.replicatedDefault(),
            GroupKey.PROMOTE_DEADLINE.replicatedDefault(),
            GroupKey.DEMOTE_DEADLINE.replicatedDefault())
        .withMaxLag(GroupKey.MAX_LAG.replicatedDefault())
        .withSettings(
            Map.of(
                GroupSetting.GATHER, GroupKey.GATHER.replicatedDefault(),
                GroupSetting.STALL_TIMEOUT, GroupKey.STALL_TIMEOUT.replicatedDefault(),
                GroupSetting.LAST_STANDBY_TIMEOUT,
                    GroupKey.LAST_STANDBY_TIMEOUT.replicatedDefault()));
  }

  /**
   * Replaces the two values that are never right for replicated data: fixed deadlines, and a last
   * standby that leaves the in-sync set although it advances. Without replication, {@code
   * deadlines} is removed, so that it makes no two specs differ.
   *
   * <p>{@link ReplayRule#PROGRESS_COUNTS} stores the result, which therefore must never change.
   */
  public static GroupSpec countProgress(GroupSpec spec) {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    if (ReplicationMode.of(spec) == ReplicationMode.NONE) {
      settings.remove(GroupSetting.DEADLINES);
    } else {
      settings.put(GroupSetting.DEADLINES, PROGRESS);
      settings.putIfAbsent(
          GroupSetting.LAST_STANDBY_TIMEOUT, GroupKey.LAST_STANDBY_TIMEOUT.replicatedDefault());
    }
    return spec.withSettings(settings);
  }
}
