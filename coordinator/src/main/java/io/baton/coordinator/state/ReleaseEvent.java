package io.baton.coordinator.state;

/** The beginning or the withdrawal of a graceful {@link Release}. Since feature level 3. */
sealed interface ReleaseEvent extends Event {
  /** Applies the event. */
  void change(ReleaseChanges changes);

  @Override
  default void change(Evolution evolution) {
    change(evolution.releases());
  }

  /** The coordinator requests a release, or the holder reports that it has begun one. */
  record ReleaseBegun(Lease lease, Cause cause, String target, String detail)
      implements ReleaseEvent {
    @Override
    public HistoryLine line(ClusterState before) {
      Group group = before.groupThatExists(lease.group());
      Actor operator = Orderers.standing(before, group, lease, cause, target);
      return describe(HistoryEvent.Type.LEASE_RELEASE_REQUESTED, lease)
          .cause(cause)
          .detail("target", target)
          .detail("detail", detail)
          .detail("ordered_by", operator == null ? "" : operator.name());
    }

    @Override
    public void change(ReleaseChanges changes) {
      changes.releaseBegun(this);
    }
  }

  /** A planned move is called off. If the lease has no release, a drain had not reached it yet. */
  record ReleaseAborted(Lease lease, AbortReason reason) implements ReleaseEvent {
    @Override
    public HistoryLine line(ClusterState before) {
      Release release = lease.release();
      return describe(HistoryEvent.Type.LEASE_RELEASE_ABORTED, lease)
          .cause(reason.cause())
          .detail("reason", reason.label())
          .detail("move", (release == null ? Cause.DRAINED : release.cause()).name())
          .detail("target", release == null ? "" : release.target())
          .detail("queued", release == null ? "true" : "");
    }

    @Override
    public void change(ReleaseChanges changes) {
      changes.releaseAborted(this);
    }
  }

  /** Planned moves of this member's leases begin with a release request from now on. */
  record RequestsEnabled(Member member) implements ReleaseEvent {
    @Override
    public HistoryLine line(ClusterState before) {
      return HistoryLine.of(HistoryEvent.Type.RELEASE_REQUESTS_ENABLED)
          .group(member.group())
          .member(member.id())
          .session(member.session());
    }

    @Override
    public void change(ReleaseChanges changes) {
      changes.requestsEnabled(this);
    }
  }

  private static HistoryLine describe(HistoryEvent.Type type, Lease lease) {
    return HistoryLine.of(type)
        .group(lease.group())
        .member(lease.member())
        .lease(lease.slot(), lease.epoch());
  }
}
