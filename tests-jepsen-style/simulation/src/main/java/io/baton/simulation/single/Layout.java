package io.baton.simulation.single;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.FailoverPolicy.CoordinatorLoss;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.GroupKey;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.Replication;
import io.baton.simulation.Feature;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The group into which a single fault is injected. Its settings are the defaults, unless the layout
 * changes them.
 */
public record Layout(String name, int members, GroupSpec spec, Set<Feature> features) {
  static final long LONG_TTL_MILLIS = 10_000;
  static final long LOCK_DELAY_MILLIS = 3_000;

  static final Layout PLAIN = of("active-passive", 3, GroupSpec.DEFAULT);
  static final Layout N_ACTIVE = of("n-active", 4, GroupSpec.of(GroupMode.N_ACTIVE, 2));
  static final Layout SHARDED = of("sharded", 3, GroupSpec.of(GroupMode.SHARDED, 12));
  static final Layout ALL_ACTIVE = of("all-active", 3, GroupSpec.of(GroupMode.ALL_ACTIVE, 0));
  static final Layout MINIMAL_AGENTS =
      of("minimal-agents", 3, GroupSpec.DEFAULT).with(Feature.MINIMAL_AGENTS);
  static final Layout WITNESSES = of("witnesses", 3, GroupSpec.DEFAULT).with(Feature.WITNESSES);
  static final Layout FENCED = of("fenced", 3, policy(0, CoordinatorLoss.HOLD_IF_FENCED));
  static final Layout PEERS =
      of("peers", 3, policy(0, CoordinatorLoss.HOLD_IF_PEERS_AGREE)).with(Feature.OUTAGES);
  static final Layout LOCK_DELAY =
      of("lock-delay", 3, policy(LOCK_DELAY_MILLIS, CoordinatorLoss.STOP));
  static final Layout ZONES =
      of("zones", 4, GroupSpec.DEFAULT)
          .with(Feature.ZONES)
          .with(
              GroupSetting.CROSS_ZONE_FAILOVER, CrossZoneFailover.CROSS_ZONE_FAILOVER_MANUAL_VALUE);
  static final Layout LONG_TTL =
      of("long-ttl", 3, GroupSpec.DEFAULT.withTtlMillis(LONG_TTL_MILLIS));
  static final Layout LARGE = of("large", 18, LONG_TTL.spec);
  static final Layout LARGE_MINIMAL =
      of("large-minimal", 18, LONG_TTL.spec).with(Feature.MINIMAL_AGENTS);
  static final Layout ASYNCHRONOUS =
      replicated("asynchronous", 3, Replication.REPLICATION_ASYNCHRONOUS);
  static final Layout SYNCHRONOUS =
      replicated("synchronous", 3, Replication.REPLICATION_SYNCHRONOUS);
  static final Layout PAIR = replicated("pair", 2, Replication.REPLICATION_ASYNCHRONOUS);
  static final Layout SYNCHRONOUS_PAIR =
      replicated("synchronous-pair", 2, Replication.REPLICATION_SYNCHRONOUS);

  static final Layout SYNCHRONOUS_PEERS =
      of("synchronous-peers", 2, policy(0, CoordinatorLoss.HOLD_IF_PEERS_AGREE))
          .replicating(Replication.REPLICATION_SYNCHRONOUS)
          .with(Feature.OUTAGES);

  /** Planned handovers wait for the holder. */
  static final Layout GRACEFUL = of("graceful", 3, GroupSpec.DEFAULT).with(Feature.HANDOVERS);

  private static Layout of(String name, int members, GroupSpec spec) {
    return new Layout(name, members, spec, Set.of());
  }

  private static Layout replicated(String name, int members, Replication mode) {
    return of(name, members, GroupSpec.DEFAULT).replicating(mode);
  }

  /** Keeps the TTL and the deadlines, so that a row's bound is the same for all layouts. */
  private Layout replicating(Replication mode) {
    return with(Feature.REPLICATION)
        .with(GroupSetting.REPLICATION, mode.getNumber())
        .with(GroupSetting.DEADLINES, Deadlines.DEADLINES_PROGRESS_VALUE)
        .with(GroupSetting.LAST_STANDBY_TIMEOUT, GroupKey.LAST_STANDBY_TIMEOUT.replicatedDefault())
        .with(GroupSetting.STALL_TIMEOUT, GroupKey.STALL_TIMEOUT.replicatedDefault());
  }

  private static GroupSpec policy(long lockDelayMillis, CoordinatorLoss loss) {
    FailoverPolicy usual = FailoverPolicy.DEFAULT;
    return GroupSpec.DEFAULT.withFailover(
        new FailoverPolicy(
            usual.kind(),
            usual.disconnectGraceMillis(),
            lockDelayMillis,
            usual.coolDownMillis(),
            usual.flapBudget(),
            usual.flapWindowMillis(),
            usual.failback(),
            loss));
  }

  Layout with(Feature feature) {
    Set<Feature> more = new HashSet<>(features);
    more.add(feature);
    return new Layout(name, members, spec, Set.copyOf(more));
  }

  private Layout with(GroupSetting setting, long value) {
    Map<GroupSetting, Long> settings = new HashMap<>(spec.settings());
    settings.put(setting, value);
    return new Layout(name, members, spec.withSettings(settings), features);
  }

  /** Returns a copy with {@code on-demote-deadline: abort}. */
  Layout aborting() {
    return with(GroupSetting.ON_DEMOTE_DEADLINE, OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT_VALUE);
  }
}
