package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Slot;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records when this coordinator applied each session's last renewal, each revocation, each TTL
 * reduction and each pending delay, in its own lease time (protocol rule 5). This state is not
 * replicated: every coordinator keeps its own, and a new leader computes deadlines from its own
 * records.
 */
public final class RenewalTimes {
  /** The log index of an entry that is known only from a snapshot. */
  public static final long IN_SNAPSHOT = 0;

  /** A log entry, and the time at which it was applied. */
  public record Applied(long index, long atNanos) {}

  /** The last renewal of a session. */
  public static final class LastRenewal {
    public final long session;
    public long renewalNumber;
    public long atNanos;
    private long index;
    private long atCommittingNanos;

    LastRenewal(long session, long renewalNumber, long atNanos) {
      this.session = session;
      this.renewalNumber = renewalNumber;
      this.atNanos = atNanos;
    }
  }

  /** A revoked lease, identified by its epoch, and the time at which the revocation was applied. */
  record Revocation(String group, int slot, long epoch, long index, long atNanos) {}

  /** A revoked lock claim, and the time at which the revocation was applied. */
  record RevokedClaim(String group, long epoch, long index, long atNanos) {}

  private record HoldKey(String group, long specRevision) {}

  /** The last renewal of each session, oldest first. */
  private final LinkedHashMap<Long, LastRenewal> renewed = new LinkedHashMap<>();

  private final LinkedHashMap<Long, Revocation> revoked = new LinkedHashMap<>();
  private final Map<Long, RevokedClaim> revokedClaims = new LinkedHashMap<>();
  private final Map<HoldKey, Applied> holds = new HashMap<>();
  private final DelayTimes delays = new DelayTimes();

  /** The log index of the changes that are being recorded. */
  private long index;

  /** The lease time during which the log has committed, under any leader. */
  private long committingNanos;

  private long lastRoundNanos;

  /** Records the changes of a round that has just been applied. */
  public void observe(long logIndex, RoundResult result, ClusterState state, long leaseNanos) {
    index = logIndex;
    committingNanos += Math.min(leaseNanos - lastRoundNanos, LeaseTiming.MAX_IDLE_ROUND_NANOS);
    lastRoundNanos = leaseNanos;
    for (RenewalResult renewal : result.renewals()) {
      if (!renewal.isSessionGone()) {
        recordRenewal(renewal.session(), renewal.renewalNumber(), leaseNanos);
      }
    }
    for (HistoryEvent event : result.allEvents()) {
      observe(event, state, leaseNanos);
    }
    result.touched().forEach((key, value) -> delays.track(key, state, leaseNanos));
    result.touched().forEach((key, value) -> trackClaim(key, value.orElse(null), leaseNanos));
    List<CommandRequest> requests = result.round().requests();
    for (int i = 0; i < requests.size(); i++) {
      AgentCommand.Join join = AgentCommand.joinOf(requests.get(i).command());
      if (join != null && result.outcomes().get(i) instanceof Outcome.Applied) {
        observeJoin(join, state, leaseNanos);
      }
    }
  }

  private void observeJoin(AgentCommand.Join join, ClusterState state, long leaseNanos) {
    Session session = state.session(join.session());
    if (session != null) {
      recordRenewal(session.id(), session.renewalNumber(), leaseNanos);
    }
  }

  private void observe(HistoryEvent event, ClusterState state, long leaseNanos) {
    switch (event.type()) {
      case SESSION_OPENED -> recordRenewal(event.session(), 0, leaseNanos);
      case SESSION_ENDED -> renewed.remove(event.session());
      case LEASE_REVOKED ->
          revoked.put(
              event.epoch(),
              new Revocation(event.group(), event.slot(), event.epoch(), index, leaseNanos));
      case LEASE_ENDED -> revoked.remove(event.epoch());
      case GROUP_CHANGED, TTL_SETTLED, GROUP_REMOVED ->
          trackTtlReductions(event.group(), state.group(event.group()), leaseNanos);
      default -> {}
    }
  }

  private void trackClaim(Entity.Key key, @Nullable Entity value, long leaseNanos) {
    if (value instanceof LockClaimState claim && claim.phase() == LockClaimState.Phase.REVOKED) {
      revokedClaims.putIfAbsent(
          claim.epoch(), new RevokedClaim(claim.group(), claim.epoch(), index, leaseNanos));
    } else if (key.kind() == Entity.Kind.CLAIM) {
      revokedClaims.remove(key.number());
    }
  }

  private void recordRenewal(long session, long renewalNumber, long leaseNanos) {
    LastRenewal entry = renewed.remove(session);
    if (entry == null) {
      entry = new LastRenewal(session, renewalNumber, leaseNanos);
    }
    entry.renewalNumber = renewalNumber;
    entry.atNanos = leaseNanos;
    entry.index = index;
    entry.atCommittingNanos = committingNanos;
    renewed.put(session, entry);
  }

  private void trackTtlReductions(String name, @Nullable Group group, long leaseNanos) {
    holds.keySet().removeIf(k -> k.group().equals(name) && !isStillPending(k, group));
    if (group != null) {
      for (GroupInfo.Hold hold : group.info().holds()) {
        holds.putIfAbsent(new HoldKey(name, hold.specRevision()), new Applied(index, leaseNanos));
      }
    }
  }

  private static boolean isStillPending(HoldKey key, @Nullable Group group) {
    return group != null
        && group.info().holds().stream().anyMatch(h -> h.specRevision() == key.specRevision());
  }

  /**
   * Synchronizes with a state that was loaded or installed from a snapshot. Entries that are
   * unchanged in that state keep their recorded times, and all others get the current time
   * (protocol rule 5).
   */
  public void adopt(ClusterState state, long leaseNanos) {
    index = IN_SNAPSHOT;
    renewed.keySet().removeIf(id -> state.session(id) == null);
    for (Session session : state.sessions()) {
      LastRenewal entry = renewed.get(session.id());
      if (entry == null || entry.renewalNumber != session.renewalNumber()) {
        recordRenewal(session.id(), session.renewalNumber(), leaseNanos);
      }
    }
    adoptRevocations(state, leaseNanos);
    revokedClaims.keySet().removeIf(epoch -> state.locks().claim(epoch) == null);
    state.locks().claims().forEach(claim -> trackClaim(claim.key(), claim, leaseNanos));
    delays.adopt(state, leaseNanos);
    holds.keySet().removeIf(k -> !isStillPending(k, state.group(k.group())));
    state.groups().forEach((name, group) -> trackTtlReductions(name, group, leaseNanos));
  }

  private void adoptRevocations(ClusterState state, long leaseNanos) {
    Map<Long, Revocation> before = new HashMap<>(revoked);
    revoked.clear();
    for (Group group : state.groups().values()) {
      for (Slot slot : group.slots().values()) {
        Lease lease = slot.lease();
        if (lease != null && lease.isRevoked()) {
          Revocation entry =
              new Revocation(lease.group(), lease.slot(), lease.epoch(), index, leaseNanos);
          revoked.put(lease.epoch(), before.getOrDefault(lease.epoch(), entry));
        }
      }
    }
  }

  /** Returns the last renewal of each session, oldest first. */
  Iterator<LastRenewal> oldestRenewalsFirst() {
    return renewed.values().iterator();
  }

  /** Returns the last renewal of a session, or null if the session is unknown. */
  public @Nullable LastRenewal renewed(long session) {
    return renewed.get(session);
  }

  /** Returns for how long the log has committed since a renewal, whichever coordinators led it. */
  long committingNanosSince(LastRenewal renewal) {
    return committingNanos - renewal.atCommittingNanos;
  }

  /** Returns the revoked lock claims, oldest revocation first. */
  Iterable<RevokedClaim> revokedClaims() {
    return revokedClaims.values();
  }

  /** Returns the revoked leases, oldest revocation first. */
  Iterable<Revocation> revocations() {
    return revoked.values();
  }

  /**
   * Returns the lease time at which this coordinator applied a TTL reduction, or the fallback value
   * if it has no record of it.
   */
  long hold(String group, long specRevision, long fallback) {
    Applied applied = holds.get(new HoldKey(group, specRevision));
    return applied == null ? fallback : applied.atNanos();
  }

  public Applied ofRenewal(long session) {
    LastRenewal entry = Objects.requireNonNull(renewed.get(session));
    return new Applied(entry.index, entry.atNanos);
  }

  public Applied ofRevocation(long epoch) {
    Revocation entry = Objects.requireNonNull(revoked.get(epoch));
    return new Applied(entry.index(), entry.atNanos());
  }

  public Applied ofRevokedClaim(long epoch) {
    RevokedClaim entry = Objects.requireNonNull(revokedClaims.get(epoch));
    return new Applied(entry.index(), entry.atNanos());
  }

  public Applied ofTtlReduction(String group, long specRevision) {
    return Objects.requireNonNull(holds.get(new HoldKey(group, specRevision)));
  }

  /** Returns whether any TTL reduction is still waiting for the old TTL to elapse. */
  public boolean hasPendingTtlReduction() {
    return !holds.isEmpty();
  }

  public DelayTimes delays() {
    return delays;
  }
}
