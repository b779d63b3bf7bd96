package io.baton.coordinator.state;

import io.baton.coordinator.state.lock.LockChanges;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.OneCommandIds;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.SessionInfo;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.FailoverCounter;
import io.baton.coordinator.state.replica.ReplicationChanges;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplayRule;

/** Applies {@link MemberEvent}s to the state. */
final class MemberChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final LockChanges locks;
  private final ReleaseChanges releases;
  private final ReplicationChanges replication;
  private final LifetimeChanges lifetimes;
  private final FailoverCounter failovers;
  private final TrackRecordChanges records;

  MemberChanges(
      ClusterState state,
      RoundChanges changes,
      FailoverCounter failovers,
      LockChanges locks,
      ReleaseChanges releases,
      ReplicationChanges replication,
      LifetimeChanges lifetimes) {
    this.state = state;
    this.changes = changes;
    this.locks = locks;
    this.releases = releases;
    this.replication = replication;
    this.lifetimes = lifetimes;
    this.failovers = failovers;
    this.records = new TrackRecordChanges(state, changes);
  }

  void apply(MemberEvent event) {
    switch (event) {
      case MemberEvent.SessionOpened e -> sessionOpened(e);
      case MemberEvent.SessionSuperseded e -> sessionSuperseded(e);
      case MemberEvent.SessionEnded e -> sessionEnded(e);
      case MemberEvent.MemberJoined e -> memberJoined(e);
      case MemberEvent.MemberGone e -> memberGone(e);
      case MemberEvent.ReadinessChanged e -> readinessChanged(e);
      case MemberEvent.WorkRestarted e -> workRestarted(e);
      case MemberEvent.StartMeasured e ->
          changes.updateOperatingState(e.group(), s -> s.withStartMillis(e.millis()));
      case MemberEvent.TimesReported _ -> {}
      case MemberEvent.ObstacleChanged e -> obstacleChanged(e);
      case MemberEvent.MemberReturns e -> memberReturns(e);
      case MemberEvent.MemberDrained e -> memberDrained(e);
      case MemberEvent.MemberUndrained e -> memberUndrained(e);
    }
  }

  private void sessionOpened(MemberEvent.SessionOpened event) {
    Session session = new Session(takeId(event.oneCommandId()), event.agent(), event.account());
    state.put(session);
    changes.touch(SessionInfo.keyOf(session.id()));
  }

  /** Returns the id of a new session or membership. */
  private long takeId(long oneCommandId) {
    if (oneCommandId == 0) {
      return state.revision();
    }
    state.locks().put(new LockEpoch(OneCommandIds.lockEpoch(oneCommandId)));
    changes.touch(LockEpoch.KEY);
    return oneCommandId;
  }

  private void sessionSuperseded(MemberEvent.SessionSuperseded event) {
    state.requireSession(event.session()).supersede();
    changes.touch(SessionInfo.keyOf(event.session()));
    changes.unsettleSession(event.session());
  }

  private void sessionEnded(MemberEvent.SessionEnded event) {
    state.removeSession(event.session());
    changes.touch(SessionInfo.keyOf(event.session()));
  }

  private void memberJoined(MemberEvent.MemberJoined event) {
    Group group = state.requireGroup(event.group());
    Member before = group.formerMember(event.member());
    boolean first =
        group.formerMembers().isEmpty()
            && group.members().values().stream().allMatch(Member::isForOneCommand);
    Member member =
        new Member(
            event.group(),
            event.member(),
            event.session(),
            event.incarnation(),
            event.directory(),
            takeId(event.oneCommandId()),
            event.address(),
            event.metadata(),
            event.site(),
            event.readiness(),
            "",
            changes.atMillis(),
            before == null ? 0 : before.yieldedRevision(),
            false,
            null,
            event.handlesReleaseRequests(),
            null,
            0,
            null,
            MemberRecord.NONE);
    changes.put(group, member);
    records.onMemberJoined(group, member, before);
    new MoveChanges(state, changes).onMemberJoined(group, member, before);
    new RolloutChanges(state, changes).onMemberJoined(group, member, before);
    replication.onMemberJoined(group);
    lifetimes.onMemberJoined(member);
    new AgreementChanges(state, changes).onMemberJoined(member);
    if (!member.isForOneCommand() && (first || ReplicationChanges.isRestarting(group))) {
      startGatherDelay(group.info());
    }
    state.requireSession(event.session()).join(event.group(), event.member());
    changes.markAssignmentChanged(event.session(), event.group());
  }

  /**
   * Starts the {@code gather} delay when a new or restarting group gets its first member, to give
   * the other members time to join.
   */
  private void startGatherDelay(GroupInfo info) {
    long millis = info.spec().setting(GroupSetting.GATHER);
    if (state.cluster().has(ReplayRule.GATHER_DELAY)
        && GroupSetting.GATHER.appliesTo(info.spec().mode())
        && millis > 0) {
      changes.startDelay(info.name(), PendingDelay.Kind.GATHER, 0, millis);
    }
  }

  /**
   * Reserves the slots of a member that has announced a restart. The member stops its slots before
   * it leaves, so the delay is extended by {@code demote-deadline}.
   */
  private void memberReturns(MemberEvent.MemberReturns event) {
    GroupSpec spec = state.requireGroup(event.group()).info().spec();
    awaitReturn(event.group(), event.session(), spec.demoteMillis());
  }

  /** Reserves the session's slots for {@code return-grace} plus {@code extraMillis}. */
  private void awaitReturn(String group, long session, long extraMillis) {
    long millis = state.requireGroup(group).info().spec().setting(GroupSetting.RETURN_GRACE);
    changes.startDelay(group, PendingDelay.Kind.RETURN, session, millis + extraMillis);
  }

  private void memberGone(MemberEvent.MemberGone event) {
    Group group = state.requireGroup(event.group());
    Member member = group.member(event.member());
    if (member == null) {
      return;
    }
    changes.put(
        group, member.asGone(new Member.Gone(state.revision(), changes.atMillis(), event.cause())));
    replication.onMemberGone(group, member);
    records.onMemberGone(member);
    new Level6FailureChanges(state, changes).onMemberGone(member);
    new AgreementChanges(state, changes).onMemberGone(member);
    Member evicted = group.evictOldestFormerMember();
    if (evicted != null) {
      changes.touch(evicted.key());
    }
    if (state.pendingDelay(
            PendingDelay.keyOf(event.group(), PendingDelay.Kind.RETURN, member.session()))
        != null) {
      awaitReturn(event.group(), member.session(), 0);
    }
    Session session = state.session(member.session());
    if (session != null) {
      locks.dropWaiting(state.claims(session, event.group()));
      session.leaveGroup(event.group());
      changes.markAssignmentChanged(member.session(), event.group());
    }
  }

  private void readinessChanged(MemberEvent.ReadinessChanged event) {
    Group group = state.requireGroup(event.group());
    Member member = group.member(event.member());
    if (member != null) {
      Member changed = event.applyTo(member, changes.atMillis());
      changes.put(group, changed);
      records.onConditionsChanged(group, member, changed);
      if (event.readiness() != MemberReadiness.UNHEALTHY) {
        changes.clearWithheld(group, slot -> isHeldBy(slot, member));
        failovers.endFinishedFailovers(group);
      }
    }
  }

  private void workRestarted(MemberEvent.WorkRestarted event) {
    Member member = event.member();
    records.onRestarted(
        state.requireGroup(member.group()), member, event.restarts(), event.detail());
  }

  private void obstacleChanged(MemberEvent.ObstacleChanged event) {
    Member member = event.member();
    changes.put(state.requireGroup(member.group()), member);
    changes.markAssignmentChanged(member.session(), member.group());
  }

  private static boolean isHeldBy(Slot slot, Member member) {
    Lease lease = slot.lease();
    return lease != null && lease.session() == member.session();
  }

  private void memberDrained(MemberEvent.MemberDrained event) {
    lifetimes.onDrained(Name.member(event.group(), event.member()), event.millis());
    DrainRecord drain = new DrainRecord(state.revision(), changes.actor());
    changes.updateOperatingState(event.group(), s -> s.drain(event.member(), drain));
    Group group = state.requireGroup(event.group());
    locks.endWaitingClaimsOfDrainedMembers(group);
    releases.drainChanged(group, member -> member.id().equals(event.member()), true);
  }

  private void memberUndrained(MemberEvent.MemberUndrained event) {
    lifetimes.endDrainTimer(Name.member(event.group(), event.member()));
    changes.updateOperatingState(event.group(), s -> s.drain(event.member(), null));
    releases.drainChanged(
        state.requireGroup(event.group()), member -> member.id().equals(event.member()), false);
  }
}
