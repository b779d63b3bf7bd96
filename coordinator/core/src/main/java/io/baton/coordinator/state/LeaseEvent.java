package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** An event that changes a lease, or the plan for its slot's next holder. */
public sealed interface LeaseEvent extends Event {
  /**
   * Grants a slot to a member.
   *
   * @param regained the lease that the new one replaces after an aborted handover, or null if there
   *     is none
   */
  record LeaseGranted(
      String group,
      int slot,
      String member,
      String previous,
      ChangeCause cause,
      List<Candidate> candidates,
      int candidatesOmitted,
      @Nullable Lease regained)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      Member known = before.requireGroup(group).member(member);
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_GRANTED)
          .group(group)
          .member(member)
          .lease(slot, 0)
          .session(known == null ? 0 : known.session())
          .cause(cause)
          .detail("previous", previous)
          .detail("discarded", discarded(before))
          .candidates(candidates, candidatesOmitted);
    }

    /**
     * Returns how much of the reported log the new holder lacks, or an empty string for nothing.
     */
    private String discarded(ClusterState before) {
      ReplicatedData data = before.requireGroup(group).replication();
      boolean synchronous =
          ReplicationMode.of(before.requireGroup(group).info().spec())
              == ReplicationMode.SYNCHRONOUS;
      if (data == null
          || !before.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
          || (synchronous && data.isInSync(data.replica(member)))) {
        return "";
      }
      if (data.lineages().lastServed().epoch() == 0) {
        return data.mayLackLaterWrites(data.replica(member)) ? "unknown" : "";
      }
      OptionalLong loss = data.loss(data.replica(member));
      // If no copy of the last primary's log is left, the loss is measured against another log.
      return loss.isEmpty()
              || !data.reference().equals(data.lineages().lastServed())
              || data.mayLackLaterWrites(data.replica(member))
          ? "unknown"
          : loss.getAsLong() == 0 ? "" : Long.toString(loss.getAsLong());
    }
  }

  record LeaseStarted(String group, int slot, String member, long epoch, boolean unconfirmed)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_STARTED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .detail("unconfirmed", unconfirmed ? "true" : "")
          .startedSlot(before.requireGroup(group).slots().get(slot));
    }
  }

  /**
   * Gives a started lease back to a holder that has kept working on its peers' promises.
   *
   * @param peers the claim's peers if a restore has lost the agreement, and otherwise none
   */
  record LeaseResumed(Lease lease, List<Peer> peers) implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_RESUMED)
          .group(lease.group())
          .member(lease.member())
          .lease(lease.slot(), lease.epoch())
          .session(lease.session())
          .detail("peers", Peer.names(peers))
          .detail("unconfirmed", lease.unconfirmed() ? "true" : "");
    }
  }

  record LeaseConfirmed(Lease lease) implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_CONFIRMED)
          .group(lease.group())
          .member(lease.member())
          .lease(lease.slot(), lease.epoch());
    }
  }

  /** Uses up the one trial of a rollout ID. The planned move to the member follows. */
  record TrialBegan(String group, String member, String rollout) implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.ROLLOUT_TRIAL_BEGAN)
          .group(group)
          .member(member)
          .detail("rollout", rollout);
    }
  }

  /**
   * Revokes a lease, so that it is no longer renewed.
   *
   * @param trigger what ended the preceding graceful release, or null if there was no such release
   */
  record LeaseRevoked(
      String group,
      int slot,
      String member,
      long epoch,
      ChangeCause cause,
      String target,
      String detail,
      @Nullable ChangeCause trigger)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_REVOKED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(cause)
          .detail("target", target)
          .detail("detail", detail)
          .detail("trigger", trigger == null ? "" : trigger.name());
    }
  }

  /**
   * Ends a lease.
   *
   * @param silentMillis how long the session had been silent if that is why the lease ended, and 0
   *     otherwise
   * @param stop how the holder's work ended, or null if that is unknown
   */
  record LeaseEnded(
      String group,
      int slot,
      String member,
      long epoch,
      ChangeCause cause,
      long silentMillis,
      @Nullable StopRecord stop)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.LEASE_ENDED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(cause)
          .detail("silent_millis", silentMillis == 0 ? "" : Long.toString(silentMillis))
          .detail("stop", stop == null ? "" : stop.kind())
          .detail("stop_detail", stop == null ? "" : stop.detail());
    }
  }

  record SwitchoverPlanned(
      String group, int slot, String member, long epoch, String target, long millis, boolean force)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SWITCHOVER_PLANNED)
          .group(group)
          .member(member)
          .lease(slot, epoch)
          .cause(ChangeCause.SWITCHOVER)
          .detail("target", target)
          .detail("millis", Long.toString(millis));
    }
  }

  record SwitchoverDropped(String group, int slot, String target, ChangeCause cause)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.SWITCHOVER_DROPPED)
          .group(group)
          .lease(slot, 0)
          .cause(cause)
          .detail("target", target);
    }
  }

  record FailoverApproved(String group, int slot, String target) implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.FAILOVER_APPROVED)
          .group(group)
          .lease(slot, 0)
          .cause(ChangeCause.FAILOVER)
          .detail("target", target);
    }
  }

  record FailoverWithheld(
      String group,
      int slot,
      String from,
      ChangeCause cause,
      List<Candidate> candidates,
      int candidatesOmitted)
      implements LeaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.FAILOVER_WITHHELD)
          .group(group)
          .lease(slot, 0)
          .cause(cause)
          .detail("previous", from)
          .candidates(candidates, candidatesOmitted);
    }
  }
}
