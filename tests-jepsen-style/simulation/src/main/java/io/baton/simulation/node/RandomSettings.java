package io.baton.simulation.node;

import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Draws the settings of a group's spec, apart from its policy and its replication. */
final class RandomSettings {
  private static final long[] DEMOTE_MILLIS = {3_000, 12_000, 25_000};

  /** The settings that keep their defaults, or that other parts of the simulation choose. */
  private static final Set<GroupSetting> NOT_DRAWN =
      Set.of(
          GroupSetting.REPLICATION,
          GroupSetting.POSITION_WAIT,
          GroupSetting.CATCH_UP_DEADLINE,
          GroupSetting.SYNC_TIMEOUT,
          GroupSetting.LAST_STANDBY_TIMEOUT,
          GroupSetting.MIN_IN_SYNC,
          GroupSetting.MAX_IN_SYNC,
          GroupSetting.RETAIN_ABSENT,
          GroupSetting.DEADLINES,
          GroupSetting.STALL_TIMEOUT,
          GroupSetting.CROSS_ZONE_FAILOVER,
          GroupSetting.LOCK_DELAY_SCOPE,
          GroupSetting.MAX_SILENCE);

  private final RandomGenerator random;
  private final boolean hasZones;

  RandomSettings(RandomGenerator random, boolean hasZones) {
    this.random = random;
    this.hasZones = hasZones;
  }

  GroupSpec addTo(GroupSpec spec) {
    Map<GroupSetting, Long> chosen = new EnumMap<>(GroupSetting.class);
    for (GroupSetting setting : GroupSetting.values()) {
      if (!NOT_DRAWN.contains(setting)
          && setting.appliesTo(spec.mode())
          && (setting == GroupSetting.SPREAD || random.nextBoolean())) {
        chosen.put(setting, randomValue(setting));
      }
    }
    if (hasZones && GroupSetting.CROSS_ZONE_FAILOVER.appliesTo(spec.mode())) {
      chosen.put(GroupSetting.CROSS_ZONE_FAILOVER, random.nextInt(5) == 0 ? 1L : 2L);
    }
    return spec.withSettings(chosen);
  }

  long demoteMillis() {
    return DEMOTE_MILLIS[random.nextInt(DEMOTE_MILLIS.length)];
  }

  private long randomValue(GroupSetting setting) {
    return switch (setting) {
      case SPREAD -> 2 + random.nextInt(2);
      case HISTORY -> 3_600_000;
      case ON_DEMOTE_DEADLINE -> random.nextInt(4) == 0 ? 1 : 2;
      default -> random.nextInt(5_000);
    };
  }
}
