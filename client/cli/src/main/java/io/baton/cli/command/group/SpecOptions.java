package io.baton.cli.command.group;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.WireField;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.Replication;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that set fields of a group's spec. */
public final class SpecOptions {
  @Option(
      names = "--ttl",
      paramLabel = "DURATION",
      description = "Lease TTL: how long a member keeps its lease without renewing it.")
  Duration ttl = Duration.ZERO;

  @Option(
      names = "--promote-deadline",
      paramLabel = "DURATION",
      description =
          "How long a start may take, unless it makes progress or earlier ones took longer.")
  Duration promote = Duration.ZERO;

  @Option(
      names = "--demote-deadline",
      paramLabel = "DURATION",
      description = "How long a planned handover waits for the holder to stop; at most 24h.")
  Duration demote = Duration.ZERO;

  @Option(
      names = "--on-demote-deadline",
      paramLabel = "ACTION",
      converter = ActionConverter.class,
      description = "What happens at the demote deadline: force the stop, or abort the handover.")
  OnDemoteDeadline onDemoteDeadline = OnDemoteDeadline.ON_DEMOTE_DEADLINE_UNSPECIFIED;

  @Option(
      names = "--on-coordinator-loss",
      paramLabel = "POLICY",
      converter = CoordinatorLossConverter.class,
      description =
          "What a holder does if no coordinator responds: stop, hold-if-fenced, or"
              + " hold-if-peers-agree (first give every member --survive-outages).")
  CoordinatorLoss onCoordinatorLoss = CoordinatorLoss.COORDINATOR_LOSS_UNSPECIFIED;

  @Option(
      names = "--max-silence",
      paramLabel = "DURATION",
      converter = MaxSilenceConverter.class,
      description = "How long work may show no progress before it has failed; 0s for no limit.")
  @Nullable Long maxSilenceMillis;

  @Option(
      names = "--cross-zone-failover",
      paramLabel = "MODE",
      converter = CrossZoneConverter.class,
      description = "How a slot moves to another zone: automatic, or manual (only by an operator).")
  CrossZoneFailover crossZoneFailover = CrossZoneFailover.CROSS_ZONE_FAILOVER_UNSPECIFIED;

  @Option(
      names = "--lock-delay",
      paramLabel = "DURATION",
      converter = LockDelayConverter.class,
      description =
          "How long a slot, lock or job stays free if its holder did not report that it had stopped.")
  @Nullable Long lockDelayMillis;

  @Option(
      names = "--replication",
      paramLabel = "MODE",
      converter = ReplicationConverter.class,
      description = "How the members replicate their data: none, asynchronous or synchronous.")
  Replication replication = Replication.REPLICATION_UNSPECIFIED;

  @Option(
      names = "--position-wait",
      paramLabel = "DURATION",
      description = "With replication, how long a failover waits for fresh positions.")
  Duration positionWait = Duration.ZERO;

  @Option(
      names = "--catch-up-deadline",
      paramLabel = "DURATION",
      description =
          "With replication, how long a planned handover waits for its target to catch up.")
  Duration catchUpDeadline = Duration.ZERO;

  @Option(
      names = "--sync-timeout",
      paramLabel = "DURATION",
      description =
          "How long a synchronous standby may hold up writes before it leaves the in-sync set.")
  Duration syncTimeout = Duration.ZERO;

  @Option(
      names = "--last-standby-timeout",
      paramLabel = "DURATION",
      converter = LastStandbyTimeoutConverter.class,
      description =
          "Keep the last synchronous standby until it has made no progress for this long; 0s for off.")
  @Nullable Long lastStandbyTimeoutMillis;

  @Option(
      names = "--min-in-sync",
      paramLabel = "N",
      converter = CountConverter.class,
      description = "Copies that must have a write before it is acknowledged, with the primary's.")
  @Nullable Long minInSync;

  @Option(
      names = "--max-in-sync",
      paramLabel = "N",
      converter = CountConverter.class,
      description = "Maximum size of the in-sync set, with the primary.")
  @Nullable Long maxInSync;

  @Option(
      names = "--retain-absent",
      paramLabel = "DURATION",
      description = "How long the primary retains its log for a member that has left.")
  Duration retainAbsent = Duration.ZERO;

  @Option(
      names = "--deadlines",
      paramLabel = "KIND",
      converter = DeadlinesConverter.class,
      description = "With replication: fixed, or progress (deadlines limit the time without it).")
  Deadlines deadlines = Deadlines.DEADLINES_UNSPECIFIED;

  @Option(
      names = "--stall-timeout",
      paramLabel = "DURATION",
      converter = StallTimeoutConverter.class,
      description = "How long a primary that cannot commit keeps its role; 0s for no limit.")
  @Nullable Long stallTimeoutMillis;

  /** Accepts the same words as a group file. */
  static final class DeadlinesConverter implements ITypeConverter<Deadlines> {
    @Override
    public Deadlines convert(String text) {
      return parse(GroupKey.DEADLINES, text).getDeadlines();
    }
  }

  /** Accepts the same durations as a group file, which include 0s. */
  static final class StallTimeoutConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return parse(GroupKey.STALL_TIMEOUT, text).getStallTimeoutMillis();
    }
  }

  /** Accepts the same durations as a group file, which include 0s. */
  static final class LastStandbyTimeoutConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return parse(GroupKey.LAST_STANDBY_TIMEOUT, text).getLastStandbyTimeoutMillis();
    }
  }

  /** Accepts the same durations as a group file, which include 0s. */
  static final class MaxSilenceConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return parse(GroupKey.MAX_SILENCE, text).getMaxSilenceMillis();
    }
  }

  /** Accepts the same numbers of copies as a group file. */
  static final class CountConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return parse(GroupKey.MIN_IN_SYNC, text).getMinInSync();
    }
  }

  /** Accepts the same words as a group file. */
  static final class CrossZoneConverter implements ITypeConverter<CrossZoneFailover> {
    @Override
    public CrossZoneFailover convert(String text) {
      return parse(GroupKey.CROSS_ZONE_FAILOVER, text).getCrossZoneFailover();
    }
  }

  /** Accepts the same durations as a group file, which include 0s. */
  static final class LockDelayConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return parse(GroupKey.LOCK_DELAY, text).getFailover().getLockDelayMillis();
    }
  }

  /** Accepts the same words as a group file. */
  static final class ActionConverter implements ITypeConverter<OnDemoteDeadline> {
    @Override
    public OnDemoteDeadline convert(String text) {
      return parse(GroupKey.ON_DEMOTE_DEADLINE, text).getOnDemoteDeadline();
    }
  }

  /** Accepts the same words as a group file. */
  static final class ReplicationConverter implements ITypeConverter<Replication> {
    @Override
    public Replication convert(String text) {
      return parse(GroupKey.REPLICATION, text).getReplication();
    }
  }

  /** Accepts the same words as a group file. */
  static final class CoordinatorLossConverter implements ITypeConverter<CoordinatorLoss> {
    @Override
    public CoordinatorLoss convert(String text) {
      return parse(GroupKey.ON_COORDINATOR_LOSS, text).getFailover().getOnCoordinatorLoss();
    }
  }

  /** Returns a spec in which only the key is set. */
  static GroupSpec parse(GroupKey key, String text) {
    try {
      GroupSpec.Builder spec = GroupSpec.newBuilder();
      WireField.of(key).read(spec, text);
      return spec.build();
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(String.valueOf(invalid.getMessage()));
    }
  }

  boolean isEmpty() {
    return spec().equals(GroupSpec.getDefaultInstance());
  }

  public GroupSpec spec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    if (onDemoteDeadline != OnDemoteDeadline.ON_DEMOTE_DEADLINE_UNSPECIFIED) {
      spec.setOnDemoteDeadline(onDemoteDeadline);
    }
    if (crossZoneFailover != CrossZoneFailover.CROSS_ZONE_FAILOVER_UNSPECIFIED) {
      spec.setCrossZoneFailover(crossZoneFailover);
    }
    if (onCoordinatorLoss != CoordinatorLoss.COORDINATOR_LOSS_UNSPECIFIED) {
      spec.getFailoverBuilder().setOnCoordinatorLoss(onCoordinatorLoss);
    }
    if (lockDelayMillis != null) {
      spec.getFailoverBuilder().setLockDelayMillis(lockDelayMillis);
    }
    if (replication != Replication.REPLICATION_UNSPECIFIED) {
      spec.setReplication(replication);
    }
    if (!positionWait.isZero()) {
      spec.setPositionWaitMillis(positionWait.toMillis());
    }
    if (!catchUpDeadline.isZero()) {
      spec.setCatchUpDeadlineMillis(catchUpDeadline.toMillis());
    }
    if (!syncTimeout.isZero()) {
      spec.setSyncTimeoutMillis(syncTimeout.toMillis());
    }
    if (minInSync != null) {
      spec.setMinInSync(minInSync);
    }
    if (maxInSync != null) {
      spec.setMaxInSync(maxInSync);
    }
    if (!retainAbsent.isZero()) {
      spec.setRetainAbsentMillis(retainAbsent.toMillis());
    }
    if (deadlines != Deadlines.DEADLINES_UNSPECIFIED) {
      spec.setDeadlines(deadlines);
    }
    if (maxSilenceMillis != null) {
      spec.setMaxSilenceMillis(maxSilenceMillis);
    }
    if (lastStandbyTimeoutMillis != null) {
      spec.setLastStandbyTimeoutMillis(lastStandbyTimeoutMillis);
    }
    if (stallTimeoutMillis != null) {
      spec.setStallTimeoutMillis(stallTimeoutMillis);
    }
    return spec.setTtlMillis(ttl.toMillis())
        .setPromoteMillis(promote.toMillis())
        .setDemoteMillis(demote.toMillis())
        .build();
  }
}
