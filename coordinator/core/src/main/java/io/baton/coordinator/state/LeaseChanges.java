package io.baton.coordinator.state;

import io.baton.coordinator.state.decision.MoveInitiators;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.FailoverCounter;
import io.baton.coordinator.state.policy.HomeZones;
import io.baton.coordinator.state.policy.Retries;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.replica.ReplicationChanges;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link LeaseEvent}s to the state. When a lease ends, this class stores what is needed to
 * choose the successor and to explain the handover.
 */
final class LeaseChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final FailoverCounter failovers;
  private final AgreementChanges agreements;
  private final ReleaseChanges releases;
  private final ReplicationChanges replication;
  private final MoveChanges moves;
  private final RolloutChanges rollouts;
  private final SlotFailureChanges slotFailures;
  private final TrackRecordChanges records;
  private final Level6FailureChanges level6;

  LeaseChanges(
      ClusterState state,
      RoundChanges changes,
      FailoverCounter failovers,
      AgreementChanges agreements,
      ReleaseChanges releases,
      ReplicationChanges replication) {
    this.state = state;
    this.changes = changes;
    this.failovers = failovers;
    this.agreements = agreements;
    this.releases = releases;
    this.replication = replication;
    this.moves = new MoveChanges(state, changes);
    this.rollouts = new RolloutChanges(state, changes);
    this.slotFailures = new SlotFailureChanges(state, changes);
    this.records = new TrackRecordChanges(state, changes);
    this.level6 = new Level6FailureChanges(state, changes);
  }

  void apply(LeaseEvent event) {
    switch (event) {
      case LeaseEvent.LeaseGranted e -> leaseGranted(e);
      case LeaseEvent.LeaseStarted e -> leaseStarted(e);
      case LeaseEvent.LeaseResumed e -> leaseResumed(e);
      case LeaseEvent.LeaseConfirmed e -> leaseConfirmed(e);
      case LeaseEvent.TrialBegan e -> rollouts.trialBegan(e);
      case LeaseEvent.LeaseRevoked e -> leaseRevoked(e);
      case LeaseEvent.LeaseEnded e -> leaseEnded(e);
      case LeaseEvent.SwitchoverPlanned e -> switchoverPlanned(e);
      case LeaseEvent.SwitchoverDropped e -> switchoverDropped(e);
      case LeaseEvent.FailoverApproved e -> failoverApproved(e);
      case LeaseEvent.FailoverWithheld e -> failoverWithheld(e);
    }
  }

  private void leaseGranted(LeaseEvent.LeaseGranted event) {
    Group group = state.requireGroup(event.group());
    Member member = group.member(event.member());
    if (member == null) {
      throw new IllegalStateException(
          "cannot grant a lease to " + event.member() + ": it is not a member of the group");
    }
    Slot before = group.slots().get(event.slot());
    Slot slot = before == null ? Slot.fresh(event.group(), event.slot()) : before;
    Lease former = event.regained();
    Lease lease =
        new Lease(
            event.group(),
            event.slot(),
            event.member(),
            member.session(),
            member.joinRevision(),
            state.revision(),
            changes.atMillis(),
            former == null ? slot.isOperatorRequested() : former.ordered(),
            false,
            null,
            null,
            false,
            former == null ? 0 : former.abortedRevision(),
            false);
    if (former != null) {
      releases.onLeaseRegained(lease);
    }
    if (slot.countsAsFailover() && !Retries.isInPlace(state, group, slot, member.id())) {
      failovers.count(group, slot);
    }
    changes.put(group, slot.grant(lease).withHome(HomeZones.afterGrant(group, member)));
    if (slot.isOperatorRequested() && slot.target().equals(member.id())) {
      records.endMark(group, member);
    }
    moves.onLeaseGranted(group, lease, member);
    rollouts.onLeaseGranted(group, member);
    agreements.onLeaseGranted(group, lease);
    changes.endRestoredClaim(event.group());
    replication.onLeaseGranted(group, lease);
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot()));
    state.requireSession(member.session()).hold(event.group(), event.slot());
    changes.markLeaseChanged(lease);
  }

  private void leaseStarted(LeaseEvent.LeaseStarted event) {
    Group group = state.requireGroup(event.group());
    Slot slot = changes.slot(event.group(), event.slot());
    Lease started = changes.lease(event.group(), event.slot()).start(event.unconfirmed());
    changes.put(group, slot.start(started));
    if (started.works()) {
      onStartSucceeded(group, started);
    }
    slotFailures.onLeaseStarted(started);
    failovers.endFinishedFailovers(group);
    agreements.onLeaseStarted(started);
    releases.onLeaseStarted(started);
    replication.onLeaseStarted(group, started);
    changes.markViewChanged(event.group());
  }

  private void leaseResumed(LeaseEvent.LeaseResumed event) {
    Lease lease = event.lease();
    Group group = state.requireGroup(lease.group());
    Member holder = Objects.requireNonNull(group.holder(lease));
    Slot slot = changes.slot(lease.group(), lease.slot());
    changes.put(
        group, slot.grant(lease).start(lease).withHome(HomeZones.afterGrant(group, holder)));
    state.requireSession(lease.session()).hold(lease.group(), lease.slot());
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.LOCK_DELAY, lease.slot()));
    changes.endRestoredClaim(lease.group());
    if (lease.works()) {
      onStartSucceeded(group, lease);
    }
    agreements.onLeaseResumed(lease, holder, event.peers());
    replication.onLeaseResumed(group);
    changes.markLeaseChanged(lease);
  }

  private void leaseConfirmed(LeaseEvent.LeaseConfirmed event) {
    Lease confirmed = event.lease().start(false);
    Group group = state.requireGroup(confirmed.group());
    changes.put(group, changes.slot(confirmed.group(), confirmed.slot()).with(confirmed));
    onStartSucceeded(group, confirmed);
  }

  private void onStartSucceeded(Group group, Lease lease) {
    level6.onStartSucceeded(group, lease);
    moves.onStartSucceeded(group, lease);
    Member holder = group.member(lease.member());
    if (holder != null && holder.startFailed()) {
      changes.put(group, holder.withStartSucceeded());
    }
    records.onStartSucceeded(group, lease);
    rollouts.onStartSucceeded(group, lease);
  }

  private void leaseRevoked(LeaseEvent.LeaseRevoked event) {
    Group group = state.requireGroup(event.group());
    Slot slot = changes.slot(event.group(), event.slot());
    Lease lease = changes.lease(event.group(), event.slot());
    Lease revoked = lease.revoke(revocation(group, lease, event));
    changes.put(group, slot.leave(revoked));
    records.onLeaseLost(group, lease, event.cause(), event.detail());
    releases.endTimers(lease);
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot()));
    changes.markLeaseChanged(revoked);
  }

  /** A revocation that continues a graceful release keeps its start time and its operator. */
  private Lease.Revocation revocation(Group group, Lease lease, LeaseEvent.LeaseRevoked event) {
    GracefulRelease release = event.trigger() == null ? null : lease.release();
    return new Lease.Revocation(
        state.revision(),
        release == null ? changes.atMillis() : release.atMillis(),
        event.cause(),
        event.target(),
        event.detail(),
        release == null ? detectedMillis(group, event) : release.atMillis(),
        release == null
            ? MoveInitiators.of(state, lease, event.cause(), event.target(), changes.actor())
            : release.orderedBy(),
        event.trigger());
  }

  /**
   * Returns when the reason for the revocation was detected. A health check may have failed long
   * before another member was available to take over.
   */
  private long detectedMillis(Group group, LeaseEvent.LeaseRevoked event) {
    Member holder = group.member(event.member());
    if (holder == null || holder.readiness() != MemberReadiness.UNHEALTHY) {
      return changes.atMillis();
    }
    boolean forHealth =
        event.cause() == ChangeCause.UNHEALTHY || event.cause() == ChangeCause.FAILOVER;
    return forHealth ? holder.readinessMillis() : changes.atMillis();
  }

  private void leaseEnded(LeaseEvent.LeaseEnded event) {
    Group group = state.requireGroup(event.group());
    Lease lease = changes.lease(event.group(), event.slot());
    Slot slot = changes.slot(event.group(), event.slot());
    Lease.Revocation revocation = lease.revocation();
    ChangeCause cause = revocation == null ? event.cause() : revocation.cause();
    if (revocation == null) {
      records.onLeaseLost(group, lease, cause, "");
    }
    boolean removesSlot =
        group.info().spec().mode().hasSlotPerMember()
            || event.slot() >= group.info().spec().slots();
    if (removesSlot) {
      changes.drop(group, slot);
    } else {
      changes.put(group, slot.free(handover(slot, lease, event)));
    }
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot()));
    releases.endTimers(lease);
    beginLockDelay(group, event);
    agreements.onLeaseEnded(lease, event.cause());
    replication.onLeaseEnded(group, lease);
    Session session = state.session(lease.session());
    if (session != null) {
      session.release(event.group(), event.slot());
      changes.unsettleSession(lease.session());
      unsettleNewGroups(session);
    }
    // A member is not blamed for a slot that had failed before it was granted.
    boolean excused = slot.failures() != null && cause.isFailureOfWork();
    Member member = group.member(lease.member());
    boolean failed =
        member != null
            && !excused
            && member.session() == lease.session()
            && isFailedStart(lease, cause);
    if (member != null) {
      changes.put(
          group,
          member.withYieldedRevision(
              nextYieldedRevision(member, lease), member.startFailed() || failed));
    }
    level6.onLeaseEnded(group, slot, lease, cause, failed);
    if (!excused) {
      rollouts.onLeaseEnded(group, lease, cause);
    }
    if (!removesSlot) {
      moves.onLeaseEnded(group, lease, cause, event.cause() == ChangeCause.STOPPED);
      slotFailures.onLeaseEnded(group, lease);
    }
    changes.markLeaseChanged(lease);
  }

  /**
   * Marks the session's new groups as unsettled, so that their grants are evaluated again. They may
   * have been waiting for more members only because this session was active in another group.
   */
  private void unsettleNewGroups(Session session) {
    if (state.cluster().has(ReplayRule.GATHER_DELAY)) {
      state.gatheringGroupsOf(session).forEach(changes::unsettle);
    }
  }

  /**
   * Returns the member's new {@code yieldedRevision}. A lease lost by an earlier incarnation does
   * not count against the current process, which has not been tried yet.
   */
  private long nextYieldedRevision(Member member, Lease lease) {
    return member.session() == lease.session()
        ? state.revision()
        : Math.max(member.yieldedRevision(), member.joinRevision());
  }

  private static boolean isFailedStart(Lease lease, ChangeCause cause) {
    return switch (cause) {
      case PROMOTION_FAILED, SERVICE_FAILED -> !lease.works();
      case UNHEALTHY -> lease.unconfirmed();
      default -> false;
    };
  }

  /**
   * Returns the details of the ended lease that are needed to choose the next holder and to explain
   * the handover.
   */
  private Slot.Handover handover(Slot slot, Lease lease, LeaseEvent.LeaseEnded event) {
    Lease.Revocation revocation = lease.revocation();
    Slot.Handover unfinished = lease.started() ? null : slot.handover();
    HandoverRecord earlier = unfinished == null ? null : unfinished.record();
    long position = position(lease);
    ChangeCause cause = revocation == null ? event.cause() : revocation.cause();
    return new Slot.Handover(
        lease.member(),
        unfinished == null ? lease.session() : unfinished.session(),
        unfinished == null ? lease.epoch() : unfinished.epoch(),
        cause,
        revocation == null ? "" : revocation.target(),
        Math.max(unfinished == null ? 0 : unfinished.position(), position),
        cause == ChangeCause.FAILOVER,
        slot.pendingMove() != null || (unfinished != null && isResumed(unfinished)),
        record(lease, event, position, earlier));
  }

  /** Returns whether a handover continues after its new holder has failed to start. */
  private boolean isResumed(Slot.Handover unfinished) {
    return unfinished.isHandoverDecided()
        && !(unfinished.followsAbort() && state.cluster().has(ReplayRule.ABORT_ENDS_HANDOVER));
  }

  private long position(Lease lease) {
    ReplicatedData data = state.requireGroup(lease.group()).replication();
    if (data != null) {
      return data.replica(lease.member()).offset();
    }
    Session session = state.session(lease.session());
    return session == null ? 0 : session.progress(lease.group()).position();
  }

  /**
   * Returns the handover record after the lease has ended, or null if no member has been active. If
   * the holder never became active, the earlier record gains a failed attempt, unless an operator
   * moved the lease.
   */
  private @Nullable HandoverRecord record(
      Lease lease, LeaseEvent.LeaseEnded event, long position, @Nullable HandoverRecord earlier) {
    if (lease.started()) {
      return HandoverRecord.begin(lease, event, position, changes.atMillis());
    }
    if (earlier == null) {
      return null;
    }
    Lease.Revocation revocation = lease.revocation();
    Actor operator = revocation == null ? null : revocation.orderedBy();
    return operator == null ? earlier.withFailedAttempt() : earlier.orderedBy(operator);
  }

  private void beginLockDelay(Group group, LeaseEvent.LeaseEnded event) {
    long millis = group.info().spec().failover().lockDelayMillis();
    if (millis > 0 && event.cause() != ChangeCause.STOPPED) {
      changes.startDelay(event.group(), PendingDelay.Kind.LOCK_DELAY, event.slot(), millis);
    }
  }

  // ------------------------------------------------------------------ switchovers and failovers

  private void switchoverPlanned(LeaseEvent.SwitchoverPlanned event) {
    Slot slot = changes.slot(event.group(), event.slot());
    changes.put(
        state.requireGroup(event.group()),
        slot.plan(
            new Slot.Planned(event.target(), state.revision(), changes.actor(), event.force())));
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot()));
    changes.startDelay(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot(), event.millis());
  }

  private void switchoverDropped(LeaseEvent.SwitchoverDropped event) {
    changes.put(
        state.requireGroup(event.group()), changes.slot(event.group(), event.slot()).plan(null));
    changes.endDelay(PendingDelay.keyOf(event.group(), PendingDelay.Kind.SWITCHOVER, event.slot()));
  }

  private void failoverApproved(LeaseEvent.FailoverApproved event) {
    Slot slot = changes.slot(event.group(), event.slot());
    Slot.Handover handover = slot.handover();
    Slot.Handover none =
        new Slot.Handover("", 0, 0, ChangeCause.FREE_SLOT, "", 0, false, false, null);
    changes.put(
        state.requireGroup(event.group()),
        slot.free((handover == null ? none : handover).approve(event.target(), changes.actor())));
    replication.acceptLossFor(event.group(), 0);
    changes.endRestoredClaim(event.group());
  }

  private void failoverWithheld(LeaseEvent.FailoverWithheld event) {
    Group group = state.requireGroup(event.group());
    Slot slot = changes.slot(event.group(), event.slot());
    changes.put(group, slot.withhold(state.revision()));
    if (group.info().spec().failover().kind() == FailoverPolicy.Kind.OBSERVE) {
      OperatingState.WithheldFailovers next =
          group.info().operating().withheld().next(changes.atMillis());
      changes.updateOperatingState(event.group(), s -> s.withhold(next));
    }
  }
}
