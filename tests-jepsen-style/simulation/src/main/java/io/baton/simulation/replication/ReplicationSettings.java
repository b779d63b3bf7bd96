package io.baton.simulation.replication;

import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicatedDefaults;
import io.baton.files.internal.GroupKey;
import io.baton.proto.v1.Replication;
import io.baton.simulation.SimulatedCluster;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The replication settings that the operator has chosen for one group. Only the mode changes during
 * a run.
 */
final class ReplicationSettings {
  private final Map<GroupSetting, Long> fixed = new EnumMap<>(GroupSetting.class);
  private final long minInSync;
  private boolean synchronous;

  ReplicationSettings(SimulatedCluster cluster, String group) {
    RandomGenerator random = cluster.random();
    synchronous = random.nextBoolean();
    fixed.put(GroupSetting.POSITION_WAIT, random.nextLong(200, 3_000));
    fixed.put(GroupSetting.CATCH_UP_DEADLINE, random.nextLong(500, 5_000));
    fixed.put(GroupSetting.SYNC_TIMEOUT, random.nextLong(500, 3_000));

    long members = cluster.members(group).size();
    minInSync = random.nextBoolean() ? 1 : random.nextInt(4) == 0 ? members : 2;
    fixed.put(GroupSetting.RETAIN_ABSENT, random.nextLong(1_000, 20_000));
    if (random.nextBoolean()) {
      fixed.put(GroupSetting.MAX_IN_SYNC, Math.max(2, minInSync));
    }
    fixed.put(GroupSetting.LAST_STANDBY_TIMEOUT, random.nextLong(1_000, 10_000));
    fixed.put(GroupSetting.STALL_TIMEOUT, GroupKey.STALL_TIMEOUT.replicatedDefault());
  }

  GroupSpec addTo(GroupSpec spec) {
    Map<GroupSetting, Long> all = new EnumMap<>(fixed);
    all.put(
        GroupSetting.REPLICATION,
        (long)
            (synchronous
                ? Replication.REPLICATION_SYNCHRONOUS_VALUE
                : Replication.REPLICATION_ASYNCHRONOUS_VALUE));
    if (synchronous && minInSync > 1) {
      all.put(GroupSetting.MIN_IN_SYNC, minInSync);
    }
    spec.settings().forEach(all::putIfAbsent);
    return ReplicatedDefaults.countProgress(spec.withSettings(all));
  }

  void switchMode() {
    synchronous = !synchronous;
  }
}
