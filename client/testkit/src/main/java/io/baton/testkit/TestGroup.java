package io.baton.testkit;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * What kind of group a test wants. It differs from a real one's defaults so that a test neither
 * waits nor minds a slow machine: its TTL is a minute, it has no cool-down, and it does not wait
 * for its first members.
 */
public final class TestGroup {
  private static final Duration TTL = Duration.ofMinutes(1);

  /** The number of ON_DEMOTE_DEADLINE_ABORT in the gRPC API, which is the setting's value. */
  private static final long ABORT = 2;

  private final GroupSpec spec;

  private TestGroup(GroupSpec spec) {
    this.spec = spec;
  }

  /** One member is active. */
  public static TestGroup activePassive() {
    return of(GroupMode.ACTIVE_PASSIVE, 1);
  }

  /** So many members are active. */
  public static TestGroup nActive(int count) {
    return of(GroupMode.N_ACTIVE, count);
  }

  /** Every member that is ready is active. */
  public static TestGroup allActive() {
    return of(GroupMode.ALL_ACTIVE, 0);
  }

  /** So many slots are shared out. */
  public static TestGroup sharded(int slots) {
    return of(GroupMode.SHARDED, slots);
  }

  private static TestGroup of(GroupMode mode, int slots) {
    FailoverPolicy usual = FailoverPolicy.DEFAULT;
    FailoverPolicy atOnce =
        new FailoverPolicy(
            usual.kind(),
            usual.disconnectGraceMillis(),
            usual.lockDelayMillis(),
            /* coolDownMillis= */ 0,
            usual.flapBudget(),
            usual.flapWindowMillis(),
            usual.failback(),
            usual.onCoordinatorLoss());
    return new TestGroup(
        GroupSpec.of(mode, slots)
            .withTtlMillis(TTL.toMillis())
            .withFailover(atOnce)
            .withSettings(
                GroupSetting.GATHER.isFor(mode) ? Map.of(GroupSetting.GATHER, 0L) : Map.of()));
  }

  /** The same with another TTL, a minute at most. */
  public TestGroup ttl(Duration ttl) {
    return new TestGroup(spec.withTtlMillis(ttl.toMillis()));
  }

  /** The same with other times for onActive and onPassive. */
  public TestGroup deadlines(Duration promote, Duration demote) {
    return new TestGroup(spec.withTimes(spec.ttlMillis(), promote.toMillis(), demote.toMillis()));
  }

  /** The same with {@code on-demote-deadline: abort}: a handover that takes too long fails. */
  public TestGroup abortAtDemoteDeadline() {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    settings.put(GroupSetting.ON_DEMOTE_DEADLINE, ABORT);
    return new TestGroup(spec.withSettings(settings));
  }

  GroupSpec spec() {
    return spec;
  }
}
