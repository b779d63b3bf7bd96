package io.baton.coordinator.state.spec;

import java.util.HashMap;
import java.util.Map;

/**
 * What a group's lock delay applies to. Users cannot choose it: every spec with a delay is stored
 * with {@link #ALL}. An absent value means {@link #LEASES}, because old logs depend on that.
 */
public enum LockDelayScope {
  /** Only slots stay free. */
  LEASES,
  /** The locks of a member that has died or expired also stay taken, including those of jobs. */
  ALL;

  private static final long ALL_NUMBER = 2;

  /**
   * Returns the group's {@link GroupSetting#LOCK_DELAY_SCOPE}, whose numbers are those of the
   * protobuf enum.
   */
  public static LockDelayScope of(GroupSpec spec) {
    return values()[(int) spec.setting(GroupSetting.LOCK_DELAY_SCOPE) - 1];
  }

  /**
   * Returns the spec with its lock delay extended to locks and job runs. Without a delay, the scope
   * is removed, so that it makes no two specs differ.
   */
  public static GroupSpec widen(GroupSpec spec) {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    if (spec.failover().lockDelayMillis() == 0) {
      settings.remove(GroupSetting.LOCK_DELAY_SCOPE);
    } else {
      settings.put(GroupSetting.LOCK_DELAY_SCOPE, ALL_NUMBER);
    }
    return spec.withSettings(settings);
  }

  /** Returns how long a lock stays taken after its holder was lost without releasing it. */
  public static long delayOfLocksMillis(GroupSpec spec) {
    return of(spec) == ALL ? spec.failover().lockDelayMillis() : 0;
  }
}
