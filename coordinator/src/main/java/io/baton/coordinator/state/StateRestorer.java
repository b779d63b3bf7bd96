package io.baton.coordinator.state;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.LockEpoch;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rule 20: how a cluster goes on from a state of its past. Whatever happened after that state is
 * unknown: anybody may hold any lease, for the longest TTL, under an epoch that it does not show.
 */
public final class StateRestorer {
  private static final Entity.Key HOLD = PendingDelay.keyOf("", PendingDelay.Kind.RESTORE, 0);
  private static final Set<PendingDelay.Kind> KEPT =
      EnumSet.of(PendingDelay.Kind.PAUSE, PendingDelay.Kind.FLAP, PendingDelay.Kind.CALM);
  private static final Actor CAUTION = new Actor("restore", "its last active may still be at work");

  private StateRestorer() {}

  /**
   * Above all that the cluster can have reached, also by another restore: none makes a million
   * changes a second.
   */
  public static long firstRevision(long old, long unixSeconds) {
    return isBehind(unixSeconds, old) ? old + (1L << 32) : unixSeconds << 20;
  }

  /** Whether that clock is of no use: an earlier restore has had a later one. */
  public static boolean isBehind(long unixSeconds, long revision) {
    return unixSeconds << 20 <= revision;
  }

  /**
   * How long nothing is granted: the longest TTL there can be, or a TTL with its lock delay, and 1
   * % for drift.
   */
  public static long holdMillis(ClusterState state) {
    long longest =
        state.groups().values().stream()
            .map(group -> group.info().spec())
            .mapToLong(spec -> spec.ttlMillis() + spec.failover().lockDelayMillis())
            .reduce(state.cluster().maxTtlMillis(), Math::max);
    return longest + longest / 100;
  }

  /** Whether its active may work on without coordinators, so that no time proves it stopped. */
  public static boolean needsPause(ClusterState state, Group group) {
    return state.agreement(group.info().name()) != null
        || group.info().spec().failover().onCoordinatorLoss()
            != FailoverPolicy.CoordinatorLoss.STOP;
  }

  /**
   * What the new coordinators begin with: no sessions, members, leases, locks or coordinators, and
   * no id, so that nobody is served before {@link ClusterCommand.Restore}.
   */
  public static ClusterState seed(ClusterState old) {
    ClusterInfo info = old.cluster();
    int level = Math.max(FeatureLevel.SECOND, info.featureLevel());
    List<Entity> kept = new ArrayList<>();
    kept.add(
        info.founded("", info.maxTtlMillis(), info.defaultTtlMillis(), info.firstRevision())
            .compactedAt(info.revision())
            .suspectedIn(0)
            .raised(level, FeatureLevel.version(level)));
    for (Group group : old.groups().values()) {
      GroupInfo own = group.info();
      kept.add(
          needsPause(old, group)
              ? own.with(own.operating().pause(new PauseRecord(info.revision(), CAUTION)))
              : own);
      if (!own.spec().mode().growsWithMembers()) {
        group.slots().values().stream()
            .filter(slot -> slot.index() < own.spec().slots())
            .forEach(slot -> kept.add(freed(old, slot)));
      }
    }
    old.waits().stream().filter(wait -> goesOn(old, wait)).forEach(kept::add);
    kept.addAll(old.hostDrains().values());
    kept.addAll(old.chronicles().values());
    kept.add(old.access());
    old.entity(LockEpoch.KEY).ifPresent(any -> kept.add(old.locks().epoch().restored()));
    return ClusterState.restore(kept.stream());
  }

  private static boolean goesOn(ClusterState old, PendingDelay wait) {
    Group group = old.group(wait.group());
    return KEPT.contains(wait.kind())
        && !(wait.kind() == PendingDelay.Kind.PAUSE && group != null && needsPause(old, group));
  }

  /** Nobody counts as its last holder, who would get it back where failover is manual. */
  private static Slot freed(ClusterState old, Slot slot) {
    Lease lease = slot.lease();
    Slot.Handover before = slot.handover();
    long position =
        Math.max(
            before == null ? 0 : before.position(),
            lease == null
                ? 0
                : old.sessionThatExists(lease.session()).progress(slot.group()).position());
    return slot.free(
        new Slot.Handover("", 0, 0, Cause.FREE_SLOT, "", position, false, false, null));
  }

  /** Why no slot of the group is granted, whatever an operator says of it; or null. */
  public static @Nullable FailoverRule holdingBack(ClusterState state, String group) {
    if (isOldCopy(state, group)) {
      return FailoverRule.OLD_COPY;
    }
    return state.waitOf(HOLD) == null ? null : FailoverRule.RESTORED;
  }

  public static boolean isOldCopy(ClusterState state, String group) {
    return state.waitOf(PendingDelay.keyOf(group, PendingDelay.Kind.OLD_COPY, 0)) != null;
  }
}
