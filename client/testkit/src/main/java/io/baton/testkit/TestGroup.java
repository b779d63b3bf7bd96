package io.baton.testkit;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicatedDefaults;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The mode and settings of a group in a {@link TestCluster}. The defaults differ from those of a
 * real group, so that tests run without delays and tolerate a slow machine: the TTL is one minute,
 * there is no cool-down, and the group does not wait for its first members to gather.
 *
 * <pre>{@code
 * cluster.createGroup("orders", TestGroup.sharded(8).ttl(Duration.ofSeconds(30)));
 * }</pre>
 *
 * <p>Instances are immutable.
 */
public final class TestGroup {
  private static final Duration TTL = Duration.ofMinutes(1);

  // The value of a setting is the number of its enum constant in the gRPC API.
  private static final long ABORT = 2;
  private static final long ASYNCHRONOUS = 2;
  private static final long SYNCHRONOUS = 3;

  private final GroupSpec spec;

  private TestGroup(GroupSpec spec) {
    this.spec = spec;
  }

  /** Returns a group in which one member is active. */
  public static TestGroup activePassive() {
    return of(GroupMode.ACTIVE_PASSIVE, 1);
  }

  /** Returns a group in which the given number of members are active. */
  public static TestGroup nActive(int count) {
    return of(GroupMode.N_ACTIVE, count);
  }

  /** Returns a group in which every READY member is active. */
  public static TestGroup allActive() {
    return of(GroupMode.ALL_ACTIVE, 0);
  }

  /** Returns a group that distributes the given number of slots among its members. */
  public static TestGroup sharded(int slots) {
    return of(GroupMode.SHARDED, slots);
  }

  private static TestGroup of(GroupMode mode, int slots) {
    FailoverPolicy defaults = FailoverPolicy.DEFAULT;
    FailoverPolicy withoutCoolDown =
        new FailoverPolicy(
            defaults.kind(),
            defaults.disconnectGraceMillis(),
            defaults.lockDelayMillis(),
            /* coolDownMillis= */ 0,
            defaults.flapBudget(),
            defaults.flapWindowMillis(),
            defaults.failback(),
            defaults.onCoordinatorLoss());
    return new TestGroup(
        GroupSpec.of(mode, slots)
            .withTtlMillis(TTL.toMillis())
            .withFailover(withoutCoolDown)
            .withSettings(
                GroupSetting.GATHER.appliesTo(mode) ? Map.of(GroupSetting.GATHER, 0L) : Map.of()));
  }

  /** Returns a copy with the given TTL, which must be at most one minute. */
  public TestGroup ttl(Duration ttl) {
    return new TestGroup(spec.withTtlMillis(ttl.toMillis()));
  }

  /**
   * Returns a copy with the given deadlines.
   *
   * @param promote the {@code promote-deadline}, which limits {@code onActive} if another member
   *     could take over
   * @param demote the {@code demote-deadline}, which limits a graceful stop and its {@code
   *     onPassive}
   */
  public TestGroup deadlines(Duration promote, Duration demote) {
    return new TestGroup(spec.withTimes(spec.ttlMillis(), promote.toMillis(), demote.toMillis()));
  }

  /**
   * Returns a copy with {@code on-demote-deadline: abort}, so that a handover that exceeds the
   * deadline is aborted instead of forced.
   */
  public TestGroup abortAtDemoteDeadline() {
    return with(GroupSetting.ON_DEMOTE_DEADLINE, ABORT);
  }

  /**
   * Returns a copy with {@code replication: asynchronous}. Its waits for positions last a minute,
   * so use {@link TestCluster#advanceTime} to end them. The TTL, the deadlines and the gathering
   * stay as they are, and the other defaults are those of a real group with replication.
   */
  public TestGroup asynchronousReplication() {
    return replication(ASYNCHRONOUS);
  }

  /**
   * Returns a copy with {@code replication: synchronous}, and the waits of {@link
   * #asynchronousReplication}.
   */
  public TestGroup synchronousReplication() {
    return replication(SYNCHRONOUS);
  }

  /**
   * Returns a copy with {@code min-in-sync}: the number of copies that must have a write before it
   * is acknowledged, including the primary's. It requires {@link #synchronousReplication}.
   */
  public TestGroup minInSync(int copies) {
    return with(GroupSetting.MIN_IN_SYNC, copies);
  }

  /** Returns a copy with {@code max-in-sync}: the largest in-sync set, including the primary. */
  public TestGroup maxInSync(int copies) {
    return with(GroupSetting.MAX_IN_SYNC, copies);
  }

  /**
   * Returns a copy with {@code retain-absent}: how long the primary retains its log for a member
   * that has left. Use {@link TestCluster#advanceTime} to end that time.
   */
  public TestGroup retainAbsent(Duration time) {
    return with(GroupSetting.RETAIN_ABSENT, time.toMillis());
  }

  /**
   * Returns a copy with {@code stall-timeout}: how long a primary that cannot commit keeps its
   * role.
   */
  public TestGroup stallTimeout(Duration time) {
    return with(GroupSetting.STALL_TIMEOUT, time.toMillis());
  }

  /**
   * Returns a copy with {@code last-standby-timeout}: how long writes wait for the last synchronous
   * standby while it makes no progress.
   */
  public TestGroup lastStandbyTimeout(Duration time) {
    return with(GroupSetting.LAST_STANDBY_TIMEOUT, time.toMillis());
  }

  /** Returns a copy with {@code max-silence}: how long work may give no sign of progress. */
  public TestGroup maxSilence(Duration time) {
    return with(GroupSetting.MAX_SILENCE, time.toMillis());
  }

  private TestGroup replication(long mode) {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    settings.put(GroupSetting.REPLICATION, mode);
    settings.put(GroupSetting.POSITION_WAIT, TTL.toMillis());
    settings.put(GroupSetting.CATCH_UP_DEADLINE, TTL.toMillis());
    GroupSpec real = ReplicatedDefaults.defaultsFor(ReplicationMode.SYNCHRONOUS);
    settings.putIfAbsent(GroupSetting.STALL_TIMEOUT, real.setting(GroupSetting.STALL_TIMEOUT));
    return new TestGroup(
        ReplicatedDefaults.countProgress(spec.withSettings(settings))
            .withMaxLag(real.preference().maxLag()));
  }

  private TestGroup with(GroupSetting setting, long value) {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    settings.put(setting, value);
    return new TestGroup(spec.withSettings(settings));
  }

  GroupSpec spec() {
    return spec;
  }
}
