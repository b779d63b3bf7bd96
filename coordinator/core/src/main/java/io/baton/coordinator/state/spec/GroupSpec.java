package io.baton.coordinator.state.spec;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a group, with defaults filled in.
 *
 * @param slots the number of slots of an n-active or sharded group; 1 for active-passive, and 0 for
 *     all-active
 * @param minActive the number of active members below which moves that can wait do not take the
 *     group
 * @param ttlMillis how long a silent session keeps its leases in this group
 * @param keepaliveMillis the interval at which members renew their sessions, or 0 to let the agent
 *     choose
 * @param promoteMillis how long a promotion may take
 * @param demoteMillis how long a demotion may take in a planned handover
 * @param maxMoves the maximum number of slots that a sharded group moves concurrently to rebalance
 * @param checks the health checks that the members run
 * @param settings the optional settings whose values differ from their defaults
 * @param unknownFields the encoded fields from a newer client, one char per byte, which are
 *     preserved so that the client can read them back
 */
public record GroupSpec(
    GroupMode mode,
    int slots,
    int minActive,
    long ttlMillis,
    long keepaliveMillis,
    long promoteMillis,
    long demoteMillis,
    int maxMoves,
    FailoverPolicy failover,
    Preference preference,
    List<GroupCheck> checks,
    Map<GroupSetting, Long> settings,
    String unknownFields) {
  public GroupSpec {
    checks = List.copyOf(checks);
    EnumMap<GroupSetting, Long> explicit = new EnumMap<>(GroupSetting.class);
    explicit.putAll(settings);
    explicit.entrySet().removeIf(each -> each.getValue() == each.getKey().defaultValue());
    settings = Collections.unmodifiableMap(explicit);
  }

  /** The default spec: active-passive, with a 5 s TTL, 30 s to promote and 10 s to demote. */
  public static final GroupSpec DEFAULT = of(GroupMode.ACTIVE_PASSIVE, 1);

  /** Returns the default spec for a mode and a number of slots. */
  public static GroupSpec of(GroupMode mode, int slots) {
    return new GroupSpec(
        mode,
        slots,
        1,
        5_000,
        0,
        30_000,
        10_000,
        16,
        FailoverPolicy.DEFAULT,
        Preference.NONE,
        List.of(),
        Map.of(),
        "");
  }

  /** Returns a copy with the given TTL. */
  public GroupSpec withTtlMillis(long millis) {
    return withTimes(millis, promoteMillis, demoteMillis);
  }

  /** Returns a copy with the given failover policy. */
  public GroupSpec withFailover(FailoverPolicy next) {
    return with(next, preference, settings);
  }

  /** Returns a copy with the given TTL, promote deadline and demote deadline, in milliseconds. */
  public GroupSpec withTimes(long ttl, long promote, long demote) {
    return new GroupSpec(
        mode,
        slots,
        minActive,
        ttl,
        keepaliveMillis,
        promote,
        demote,
        maxMoves,
        failover,
        preference,
        checks,
        settings,
        unknownFields);
  }

  /** Returns a copy with the given optional settings. */
  public GroupSpec withSettings(Map<GroupSetting, Long> next) {
    return with(failover, preference, next);
  }

  /** Returns a copy with the given {@code max-lag}. */
  public GroupSpec withMaxLag(long lag) {
    return with(failover, new Preference(preference.zones(), lag, preference.members()), settings);
  }

  private GroupSpec with(
      FailoverPolicy policy, Preference preferred, Map<GroupSetting, Long> next) {
    return new GroupSpec(
        mode,
        slots,
        minActive,
        ttlMillis,
        keepaliveMillis,
        promoteMillis,
        demoteMillis,
        maxMoves,
        policy,
        preferred,
        checks,
        next,
        unknownFields);
  }

  /** Returns the value of a setting, or its default if the group does not set it. */
  public long setting(GroupSetting which) {
    return settings.getOrDefault(which, which.defaultValue());
  }

  /** Returns the lowest feature level that has all settings of this spec. */
  public int level() {
    boolean httpOptions = checks.stream().anyMatch(GroupCheck::hasHttpOptions);
    return settings.keySet().stream()
        .mapToInt(GroupSetting::level)
        .reduce(
            httpOptions ? ReplayRule.HTTP_CHECK_OPTIONS.level() : FeatureLevel.FIRST, Math::max);
  }
}
