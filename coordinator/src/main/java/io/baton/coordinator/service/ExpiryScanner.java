package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Finds the deadlines that have passed according to the leader's own {@link RenewalTimes}. These include sessions that were not renewed (protocol rule 7), revoked leases whose holder did not stop (protocol rule 16), and TTL reductions whose old TTL has elapsed (protocol rule 8). <p>Each finding becomes a command. The state machine can still reject it, for example if a later renewal is applied first.
 */
final class ExpiryScanner {
  private final LeaseTiming timing;
  private final RenewalTimes notes;

  /**
   * Supplies the shortest TTL by which any session can expire.
   */
  private final LongSupplier shortestTtlMillis;

  ExpiryScanner(LeaseTiming timing, RenewalTimes notes, LongSupplier shortestTtlMillis) {
    this.shortestTtlMillis = shortestTtlMillis;
    this.timing = timing;
    this.notes = notes;
  }

  /**
   * Returns a command for every deadline that has passed.
   * @param leaseNanos the leader's current lease time
   * @param readyNanos the lease time at which this leader became ready
   */
  List<Command> due(ClusterState state, long leaseNanos, long readyNanos) {
    List<Command> due = new ArrayList<>();
    expiries(state, leaseNanos, readyNanos, due);
    forced(state, leaseNanos, due);
    settled(state, leaseNanos, due);
    waits(state, leaseNanos, due);
    disconnects(state, leaseNanos, due);
    return due;
  }

  private void waits(ClusterState state, long leaseNanos, List<Command> due) {
    for (PendingDelay wait : state.waits()) {
      if (leaseNanos - notes.waited(wait, leaseNanos) > wait.millis() * 1_000_000) {
        due.add(elapsedDelayCommand(state, wait));
      }
    }
  }

  private static Command elapsedDelayCommand(ClusterState state, PendingDelay wait) {
    Group group = state.group(wait.group());
    return wait.kind() == PendingDelay.Kind.RELEASE && group != null
        ? new LeaderCommand.ReleaseOverdue(
            wait.group(), (int) wait.number(), wait.revision(), group.info().specRevision())
        : new LeaderCommand.WaitOver(wait.group(), wait.kind(), wait.number(), wait.revision());
  }

  /**
   * Adds commands for sessions that have been disconnected for too long. A broken connection ends a lease only in a group that sets {@code disconnect-grace} (protocol rule 19).
   */
  private void disconnects(ClusterState state, long leaseNanos, List<Command> due) {
    notes
        .disconnected()
        .forEach(
            (id, sinceNanos) -> {
              Session session = state.session(id);
              RenewalTimes.Renewed note = notes.renewed(id);
              if (session != null && note != null) {
                disconnected(state, session, note, sinceNanos, leaseNanos, due);
              }
            });
  }

  private static void disconnected(
      ClusterState state,
      Session session,
      RenewalTimes.Renewed note,
      long sinceNanos,
      long leaseNanos,
      List<Command> due) {
    for (String name : session.groups()) {
      Group group = state.group(name);
      long grace = group == null ? 0 : group.info().spec().failover().disconnectGraceMillis();
      if (group != null && grace > 0 && leaseNanos - sinceNanos > grace * 1_000_000) {
        due.add(
            new LeaderCommand.Disconnected(
                session.id(),
                name,
                note.renewalNumber,
                group.info().specRevision(),
                silentMillis(note, leaseNanos)));
      }
    }
  }

  private void expiries(ClusterState state, long leaseNanos, long readyNanos, List<Command> due) {
    long shortest = timing.expiry(shortestTtlMillis.getAsLong());
    for (Iterator<RenewalTimes.Renewed> i = notes.bySilence(); i.hasNext(); ) {
      RenewalTimes.Renewed note = i.next();
      if (leaseNanos - note.atNanos <= shortest) {
        return;
      }
      Session session = state.session(note.session);
      if (session != null) {
        expiries(state, session, note, leaseNanos, readyNanos, due);
      }
    }
  }

  private void expiries(
      ClusterState state,
      Session session,
      RenewalTimes.Renewed note,
      long leaseNanos,
      long readyNanos,
      List<Command> due) {
    if (session.memberships().isEmpty() && session.holdsNothing()) {
      long ttl = state.cluster().defaultTtlMillis();
      GroupSpec spec = GroupSpec.DEFAULT.withTtlMillis(ttl);
      if (leaseNanos > deadline(note.atNanos, spec, false, readyNanos)) {
        due.add(new LeaderCommand.ExpireSession(session.id(), note.renewalNumber));
      }
      return;
    }
    for (String name : session.groups()) {
      Group group = state.group(name);
      if (group != null
          && leaseNanos
              > deadline(
                  note.atNanos, group.info().spec(), !session.slotsIn(name).isEmpty(), readyNanos)
          && holdsPassed(group.info(), leaseNanos)) {
        due.add(
            new LeaderCommand.Expire(
                session.id(),
                name,
                note.renewalNumber,
                group.info().specRevision(),
                silentMillis(note, leaseNanos)));
      }
    }
  }

  private static long silentMillis(RenewalTimes.Renewed note, long leaseNanos) {
    return (leaseNanos - note.atNanos) / 1_000_000;
  }

  /**
   * Returns the lease time at which a session expires: its last applied renewal plus the TTL and the drift bound. After a leader change, the deadline is never earlier than the end of the grace period in which agents reconnect (protocol rule 9).
   */
  private long deadline(long renewedNanos, GroupSpec spec, boolean holdsLeases, long readyNanos) {
    return Math.max(
        renewedNanos + timing.expiry(spec.ttlMillis()),
        readyNanos + LeaseTiming.grace(spec, holdsLeases));
  }

  /**
   * Returns the sessions that are likely to expire soon. These are the sessions that have not renewed for more than half of their shortest TTL, and the disconnected sessions in a group that sets {@code disconnect-grace}.
   */
  Set<Long> silent(ClusterState state, long leaseNanos) {
    Set<Long> silent = new TreeSet<>();
    for (long id : notes.disconnected().keySet()) {
      Session session = state.session(id);
      if (session != null && livesByItsConnection(state, session)) {
        silent.add(id);
      }
    }
    long shortest = timing.expiry(shortestTtlMillis.getAsLong()) / 2;
    for (Iterator<RenewalTimes.Renewed> i = notes.bySilence(); i.hasNext(); ) {
      RenewalTimes.Renewed note = i.next();
      long age = leaseNanos - note.atNanos;
      if (age <= shortest) {
        return silent;
      }
      Session session = state.session(note.session);
      if (session != null && age > timing.expiry(shortestTtl(state, session)) / 2) {
        silent.add(note.session);
      }
    }
    return silent;
  }

  private static boolean livesByItsConnection(ClusterState state, Session session) {
    return session.groups().stream()
        .map(state::group)
        .filter(Objects::nonNull)
        .anyMatch(group -> group.info().spec().failover().disconnectGraceMillis() > 0);
  }

  private static long shortestTtl(ClusterState state, Session session) {
    return session.groups().stream()
        .map(state::group)
        .filter(Objects::nonNull)
        .mapToLong(group -> group.info().spec().ttlMillis())
        .min()
        .orElse(state.cluster().defaultTtlMillis());
  }

  private void forced(ClusterState state, long leaseNanos, List<Command> due) {
    for (RenewalTimes.Revoked note : notes.revocations()) {
      Group group = state.group(note.group());
      Lease lease = group == null ? null : group.lease(note.slot());
      if (group == null
          || lease == null
          || lease.epoch() != note.epoch()
          || lease.revocation() == null) {
        continue;
      }
      GroupInfo info = group.info();
      if (leaseNanos - note.atNanos() > timing.expiry(info.spec().ttlMillis())
          && holdsPassed(info, leaseNanos)) {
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

  private void settled(ClusterState state, long leaseNanos, List<Command> due) {
    if (!notes.anyHold()) {
      return;
    }
    for (Group group : state.groups().values()) {
      for (GroupInfo.Hold hold : group.info().holds()) {
        if (passed(group.info(), hold, leaseNanos)) {
          due.add(new LeaderCommand.Settle(group.info().name(), hold.specRevision()));
        }
      }
    }
  }

  /**
   * Returns whether the old TTL of every TTL reduction has elapsed. No lease may expire before then, because an agent may still be using the old TTL (protocol rule 8).
   */
  private boolean holdsPassed(GroupInfo info, long leaseNanos) {
    for (GroupInfo.Hold hold : info.holds()) {
      if (!passed(info, hold, leaseNanos)) {
        return false;
      }
    }
    return true;
  }

  private boolean passed(GroupInfo info, GroupInfo.Hold hold, long leaseNanos) {
    long noted = notes.hold(info.name(), hold.specRevision(), leaseNanos);
    return leaseNanos - noted > timing.expiry(hold.oldTtlMillis());
  }
}
