package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FinalPosition;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lineage;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.model.Succession;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ReplicationEvent}s, and keeps a group's {@link ReplicatedData} in step with its
 * spec and its lease. Groups without replication are not affected.
 */
final class ReplicationChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  ReplicationChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  /**
   * Returns whether an asynchronous group has just got its first member after all were gone. A
   * synchronous group need not wait for more, because each of its candidates has every write.
   */
  static boolean isRestarting(Group group) {
    return ReplicationMode.of(group.info().spec()) == ReplicationMode.ASYNCHRONOUS
        && group.members().size() == 1
        && !group.hasLeases();
  }

  void reported(ReplicationEvent.Reported event) {
    Group group = state.requireGroup(event.next().group());
    List<String> followers = Objects.requireNonNull(group.replication()).followers();
    put(group, event.next());
    if (event.isRecorded() || !followers.equals(event.next().followers())) {
      notifyMembers(group);
    }
    // Before the first grant, there is no end of a lease that could start the wait.
    if (event.change() == ReplicationEvent.DataChange.FIRST
        && !group.hasLeases()
        && event.next().replicas().values().stream().filter(ReplicaRecord::hasData).count() == 1) {
      startDelay(group, PendingDelay.Kind.POSITIONS, GroupSetting.POSITION_WAIT);
    }
  }

  void inSyncChanged(ReplicationEvent.InSyncChanged event) {
    update(state.requireGroup(event.group()), data -> data.with(event.next()));
  }

  /** Exempts a membership from the replication rules, or none if the join revision is 0. */
  void acceptLossFor(String group, long joinRevision) {
    update(
        state.requireGroup(group),
        data -> data.with(data.succession().withLossAcceptedFor(joinRevision)));
  }

  void onModeSet(Group group, ReplicationMode before) {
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
  void onRollbackAcknowledged(Group group) {
    boolean held = group.leases().anyMatch(lease -> !lease.isLeaving());
    update(
        group,
        data ->
            held
                ? resetInSync(group, data)
                : data.asUnverified(data.succession().positionRequest()));
  }

  void remove(Group group) {
    ReplicatedData data = group.replication();
    if (data != null) {
      group.replication(null);
      changes.touch(data.key());
      endDelays(group);
    }
  }

  void onLeaseGranted(Group group, Lease lease) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return;
    }
    FinalPosition last = data.succession().finalPosition();
    if (last != null && isDivertedFailback(last.lease(), lease)) {
      changes.put(group, changes.slot(lease.group(), 0).with(lease.pin(state.revision())));
    }
    boolean lossless =
        last != null && last.isReachedBy(data.replica(lease.member()), data.lineages());
    ReplicatedData next =
        data.fork(lease).with(Succession.NONE.withFinalPosition(lossless ? last : null));
    put(
        group,
        next.inSync().contains(lease.member())
                && next.replica(lease.member()).offset() >= next.inSync().offset()
            ? next
            : resetInSync(group, next));
    endDelays(group);
    changes.endDelay(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.GATHER, 0));
    notifyMembers(group);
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

  void onLeaseStarted(Group group) {
    update(group, data -> data.with(data.succession().withFinalPosition(null)));
  }

  void onLeaseEnded(Group group, Lease lease) {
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

  void onMemberGone(Group group, Member member) {
    if (group.replication() != null
        && group.leases().anyMatch(lease -> lease.session() == member.session())) {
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
