package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.StopRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of a lease, or of where it goes next. */
public sealed interface LeaseEvent extends Event {
  /** Changes the state by it. */
  void change(LeaseChanges changes);

  @Override
  default void change(EventApplier evolution) {
    change(evolution.leases());
  }

  /**
   * A slot gets a holder.
   *
   * @param regained the lease that this one replaces after an aborted handover; null: none
   */
  record LeaseGranted(
      String group,
      int slot,
      String member,
      String previous,
      Cause cause,
      List<Candidate> candidates,
      int candidatesOmitted,
      @Nullable Lease regained)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      Member known = before.groupThatExists(group).member(member);
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_GRANTED)
          .group(group)
          .member(member)
          .lease(slot, 0)
          .session(known == null ? 0 : known.session())
          .cause(cause)
          .detail("previous", previous)
          .candidates(candidates, candidatesOmitted);
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.leaseGranted(this);
    }
  }

  record LeaseStarted(String group, int slot, String member, long epoch) implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_STARTED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .started(before.groupThatExists(group).slots().get(slot));
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.leaseStarted(this);
    }
  }

  /**
   * A lease is no longer renewed.
   *
   * @param trigger what ended the graceful release that this continues; null: it continues none
   */
  record LeaseRevoked(
      String group,
      int slot,
      String member,
      long epoch,
      Cause cause,
      String target,
      String detail,
      @Nullable Cause trigger)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_REVOKED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(cause)
          .detail("target", target)
          .detail("detail", detail)
          .detail("trigger", trigger == null ? "" : trigger.name());
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.leaseRevoked(this);
    }
  }

  /**
   * A lease is over.
   *
   * @param silentMillis how long its session was silent, where it ended for that; 0: it did not
   * @param stop how the holder's work ended; null: not known
   */
  record LeaseEnded(
      String group,
      int slot,
      String member,
      long epoch,
      Cause cause,
      long silentMillis,
      @Nullable StopRecord stop)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_ENDED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(cause)
          .detail("silent_millis", silentMillis == 0 ? "" : Long.toString(silentMillis))
          .detail("stop", stop == null ? "" : stop.kind())
          .detail("stop_detail", stop == null ? "" : stop.detail());
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.leaseEnded(this);
    }
  }

  record SwitchoverPlanned(
      String group, int slot, String member, long epoch, String target, long millis, boolean force)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SWITCHOVER_PLANNED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(Cause.SWITCHOVER)
          .detail("target", target)
          .detail("millis", Long.toString(millis));
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.switchoverPlanned(this);
    }
  }

  record SwitchoverDropped(String group, int slot, String target, Cause cause)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SWITCHOVER_DROPPED)
          .group(group)
          .lease(slot, 0)
          .cause(cause)
          .detail("target", target);
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.switchoverDropped(this);
    }
  }

  record FailoverApproved(String group, int slot, String target) implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.FAILOVER_APPROVED)
          .group(group)
          .lease(slot, 0)
          .cause(Cause.FAILOVER)
          .detail("target", target);
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.failoverApproved(this);
    }
  }

  record FailoverWithheld(
      String group,
      int slot,
      String from,
      Cause cause,
      List<Candidate> candidates,
      int candidatesOmitted)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder line(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.FAILOVER_WITHHELD)
          .group(group)
          .lease(slot, 0)
          .cause(cause)
          .detail("previous", from)
          .candidates(candidates, candidatesOmitted);
    }

    @Override
    public void change(LeaseChanges changes) {
      changes.failoverWithheld(this);
    }
  }
}
