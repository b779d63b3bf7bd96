package io.baton.coordinator.state;

import io.baton.coordinator.state.decision.MoveInitiators;
import io.baton.coordinator.state.model.AbortReason;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;

/** An event in the course of a {@link GracefulRelease}. Available from feature level 3. */
public sealed interface ReleaseEvent extends Event {
  /** The coordinator requests a release, or the holder reports that it has begun one. */
  record ReleaseBegun(Lease lease, ChangeCause cause, String target, String detail)
      implements ReleaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      Group group = before.requireGroup(lease.group());
      Actor operator = MoveInitiators.earlierInitiator(before, group, lease, cause, target);
      return describe(HistoryEvent.Type.LEASE_RELEASE_REQUESTED, lease)
          .cause(cause)
          .detail("target", target)
          .detail("detail", detail)
          .detail("ordered_by", operator == null ? "" : operator.name());
    }
  }

  /** The release has outlasted a {@code demote-deadline}, and goes on. From feature level 7. */
  record DeadlineMissed(Lease lease, GracefulRelease release) implements ReleaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(
              release.isOverdue()
                  ? HistoryEvent.Type.LEASE_RELEASE_STALLED
                  : HistoryEvent.Type.LEASE_RELEASE_OVERDUE,
              lease)
          .cause(release.cause());
    }
  }

  /** A planned move is called off. If the lease has no release, a drain had not reached it yet. */
  record ReleaseAborted(Lease lease, AbortReason reason) implements ReleaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      GracefulRelease release = lease.release();
      return describe(HistoryEvent.Type.LEASE_RELEASE_ABORTED, lease)
          .cause(reason.cause())
          .detail("reason", reason.label())
          .detail("move", (release == null ? ChangeCause.DRAINED : release.cause()).name())
          .detail("target", release == null ? "" : release.target())
          .detail("queued", release == null ? "true" : "");
    }
  }

  /** Planned moves of this member's leases begin with a release request from now on. */
  record RequestsEnabled(Member member) implements ReleaseEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.RELEASE_REQUESTS_ENABLED)
          .group(member.group())
          .member(member.id())
          .session(member.session());
    }
  }

  private static HistoryEventBuilder describe(HistoryEvent.Type type, Lease lease) {
    return HistoryEventBuilder.of(type)
        .group(lease.group())
        .member(lease.member())
        .lease(lease.slot(), lease.epoch());
  }
}
