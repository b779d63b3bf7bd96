package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.job.JobChanges;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.LockDelayScope;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Applies {@link LockEvent}s to the state during one round.
 *
 * <p>An operator's release reaches the holder as an ordinary ended claim, which agents of every
 * release obey. The price is that the lock stays taken for one TTL, even if the holder stops
 * sooner.
 *
 * <p>Lock epochs have their own counter. Every revision adds an event to the history, so locks and
 * successful runs would otherwise displace all other events.
 */
public final class LockChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final JobChanges jobs;
  private final Set<LockName> unsettled = new LinkedHashSet<>();
  private final List<ClaimRef> claimsToNotify = new ArrayList<>();

  private record LockName(String group, String name) {}

  public LockChanges(ClusterState state, RoundChanges changes, JobChanges jobs) {
    this.state = state;
    this.changes = changes;
    this.jobs = jobs;
  }

  public void apply(LockEvent event) {
    switch (event) {
      case LockEvent.Claimed e -> claimed(e);
      case LockEvent.Granted e -> granted(e);
      case LockEvent.Ended e -> ended(e);
      case LockEvent.Orphaned e -> orphaned(e);
      case LockEvent.Extended e -> extended(e);
      case LockEvent.JobStored e -> jobs.put(e.job());
    }
  }

  private void claimed(LockEvent.Claimed event) {
    LockCommand.Acquire command = event.command();
    LockEpoch epoch = new LockEpoch(state.locks().nextEpoch(changes.atMillis()));
    state.locks().put(epoch);
    changes.touch(epoch.key());
    LockClaimState claim =
        new LockClaimState(
            command.group(),
            command.name(),
            epoch.last(),
            command.session(),
            command.number(),
            command.permits(),
            command.restMillis(),
            0,
            LockClaimState.Phase.WAITING,
            state.requireSession(command.session()).account(),
            null);
    put(event.phase() == LockClaimState.Phase.HELD ? grantedAtOnce(claim, command) : claim);
    state.requireSession(claim.session()).claim(claim);
    Group group = state.requireGroup(claim.group());
    if (!group.info().usesLocks() && state.cluster().has(ReplayRule.LOCK_USE_RECORDED)) {
      changes.put(group, group.info().withLocksUsed());
    }
  }

  /** A persistent claim never waits, so this is its only way to be granted. */
  private LockClaimState grantedAtOnce(LockClaimState claim, LockCommand.Acquire command) {
    LockClaimState held = claim.granted(changes.atMillis());
    if (command.persistMillis() == 0) {
      return held;
    }
    Session session = state.requireSession(command.session());
    Member holder =
        Objects.requireNonNull(state.member(session.id(), claim.group(), command.joinRevision()));
    return held.with(Persistence.of(session, holder, command.persistMillis(), changes.atMillis()));
  }

  private void orphaned(LockEvent.Orphaned event) {
    LockClaimState claim = event.claim();
    detach(claim, "the member was lost");
    notifyAgent(claim);
    put(claim.orphaned());
    unsettleIfDeleting(claim.group());
  }

  private void extended(LockEvent.Extended event) {
    LockCommand.ExtendLock command = event.command();
    long now = changes.atMillis();
    Persistence next =
        Objects.requireNonNull(event.claim().persistence())
            .extended(command.extension(), command.persistMillis(), now);
    put(event.claim().withMinHold(command.restMillis(), now).with(next));
  }

  private void granted(LockEvent.Granted event) {
    put(event.claim().granted(changes.atMillis()));
    notifyAgent(event.claim());
  }

  /**
   * Revokes the held claims of a lock. Their agents are notified before any later acknowledgement
   * (protocol rule 13), so no renewal extends a revoked claim. The deadline of an orphaned claim's
   * holder has passed, so that claim ends at once.
   */
  public void revoked(LockRevoked event) {
    List<LockClaimState> queue = List.copyOf(state.locks().queue(event.group(), event.name()));
    drop(queue, LockClaimState.Phase.RESTING);
    drop(queue, LockClaimState.Phase.ORPHANED);
    for (LockClaimState claim : queue) {
      if (claim.phase() == LockClaimState.Phase.HELD) {
        detach(claim, "an operator released the lock");
        notifyAgent(claim);
        put(claim.revoked());
      }
    }
  }

  private void detach(LockClaimState claim, String reason) {
    Session session = state.session(claim.session());
    if (session != null) {
      session.unclaim(claim);
      changes.unsettleSession(session.id());
    }
    jobs.claimEnded(claim, reason);
  }

  private void ended(LockEvent.Ended event) {
    LockClaimState claim = event.claim();
    if (event.releasedByAgent()) {
      detach(claim, "the lock was released without a result");
    } else if (claim.isAttached()) {
      detach(claim, "the member was lost before it reported a result");
      notifyAgent(claim);
    }
    if (event.minHoldMillis() > 0) {
      long end =
          event.releasedByAgent()
              ? changes.atMillis() + event.minHoldMillis()
              : endAfterLoss(claim);
      put(claim.inMinHold(event.minHoldMillis(), end));
    } else {
      state.locks().remove(claim);
      changes.touch(claim.key());
      unsettled.add(new LockName(claim.group(), claim.name()));
    }
    unsettleIfDeleting(claim.group());
  }

  private void unsettleIfDeleting(String group) {
    if (state.requireGroup(group).info().deleting()) {
      changes.unsettle(group);
    }
  }

  /** Returns the wall-clock time until which the lock of a lost member should stay taken. */
  private long endAfterLoss(LockClaimState claim) {
    long delayMillis =
        LockDelayScope.delayOfLocksMillis(state.requireGroup(claim.group()).info().spec());
    return delayMillis == 0
        ? claim.restEndMillis()
        : Math.max(claim.restEndMillis(), changes.atMillis() + delayMillis);
  }

  /**
   * Ends those of the given claims that are waiting. They will never be granted, and their agents
   * send a new request if they still want the lock.
   */
  public void dropWaiting(Collection<LockClaimState> claims) {
    drop(claims, LockClaimState.Phase.WAITING);
  }

  /**
   * Ends the waiting claims of the group's drained members, because a drained member gets no locks.
   */
  public void endWaitingClaimsOfDrainedMembers(Group group) {
    for (Member member : group.members().values()) {
      Session session = state.session(member.session());
      if (session != null && MemberRules.isDrained(state, group, member)) {
        dropWaiting(state.claims(session, member.group()));
      }
    }
  }

  /** Ends the claims that have no session, because their group is about to be removed. */
  public void dropClaimsWithoutSession(String group) {
    drop(state.locks().claimsIn(group), LockClaimState.Phase.RESTING);
    drop(state.locks().claimsIn(group), LockClaimState.Phase.ORPHANED);
  }

  private void drop(Collection<LockClaimState> claims, LockClaimState.Phase phase) {
    claims.stream()
        .filter(claim -> claim.phase() == phase)
        .forEach(claim -> ended(new LockEvent.Ended(claim, 0, false)));
  }

  /**
   * Grants the locks that have become free. Call this after all other events have been applied,
   * because those may end more claims.
   */
  public void settle() {
    for (LockName lock : unsettled) {
      LockDecisions.grants(state, lock.group(), lock.name()).forEach(this::apply);
    }
    unsettled.clear();
  }

  /**
   * Returns the claims that were granted or ended without a request from their agents, which must
   * therefore be notified.
   */
  public List<ClaimRef> claimsToNotify() {
    return claimsToNotify;
  }

  private void put(LockClaimState claim) {
    state.locks().put(claim);
    changes.touch(claim.key());
  }

  private void notifyAgent(LockClaimState claim) {
    claimsToNotify.add(new ClaimRef(claim.session(), claim.group(), claim.number()));
  }
}
