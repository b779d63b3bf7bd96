package io.baton.coordinator.state;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.incident.RestoredIncidents;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.HomeZones;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a cluster to continue from an earlier state. Everything that happened after that state
 * is unknown: any member may hold any lease, for up to the longest TTL, under an epoch that the
 * state does not contain. A restore therefore skips all epochs that may have been used, and grants
 * nothing for the longest TTL (protocol rule 20).
 *
 * <p>An operator can vouch that the unknown changes raised no TTL or lock delay. Each restored
 * group then waits only for its own, which still outlasts the leases and locks of surviving
 * members. A group that is created later waits in full, because the old cluster may have had it
 * with any TTL.
 *
 * <p>The first revision comes from the wall clock unless that is behind. With a fixed increment,
 * two restores of one backup could start at the same revision. The wait does not count from the
 * outage, because safety would then depend on a time that an operator types.
 */
public final class StateRestorer {
  /** The number of the cluster-wide delay that blocks only the groups created after it began. */
  static final long NEW_GROUPS_DELAY = 1;

  static final Entity.Key RESTORE_DELAY_KEY = PendingDelay.keyOf("", PendingDelay.Kind.RESTORE, 0);
  private static final Set<PendingDelay.Kind> KEPT_DELAY_KINDS =
      EnumSet.of(
          PendingDelay.Kind.PAUSE,
          PendingDelay.Kind.DRAIN,
          PendingDelay.Kind.FLAP,
          PendingDelay.Kind.CALM);
  private static final Actor RESTORE_ACTOR =
      new Actor("restore", "its last active may still be at work");

  private StateRestorer() {}

  /**
   * Returns a first revision that is higher than any the cluster can have reached, even after
   * another restore. This relies on no cluster making a million changes per second.
   */
  public static long firstRevision(long old, long unixSeconds) {
    return isClockBehind(unixSeconds, old) ? old + (1L << 32) : unixSeconds << 20;
  }

  /**
   * Returns whether the wall clock is too far behind to derive a revision from it, because an
   * earlier restore used a later time.
   */
  public static boolean isClockBehind(long unixSeconds, long revision) {
    return unixSeconds << 20 <= revision;
  }

  /**
   * Returns how long no lease is granted after a restore: the cluster's maximum TTL or the longest
   * TTL plus lock delay of any group, whichever is longer, plus 1% for clock drift.
   */
  public static long holdMillis(ClusterState state) {
    long longest =
        state.groups().values().stream()
            .map(group -> group.info().spec())
            .mapToLong(spec -> spec.ttlMillis() + spec.failover().lockDelayMillis())
            .reduce(state.cluster().maxTtlMillis(), Math::max);
    return withDrift(longest);
  }

  /**
   * Returns how long a group grants nothing after a restore for which an operator has vouched: the
   * longest TTL that its members may be using, plus its lock delay, plus 1% for clock drift.
   */
  public static long shortHoldMillis(Group group) {
    GroupInfo info = group.info();
    long ttlMillis =
        info.holds().stream()
            .mapToLong(GroupInfo.Hold::oldTtlMillis)
            .reduce(info.spec().ttlMillis(), Math::max);
    return withDrift(ttlMillis + info.spec().failover().lockDelayMillis());
  }

  private static long withDrift(long millis) {
    return millis + millis / 100;
  }

  /**
   * Returns whether the group must be paused after a restore. That is the case if its active member
   * may keep running without coordinators, so that no timeout proves that it has stopped.
   */
  public static boolean needsPause(ClusterState state, Group group) {
    return state.agreement(group.info().name()) != null
        || group.info().spec().failover().onCoordinatorLoss()
            != FailoverPolicy.CoordinatorLoss.STOP;
  }

  /** Returns whether a restore of this state lets the group's holder claim its lease. */
  public static boolean awaitsClaim(ClusterState state, Group group) {
    String name = group.info().name();
    return state.cluster().has(ReplayRule.LEASE_CLAIMS)
        && (state.agreement(name) != null
            || ClaimRules.isAwaitedAfterRestore(state, name)
            || PromiseRules.isHolderGivenUp(state, name)
            || group.info().spec().failover().onCoordinatorLoss()
                == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE);
  }

  /** Pauses a group until its holder's claim. An operator's pause stays, and outlasts the claim. */
  static GroupInfo pausedForClaim(GroupInfo info, long revision) {
    return info.operating().pause() == null ? paused(info, revision) : info;
  }

  private static GroupInfo paused(GroupInfo info, long revision) {
    return info.with(info.operating().pause(new PauseRecord(revision, RESTORE_ACTOR)));
  }

  public static boolean isPausedByRestore(Group group) {
    PauseRecord pause = group.info().operating().pause();
    return pause != null && pause.actor().equals(RESTORE_ACTOR);
  }

  /**
   * Returns the initial state of the new coordinators. It has no sessions, members, leases or
   * coordinators, and of the locks only persistent claims and minimum hold times. It has no cluster
   * id either, so that no client is served before {@link ClusterCommand.Restore} is applied.
   *
   * @param nowMillis the wall clock, which only decides {@link #skipsLockEpochs}
   * @param minLockEpoch the epoch above which lock epochs continue, or 0. Neither the backup nor
   *     the clock can tell how far a wrong clock has advanced them since the backup.
   */
  public static ClusterState seed(ClusterState old, long nowMillis, long minLockEpoch) {
    ClusterInfo info = old.cluster();
    int level = Math.max(ReplayRule.RESTORES.level(), info.featureLevel());
    List<Entity> kept = new ArrayList<>();
    kept.add(
        info.bootstrapped("", info.maxTtlMillis(), info.defaultTtlMillis(), info.firstRevision())
            .compactedAt(info.revision())
            .withSuspectedTerm(0)
            .withFeatureLevel(level, FeatureLevel.version(level)));
    for (Group group : old.groups().values()) {
      GroupInfo groupInfo = group.info();
      if (awaitsClaim(old, group)) {
        kept.add(pausedForClaim(groupInfo, info.revision()));
        kept.add(
            new PendingDelay(
                groupInfo.name(),
                PendingDelay.Kind.RESTORED_CLAIM,
                0,
                info.revision(),
                PendingDelay.FOREVER_MILLIS));
      } else {
        kept.add(needsPause(old, group) ? paused(groupInfo, info.revision()) : groupInfo);
      }
      ReplicatedData data = group.replication();
      if (data != null) {
        kept.add(data.asUnverified(info.revision()));
      }
      if (!groupInfo.spec().mode().hasSlotPerMember()) {
        group.slots().values().stream()
            .filter(slot -> slot.index() < groupInfo.spec().slots())
            .forEach(slot -> kept.add(restored(old, group, slot)));
      }
    }
    old.pendingDelays().stream().filter(delay -> survivesRestore(old, delay)).forEach(kept::add);
    kept.addAll(old.hostDrains().values());
    kept.addAll(old.zoneDrains().values());
    kept.addAll(old.historyRetentions().values());
    kept.addAll(old.lifetimes().all());
    kept.addAll(RestoredIncidents.of(old));
    kept.add(old.access());
    old.jobs().all().forEach(kept::add);
    kept.addAll(restoredClaims(old));
    LockEpoch epoch = old.locks().epoch();
    if (!epoch.equals(LockEpoch.NONE) && skipsLockEpochs(old, nowMillis)) {
      epoch = epoch.restored();
    }
    if (minLockEpoch > epoch.last()) {
      // Later claims may have had epochs that the operator has not seen.
      epoch = new LockEpoch(minLockEpoch).restored();
    }
    if (!epoch.equals(LockEpoch.NONE)) {
      kept.add(epoch);
    }
    return ClusterState.restore(kept.stream());
  }

  /**
   * Returns whether the seed skips a fixed number of lock epochs. Every restore of the backup would
   * skip to the same epoch, so that is done only if the clock has not passed the backup's epochs.
   * From level 4 on, the restore command advances the epoch instead.
   */
  public static boolean skipsLockEpochs(ClusterState old, long nowMillis) {
    return !old.cluster().has(ReplayRule.RESTORE_ADVANCES_LOCK_EPOCHS)
        && old.locks().epoch().last() >= LockEpoch.NONE.next(nowMillis);
  }

  /**
   * Returns whether an earlier restore of this state, if it skipped lock epochs, is still ahead of
   * the clock. Releases before 0.4.0 always skipped them.
   */
  public static boolean mayTrailEarlierRestore(ClusterState old, long nowMillis) {
    return !old.cluster().has(ReplayRule.RESTORE_ADVANCES_LOCK_EPOCHS)
        && old.locks().epoch().restored().last() >= LockEpoch.NONE.next(nowMillis);
  }

  /**
   * Returns the claims that keep their place after a restore. A held lock is treated as if its
   * session had expired. The leader ends those that are already overdue, because the seed must not
   * depend on when each coordinator is restored.
   */
  private static List<LockClaimState> restoredClaims(ClusterState old) {
    return old.locks().claims().stream()
        .filter(claim -> claim.phase() != LockClaimState.Phase.WAITING)
        .filter(claim -> claim.persistence() != null || claim.restMillis() > 0)
        .map(claim ->
            claim.persistence() != null
                ? claim.orphaned()
                : claim.inMinHold(claim.restMillis(), claim.restEndMillis()))
        .toList();
  }

  private static boolean survivesRestore(ClusterState old, PendingDelay delay) {
    Group group = old.group(delay.group());
    return KEPT_DELAY_KINDS.contains(delay.kind())
        && !(delay.kind() == PendingDelay.Kind.PAUSE
            && group != null
            && needsPause(old, group)
            && !awaitsClaim(old, group));
  }

  /**
   * A slot that has never been held stays so, or a group for jobs and locks would count as down. It
   * may have had a holder since the backup, which matters only if an operator chooses the next one.
   */
  private static Slot restored(ClusterState old, Group group, Slot slot) {
    boolean staysUnused =
        slot.lease() == null
            && slot.handover() == null
            && group.info().spec().failover().kind() == FailoverPolicy.Kind.AUTOMATIC
            && !HomeZones.applyTo(group)
            && old.cluster().has(ReplayRule.RESTORE_KEEPS_UNUSED_SLOTS);
    return staysUnused ? slot : freed(old, slot).withHome(HomeZones.afterRestore(group, slot));
  }

  /**
   * Returns the slot without a lease and without a last holder, because under manual failover the
   * last holder would get the slot back.
   */
  private static Slot freed(ClusterState old, Slot slot) {
    Lease lease = slot.lease();
    Slot.Handover before = slot.handover();
    long position =
        Math.max(
            before == null ? 0 : before.position(),
            lease == null
                ? 0
                : old.requireSession(lease.session()).progress(slot.group()).position());
    return slot.withMove(null)
        .free(new Slot.Handover("", 0, 0, ChangeCause.FREE_SLOT, "", position, false, false, null));
  }

  /**
   * Returns the rule that blocks all grants in the group, even those that an operator requests, or
   * null if there is none.
   */
  public static @Nullable FailoverRule blockingRule(ClusterState state, String group) {
    if (isRolledBack(state, group)) {
      return FailoverRule.OLD_COPY;
    }
    return awaitsOldLeases(state, group) ? FailoverRule.RESTORED : null;
  }

  private static boolean awaitsOldLeases(ClusterState state, String name) {
    return waitForOldLeases(state, name) != null;
  }

  /** Returns the delay that blocks the group's grants after a restore, or null if there is none. */
  public static @Nullable PendingDelay waitForOldLeases(ClusterState state, String name) {
    PendingDelay wait = state.pendingDelay(RESTORE_DELAY_KEY);
    if (wait == null) {
      wait = state.pendingDelay(PendingDelay.keyOf(name, PendingDelay.Kind.RESTORE, 0));
    }
    if (wait != null) {
      return wait;
    }
    PendingDelay newGroups =
        state.pendingDelay(PendingDelay.keyOf("", PendingDelay.Kind.RESTORE, NEW_GROUPS_DELAY));
    if (newGroups == null) {
      return null;
    }
    Group group = state.group(name);
    return group == null || group.info().createdRevision() > newGroups.revision()
        ? newGroups
        : null;
  }

  /**
   * Returns whether the state was itself restored so recently that leases of an even earlier
   * cluster may be valid. The groups' TTLs do not bound those leases.
   */
  public static boolean awaitsEarlierRestore(ClusterState state) {
    return state.pendingDelays().stream()
        .anyMatch(delay -> delay.kind() == PendingDelay.Kind.RESTORE);
  }

  /** Returns whether the maximum TTL has yet to pass since a restore, even if groups wait less. */
  public static boolean awaitsOldCluster(ClusterState state) {
    return state.pendingDelay(RESTORE_DELAY_KEY) != null
        || state.pendingDelay(PendingDelay.keyOf("", PendingDelay.Kind.RESTORE, NEW_GROUPS_DELAY))
            != null;
  }

  public static boolean isRolledBack(ClusterState state, String group) {
    return state.pendingDelay(PendingDelay.keyOf(group, PendingDelay.Kind.OLD_COPY, 0)) != null;
  }
}
