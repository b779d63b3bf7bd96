package io.baton.coordinator.service.extension;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link ExtensionVoter} in step with the applied state. A floor rises as soon as the log
 * takes something from a session, because an agent with an older ticket may not know of that.
 */
public final class VotedExtensions implements Extensions {
  private static final long CLEANUP_ENTRIES = 256;

  private final ExtensionVoter voter;
  private final WaitingFailovers waiting;
  private final ExpiryBarrier barrier;

  /** The session of each lease by epoch, which only the event of its grant or resumption names. */
  private final Map<Long, Long> holders = new HashMap<>();

  private long appliedIndex;
  private boolean rolledBack;

  /**
   * Creates the core's side of the voter.
   *
   * @param warnings receives the log lines about failovers that wait
   */
  public VotedExtensions(ExtensionVoter voter, Consumer<String> warnings) {
    this.voter = voter;
    this.waiting = new WaitingFailovers(voter.port()::nameOf, warnings);
    this.barrier = new ExpiryBarrier(voter, waiting);
  }

  @Override
  public void loaded(ClusterState state, long index) {
    Map<Long, ExtensionVoter.Owner> owners = new HashMap<>();
    state.sessions().forEach(session -> owners.put(session.id(), ownerOf(session)));
    updateLostLog(state, true);
    voter.onStateLoaded(state.cluster().id(), index, owners);
    holders.clear();
    for (Group group : state.groups().values()) {
      for (Slot slot : group.slots().values()) {
        Lease lease = slot.lease();
        if (lease != null) {
          holders.put(lease.epoch(), lease.session());
        }
      }
    }
  }

  @Override
  public void applied(ClusterState state, long index, @Nullable RoundResult result) {
    appliedIndex = index;
    if (result != null) {
      result.renewals().forEach(renewal -> voter.onRenewed(renewal.session()));
      updateOwners(state, result);
      raiseFloors(state, result);
      if (result.touched().containsKey(AccessControl.KEY)) {
        voter.onAccountsChanged(index);
      }
      updateLostLog(state, rolledBack || detectsRollback(result));
    }
    voter.onApplied(state.cluster().id(), index);
    if (index % CLEANUP_ENTRIES == 0) {
      voter.forgetEnded(TimeUnit.MILLISECONDS.toNanos(2 * state.cluster().maxTtlMillis()));
    }
  }

  /** Searches all delays only if a rollback is possible, because there may be thousands. */
  private void updateLostLog(ClusterState state, boolean mayBeRolledBack) {
    rolledBack =
        mayBeRolledBack
            && state.pendingDelays().stream()
                .anyMatch(delay -> delay.kind() == PendingDelay.Kind.OLD_COPY);
    voter.setLostLog(rolledBack || StateRestorer.awaitsOldCluster(state));
  }

  private static boolean detectsRollback(RoundResult result) {
    return result.events().stream()
        .anyMatch(event -> event.type() == HistoryEvent.Type.OLD_COPY_NOTICED);
  }

  private void updateOwners(ClusterState state, RoundResult result) {
    Set<Long> changed = new HashSet<>();
    for (HistoryEvent event : result.allEvents()) {
      switch (event.type()) {
        case SESSION_OPENED, SESSION_ENDED, MEMBER_JOINED, MEMBER_GONE ->
            changed.add(event.session());
        default -> {}
      }
    }
    for (long id : changed) {
      Session session = state.session(id);
      voter.onSessionChanged(id, session == null ? null : ownerOf(session));
    }
  }

  private static ExtensionVoter.Owner ownerOf(Session session) {
    return new ExtensionVoter.Owner(session.agent(), Map.copyOf(session.memberships()));
  }

  private void raiseFloors(ClusterState state, RoundResult result) {
    result.allEvents().forEach(event -> raiseFloors(state, event));
    for (Optional<Entity> entity : result.touched().values()) {
      if (entity.orElse(null) instanceof LockClaimState claim
          && claim.phase() == LockClaimState.Phase.REVOKED) {
        raiseFloor(claim.session());
      }
    }
  }

  private void raiseFloors(ClusterState state, HistoryEvent event) {
    switch (event.type()) {
      case LEASE_GRANTED, LEASE_RESUMED -> holders.put(event.epoch(), event.session());
      case LEASE_REVOKED -> raiseFloor(hasEnded(state, event) ? null : holders.get(event.epoch()));
      case LEASE_ENDED -> {
        Long holder = holders.remove(event.epoch());
        raiseFloor(event.cause() == ChangeCause.STOPPED ? null : holder);
      }
      case MEMBER_GONE -> raiseFloor(event.cause() == ChangeCause.LEFT ? null : event.session());
      case GROUP_CHANGED -> {
        if (lowersTtl(state, event)) {
          AssumedDeadlines.sessionsOf(state, event.group()).forEach(this::raiseFloor);
        }
      }
      default -> {}
    }
  }

  /** A clean handover revokes and ends a lease in one round. It must not cost the ticket. */
  private static boolean hasEnded(ClusterState state, HistoryEvent revocation) {
    Group group = state.group(revocation.group());
    Lease lease = group == null ? null : group.lease(revocation.slot());
    return lease == null || lease.epoch() != revocation.epoch();
  }

  private void raiseFloor(@Nullable Long session) {
    if (session != null) {
      voter.raiseFloor(session, appliedIndex);
    }
  }

  private static boolean lowersTtl(ClusterState state, HistoryEvent change) {
    Group group = state.group(change.group());
    return group != null && group.info().hasHold(change.revision());
  }

  @Override
  public @Nullable Ticket ticket(ClusterState state) {
    ExtensionVoter.AppliedVoters applied = voter.appliedVoters();
    return applied.voters().areChanging()
        ? null
        : new Ticket(appliedIndex, applied.fingerprint(), state.cluster().maxTtlMillis());
  }

  @Override
  public boolean isExtendedWithin(long session, long nanos) {
    return voter.hasExtendedWithin(session, nanos);
  }

  @Override
  public List<Command> passBarrier(List<Command> due, AssumedDeadlines deadlines, Runnable retry) {
    return barrier.pass(due, deadlines, retry);
  }

  @Override
  public List<WaitingFailover> waitingFailovers() {
    return waiting.list(voter.ticker().nanos());
  }
}
