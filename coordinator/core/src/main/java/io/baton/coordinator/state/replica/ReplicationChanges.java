package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ReplicationEvent}s, and keeps a group's {@link ReplicatedData} in step with its
 * spec and its lease. Groups without replication are not affected.
 */
public final class ReplicationChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  public ReplicationChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  /**
   * Returns whether an asynchronous group has just got its first member after all were gone. A
   * synchronous group need not wait for more, because each of its candidates has every write.
   */
  public static boolean isRestarting(Group group) {
    return ReplicationMode.of(group.info().spec()) == ReplicationMode.ASYNCHRONOUS
        && group.members().values().stream().filter(m -> !m.isForOneCommand()).limit(2).count() == 1
        && !group.hasLeases();
  }

  public void apply(ReplicationEvent event) {
    switch (event) {
      case ReplicationEvent.Reported e -> reported(e);
      case ReplicationEvent.InSyncChanged e ->
          update(state.requireGroup(e.group()), data -> data.with(e.next()));
      case ReplicationEvent.CatchUpTimedOut _ -> {} // EventApplier ends its wait.
      case ReplicationEvent.DataLossAccepted e ->
          acceptLossFor(e.member().group(), e.member().joinRevision());
      case ReplicationEvent.Expired e -> expired(e);
      case ReplicationEvent.Forgotten e -> forgotten(e);
      case ReplicationEvent.TaskRequested e -> taskRequested(e);
      case ReplicationEvent.ServingChanged e -> servingChanged(e);
      case ReplicationEvent.ReleaseProgressed e -> releaseProgressed(e);
    }
  }

  private void reported(ReplicationEvent.Reported event) {
    Group group = state.requireGroup(event.next().group());
    ReplicatedData before = Objects.requireNonNull(group.replication());
    ReplicatedData next = event.next();
    put(group, next);
    for (ReplicaRecord copy : before.replicas().values()) {
      if (copy.joinRevision() != next.replica(copy.member()).joinRevision()) {
        changes.endDelay(AbsentCopies.delayKey(next.group(), copy));
      }
    }
    if (event.isRecorded()
        || !before.followers().equals(next.followers())
        || before.lineages().latest().epoch() != next.lineages().latest().epoch()
        || changesAssignment(before.replica(event.member()), next.replica(event.member()))) {
      notifyMembers(group);
    }
    // Before the first grant, there is no end of a lease that could start the wait.
    if (event.change() == ReplicationEvent.DataChange.FIRST
        && !group.hasLeases()
        && event.next().replicas().values().stream().filter(ReplicaRecord::hasData).count() == 1) {
      startDelay(group, PendingDelay.Kind.POSITIONS, GroupSetting.POSITION_WAIT);
    }
  }

  private static boolean changesAssignment(ReplicaRecord before, ReplicaRecord after) {
    // A member that has joined again was assigned no details, whatever its earlier report had.
    ReplicaDetails one =
        before.joinRevision() == after.joinRevision()
            ? before.lastReport().details()
            : ReplicaDetails.NONE;
    ReplicaDetails other = after.lastReport().details();
    return (before.joinRevision() != after.joinRevision() && !after.hasData())
        || (one.reportedActivity() == null) != (other.reportedActivity() == null)
        || one.detachedForEpoch() != other.detachedForEpoch()
        || before.evidence().nextSourceEpoch() != after.evidence().nextSourceEpoch()
        || one.detaches() != other.detaches()
        || one.endedTask() != other.endedTask();
  }

  private void servingChanged(ReplicationEvent.ServingChanged event) {
    changes.markAssignmentChanged(event.lease().session(), event.lease().group());
    changes.markViewChanged(event.lease().group());
  }

  private void releaseProgressed(ReplicationEvent.ReleaseProgressed event) {
    Lease lease = event.lease();
    long millis = state.requireGroup(lease.group()).info().spec().demoteMillis();
    changes.startDelay(lease.group(), PendingDelay.Kind.RELEASE, lease.slot(), millis);
  }

  private void taskRequested(ReplicationEvent.TaskRequested event) {
    ReplicaTask task = new ReplicaTask(event.kind(), state.revision());
    update(
        state.requireGroup(event.member().group()),
        data -> data.with(data.replica(event.member().id()).with(task)));
  }

  private void forgotten(ReplicationEvent.Forgotten event) {
    Group group = state.requireGroup(event.group());
    ReplicaRecord copy = Objects.requireNonNull(group.replication()).replica(event.member());
    changes.endDelay(AbsentCopies.delayKey(event.group(), copy));
    update(group, data -> data.without(event.member()));
  }

  private void expired(ReplicationEvent.Expired event) {
    changes.endDelay(event.delay().key());
    notifyMembers(state.requireGroup(event.delay().group()));
  }

  /**
   * Starts the absence of the copies that are absent now, and asks the agents for their details.
   * Level 3 has not recorded whether a lineage's holder started, so only its lease can show that.
   */
  public void onDataPutFirst() {
    for (Group group : state.groups().values()) {
      ReplicatedData data = group.replication();
      if (data != null) {
        data.replicas().values().stream()
            .filter(copy -> group.member(copy.member()) == null)
            .forEach(copy -> beginAbsence(group, copy));
        FinalPosition last = data.succession().finalPosition();
        Lease latest = group.leases().findFirst().orElse(last == null ? null : last.lease());
        ReplicatedData known = latest != null && latest.started() ? data : data.withStartUnknown();
        put(group, known.withReconnectionsInDoubt());
        notifyMembers(group);
      }
    }
  }

  private void beginAbsence(Group group, ReplicaRecord copy) {
    changes.startDelay(
        group.info().name(),
        PendingDelay.Kind.ABSENCE,
        copy.joinRevision(),
        group.info().spec().setting(GroupSetting.RETAIN_ABSENT));
  }

  /** Exempts a membership from the replication rules, or none if the join revision is 0. */
  public void acceptLossFor(String group, long joinRevision) {
    update(
        state.requireGroup(group),
        data -> data.with(data.succession().withLossAcceptedFor(joinRevision)));
  }

  public void onModeSet(Group group, ReplicationMode before) {
    ReplicationMode mode = ReplicationMode.of(group.info().spec());
    if (mode == ReplicationMode.NONE) {
      remove(group);
    } else if (before == ReplicationMode.NONE) {
      put(
          group,
          ReplicatedData.empty(group.info().name())
              .with(Succession.NONE.withRequest(group.hasLeases() ? 0 : state.revision())));
    } else if (mode != before) {
      update(group, data -> resetInSync(group, data));
    }
  }

  /** Reduces the set to the latest primary, the only member that is certain to have every write. */
  private static ReplicatedData resetInSync(Group group, ReplicatedData data) {
    Lineage latest = data.lineages().latest();
    ReplicaRecord primary = data.replica(latest.primary());
    boolean inSync =
        ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS
            && primary.hasData()
            && primary.lineage() == latest.epoch()
            && !data.succession().unverified();
    return data.with(
        inSync ? data.inSync().withOnly(primary) : data.inSync().withMembers(Map.of()));
  }

  /** After a rollback, only a holder that has kept its lease throughout is known to be current. */
  public void onRollbackAcknowledged(Group group) {
    boolean held = group.leases().anyMatch(lease -> !lease.isLeaving());
    update(
        group,
        data ->
            held
                ? resetInSync(group, data)
                : data.asUnverified(data.succession().positionRequest()));
  }

  public void remove(Group group) {
    ReplicatedData data = group.replication();
    if (data != null) {
      group.replication(null);
      changes.touch(data.key());
      data.replicas()
          .values()
          .forEach(copy -> changes.endDelay(AbsentCopies.delayKey(data.group(), copy)));
      endDelays(group);
    }
  }

  public void onLeaseGranted(Group group, Lease lease) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return;
    }
    FinalPosition last = data.succession().finalPosition();
    if (last != null && isDivertedFailback(last.lease(), lease)) {
      changes.put(group, changes.slot(lease.group(), 0).with(lease.pin(state.revision())));
    }
    put(
        group,
        state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
            ? afterGrant(group, data, lease)
            : afterLevel3Grant(group, data, lease));
    endDelays(group);
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.GATHER, 0));
    notifyMembers(group);
  }

  /**
   * Counts the attempt. The lineage of a holder that can stop receiving begins only when it has
   * done so, and until then the conditions for a successor stay as they are.
   */
  private static ReplicatedData afterGrant(Group group, ReplicatedData data, Lease lease) {
    Succession before = data.succession();
    // A member that has used its attempts is chosen only if all have, so a new round begins.
    List<String> attempts =
        new ArrayList<>(before.hasUsedAttempts(lease.member()) ? List.of() : before.attempts());
    attempts.retainAll(data.replicas().keySet());
    attempts.add(lease.member());
    long accepted = before.acceptedMembership() == lease.joinRevision() ? lease.joinRevision() : 0;
    ReplicatedData next =
        data.with(before.withRequest(0).withAttempts(attempts).withLossAcceptedFor(accepted));
    return data.replica(lease.member()).lastReport().details().detaches()
        ? next
        : LineageStart.begin(group, next, lease, false);
  }

  /** At feature level 3, the grant itself begins the lineage. */
  private static ReplicatedData afterLevel3Grant(Group group, ReplicatedData data, Lease lease) {
    FinalPosition last = data.succession().finalPosition();
    boolean lossless =
        last != null && last.isReachedBy(data.replica(lease.member()), data.lineages());
    ReplicatedData next =
        data.fork(lease).with(Succession.NONE.withFinalPosition(lossless ? last : null));
    return next.inSync().contains(lease.member())
            && next.replica(lease.member()).offset() >= next.inSync().offset()
        ? next
        : resetInSync(group, next);
  }

  /**
   * Returns whether a failback has missed its target. Unless the new lease is pinned, the failback
   * would stop one primary after another.
   */
  private static boolean isDivertedFailback(Lease ended, Lease granted) {
    Lease.Revocation move = ended.revocation();
    return move != null
        && move.cause() == ChangeCause.FAILBACK
        && !move.target().equals(granted.member());
  }

  public void onLeaseStarted(Group group, Lease lease) {
    update(group, data -> data.start(lease));
  }

  /** Ends the search for a successor. */
  public void onLeaseResumed(Group group) {
    update(group, data -> data.with(data.succession().withRequest(0)));
    endDelays(group);
  }

  public void onLeaseEnded(Group group, Lease lease) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return;
    }
    FinalPosition last = finalPosition(data, lease);
    ReplicaRecord holder = data.replica(lease.member());
    if (data.replicas().containsKey(lease.member())) {
      data =
          data.with(
              holder.withReport(holder.joinRevision(), holder.lastReport().withoutStandbys()));
    }
    if (state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && !data.hasBegun(lease)
        && data.succession().acceptedMembership() == lease.joinRevision()) {
      data = data.with(data.succession().withLossAcceptedFor(0)); // It was accepted for one grant.
    }
    put(group, data.with(data.succession().withRequest(state.revision()).withFinalPosition(last)));
    startDelay(group, PendingDelay.Kind.POSITIONS, GroupSetting.POSITION_WAIT);
    if (last != null) {
      startDelay(group, PendingDelay.Kind.CATCH_UP, GroupSetting.CATCH_UP_DEADLINE);
    }
    notifyMembers(group);
  }

  /**
   * Returns the position that the next holder should reach. A failed promotion leaves the earlier
   * one in place.
   */
  private @Nullable FinalPosition finalPosition(ReplicatedData data, Lease lease) {
    ChangeCause cause = lease.leavingCause();
    // Without the pin, the move would begin again as soon as the lease has returned.
    Lease returning = cause == ChangeCause.HANDOVER_ABORTED ? lease : lease.pin(state.revision());
    FinalPosition own = FinalPosition.of(returning, data.replica(lease.member()));
    FinalPosition earlier = data.succession().finalPosition();
    boolean graceful = own.offset().isPresent() && (cause == null || !cause.isFailover());
    // A planned move keeps its position, because the lease may have to return to that holder.
    boolean replaceable = earlier == null || !earlier.isPlanned();
    return (own.isPlanned() && data.isIntact(lease)) || (graceful && replaceable) ? own : earlier;
  }

  /** The holder retains its log again for a member that had expired. */
  public void onMemberJoined(Group group) {
    if (group.replication() != null && state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)) {
      group
          .leases()
          .forEach(lease -> changes.markAssignmentChanged(lease.session(), lease.group()));
    }
  }

  public void onMemberGone(Group group, Member member) {
    ReplicatedData data = group.replication();
    if (data != null
        && state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && data.replicas().containsKey(member.id())) {
      beginAbsence(group, data.replica(member.id()));
    }
    if (data != null
        && (data.isBuilding(member)
            || group.leases().anyMatch(lease -> lease.session() == member.session()))) {
      notifyMembers(group);
    }
  }

  private void update(Group group, UnaryOperator<ReplicatedData> change) {
    ReplicatedData data = group.replication();
    if (data != null) {
      put(group, change.apply(data));
      notifyMembers(group);
    }
  }

  private void put(Group group, ReplicatedData data) {
    group.replication(data);
    changes.touch(data.key());
    changes.unsettle(data.group());
  }

  private void notifyMembers(Group group) {
    for (Member member : group.members().values()) {
      changes.markAssignmentChanged(member.session(), member.group());
    }
  }

  private void startDelay(Group group, PendingDelay.Kind kind, GroupSetting duration) {
    changes.startDelay(group.info().name(), kind, 0, group.info().spec().setting(duration));
  }

  private void endDelays(Group group) {
    changes.endDelay(PendingDelay.keyOf(group.info().name(), PendingDelay.Kind.POSITIONS, 0));
    changes.endDelay(PendingDelay.keyOf(group.info().name(), PendingDelay.Kind.CATCH_UP, 0));
    changes.recheckDrainOrder();
  }
}
