package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deadlines that have passed according to the leader's own {@link RenewalTimes}. These
 * include sessions that were not renewed (protocol rule 7), revoked leases whose holder did not
 * stop (protocol rule 16), and TTL reductions whose old TTL has elapsed (protocol rule 8).
 *
 * <p>Each finding becomes a command. The state machine can still reject it, for example if a later
 * renewal is applied first.
 */
public final class ExpiryScanner {
  private final LeaseTiming timing;
  private final RenewalTimes renewalTimes;

  /** Supplies the shortest TTL by which any session can expire. */
  private final Supplier<ShortestTtl> shortestTtl;

  /** Supplies the lease time by which a slow log may delay a renewal. */
  private final LongSupplier slownessNanos;

  /** Tells the sessions whose agents are known to interrupt their work only for a revocation. */
  private final LongPredicate ignoresOverdue;

  public ExpiryScanner(
      LeaseTiming timing,
      RenewalTimes renewalTimes,
      Supplier<ShortestTtl> shortestTtl,
      LongSupplier slownessNanos,
      LongPredicate ignoresOverdue) {
    this.ignoresOverdue = ignoresOverdue;
    this.slownessNanos = slownessNanos;
    this.shortestTtl = shortestTtl;
    this.timing = timing;
    this.renewalTimes = renewalTimes;
  }

  /**
   * Returns a command for every deadline that has passed.
   *
   * @param leaseNanos the leader's current lease time
   * @param readyNanos the lease time at which this leader became ready
   */
  public List<Command> due(ClusterState state, long leaseNanos, long readyNanos) {
    List<Command> due = new ArrayList<>();
    addExpiries(state, leaseNanos, readyNanos, due);
    addForcedReleases(state, leaseNanos, due);
    addTtlSettlements(state, leaseNanos, due);
    addElapsedDelays(state, leaseNanos, due);
    return due;
  }

  /** Returns a lease time before which no session expires, or 0 if there is no session. */
  public long earliestExpiryNanos() {
    Iterator<RenewalTimes.LastRenewal> oldest = renewalTimes.oldestRenewalsFirst();
    return oldest.hasNext()
        ? oldest.next().atNanos + timing.expiryNanos(shortestTtl.get().millis())
        : 0;
  }

  private void addElapsedDelays(ClusterState state, long leaseNanos, List<Command> due) {
    for (PendingDelay delay : renewalTimes.delays().elapsed(leaseNanos)) {
      due.add(elapsedDelayCommand(state, delay));
    }
  }

  private Command elapsedDelayCommand(ClusterState state, PendingDelay wait) {
    Group group = state.group(wait.group());
    return wait.kind() == PendingDelay.Kind.RELEASE && group != null
        ? new LeaderCommand.ReleaseOverdue(
            wait.group(),
            (int) wait.number(),
            wait.revision(),
            group.info().specRevision(),
            awaitsStop(state, group.lease((int) wait.number())))
        : new LeaderCommand.WaitOver(wait.group(), wait.kind(), wait.number(), wait.revision());
  }

  /** A holder that has yet to connect to this leader is waited for, which is the safe choice. */
  private boolean awaitsStop(ClusterState state, @Nullable Lease lease) {
    return state.cluster().featureLevel() >= FeatureLevel.SEVENTH
        && lease != null
        && !ignoresOverdue.test(lease.session());
  }

  private void addExpiries(
      ClusterState state, long leaseNanos, long readyNanos, List<Command> due) {
    long windowNanos = LeaseTiming.reconnectWindowMillis(state) * 1_000_000L;
    long shortest = timing.expiryNanos(shortestTtl.get().millis());
    for (Iterator<RenewalTimes.LastRenewal> i = renewalTimes.oldestRenewalsFirst(); i.hasNext(); ) {
      RenewalTimes.LastRenewal entry = i.next();
      if (leaseNanos - entry.atNanos <= shortest) {
        return;
      }
      Session session = state.session(entry.session);
      if (session != null) {
        // Any coordinator may have asked the standbys to reconnect late.
        long graceFromNanos = session.holdsNothing() ? readyNanos + windowNanos : readyNanos;
        addExpiries(state, session, entry, leaseNanos, graceFromNanos, due);
      }
    }
  }

  private void addExpiries(
      ClusterState state,
      Session session,
      RenewalTimes.LastRenewal entry,
      long leaseNanos,
      long readyNanos,
      List<Command> due) {
    if (session.memberships().isEmpty() && session.holdsNothing()) {
      long ttl = state.cluster().defaultTtlMillis();
      GroupSpec spec = GroupSpec.DEFAULT.withTtlMillis(ttl);
      if (leaseNanos > deadline(session, entry, spec, false, readyNanos)) {
        due.add(new LeaderCommand.ExpireSession(session.id(), entry.renewalNumber));
      }
      return;
    }
    for (String name : session.groups()) {
      Group group = state.group(name);
      if (group != null
          && leaseNanos
              > deadline(
                  session, entry, group.info().spec(), !session.slotsIn(name).isEmpty(), readyNanos)
          && haveOldTtlsElapsed(group.info(), leaseNanos)) {
        due.add(
            new LeaderCommand.Expire(
                session.id(),
                name,
                entry.renewalNumber,
                group.info().specRevision(),
                silentMillis(entry, leaseNanos)));
      }
    }
  }

  private static long silentMillis(RenewalTimes.LastRenewal entry, long leaseNanos) {
    return (leaseNanos - entry.atNanos) / 1_000_000;
  }

  /**
   * Returns the lease time at which a session expires: its last applied renewal plus the TTL and
   * the drift bound. After a leader change, the deadline is never earlier than the end of the grace
   * period in which agents reconnect (protocol rule 9). A holder that has missed several grace
   * periods gets no further one, or leaders that change often enough would never replace it.
   */
  private long deadline(
      Session session,
      RenewalTimes.LastRenewal renewal,
      GroupSpec spec,
      boolean holdsLeases,
      long readyNanos) {
    long ttlNanos = timing.expiryNanos(spec.ttlMillis());
    long graceNanos = LeaseTiming.reconnectGraceNanos(spec, holdsLeases);
    boolean graceIsSpent =
        !session.holdsNothing()
            && renewalTimes.committingNanosSince(renewal)
                > ttlNanos + LeaseTiming.MAX_GRACE_PERIODS * graceNanos;
    long expiresAt = renewal.atNanos + ttlNanos;
    return graceIsSpent ? expiresAt : Math.max(expiresAt, readyNanos + graceNanos);
  }

  /**
   * Returns the sessions that are likely to expire soon. These are the sessions that have not
   * renewed for more than half of their shortest TTL.
   *
   * @param counts tells which sessions to consider
   */
  public Set<Long> atRiskSessions(ClusterState state, long leaseNanos, LongPredicate counts) {
    Set<Long> atRiskSessions = new TreeSet<>();
    long shortest = timing.expiryNanos(shortestTtl.get().millis()) / 2;
    for (Iterator<RenewalTimes.LastRenewal> i = renewalTimes.oldestRenewalsFirst(); i.hasNext(); ) {
      RenewalTimes.LastRenewal entry = i.next();
      long age = leaseNanos - entry.atNanos - slownessNanos.getAsLong();
      if (age <= shortest) {
        return atRiskSessions;
      }
      Session session = counts.test(entry.session) ? state.session(entry.session) : null;
      if (session != null && age > timing.expiryNanos(shortestTtl(state, session)) / 2) {
        atRiskSessions.add(entry.session);
      }
    }
    return atRiskSessions;
  }

  private static long shortestTtl(ClusterState state, Session session) {
    return session.groups().stream()
        .map(state::group)
        .filter(Objects::nonNull)
        .mapToLong(group -> group.info().spec().ttlMillis())
        .min()
        .orElse(state.cluster().defaultTtlMillis());
  }

  private void addForcedReleases(ClusterState state, long leaseNanos, List<Command> due) {
    for (RenewalTimes.Revocation entry : renewalTimes.revocations()) {
      Group group = state.group(entry.group());
      Lease lease = group == null ? null : group.lease(entry.slot());
      if (group == null
          || lease == null
          || lease.epoch() != entry.epoch()
          || lease.revocation() == null) {
        continue;
      }
      GroupInfo info = group.info();
      if (leaseNanos - entry.atNanos() > timing.expiryNanos(info.spec().ttlMillis())
          && haveOldTtlsElapsed(info, leaseNanos)) {
        due.add(
            new LeaderCommand.ForceFree(
                info.name(),
                lease.slot(),
                lease.epoch(),
                lease.revocation().revision(),
                info.specRevision()));
      }
    }
  }

  /**
   * Returns up to {@code limit} commands that remove revoked lock claims whose holders' deadlines
   * have certainly passed (protocol rule 16).
   */
  public List<Command> expiredRevokedClaims(ClusterState state, long leaseNanos, int limit) {
    List<Command> expired = new ArrayList<>();
    for (RenewalTimes.RevokedClaim claim : renewalTimes.revokedClaims()) {
      if (expired.size() == limit) {
        break;
      }
      GroupInfo group = state.requireGroup(claim.group()).info();
      if (leaseNanos - claim.atNanos() > timing.expiryNanos(group.spec().ttlMillis())
          && haveOldTtlsElapsed(group, leaseNanos)) {
        expired.add(new LockCommand.FreeLock(claim.epoch(), group.specRevision()));
      }
    }
    return expired;
  }

  private void addTtlSettlements(ClusterState state, long leaseNanos, List<Command> due) {
    if (!renewalTimes.hasPendingTtlReduction()) {
      return;
    }
    for (Group group : state.groups().values()) {
      for (GroupInfo.Hold hold : group.info().holds()) {
        if (hasOldTtlElapsed(group.info(), hold, leaseNanos)) {
          due.add(new LeaderCommand.Settle(group.info().name(), hold.specRevision()));
        }
      }
    }
  }

  /**
   * Returns whether the old TTL of every TTL reduction has elapsed. No lease may expire before
   * then, because an agent may still be using the old TTL (protocol rule 8).
   */
  private boolean haveOldTtlsElapsed(GroupInfo info, long leaseNanos) {
    for (GroupInfo.Hold hold : info.holds()) {
      if (!hasOldTtlElapsed(info, hold, leaseNanos)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasOldTtlElapsed(GroupInfo info, GroupInfo.Hold hold, long leaseNanos) {
    long appliedNanos = renewalTimes.hold(info.name(), hold.specRevision(), leaseNanos);
    return leaseNanos - appliedNanos > timing.expiryNanos(hold.oldTtlMillis());
  }
}
