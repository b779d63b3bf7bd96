package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * A unit of a group's work, which at most one member holds at a time.
 *
 * @param lease the current lease, or null if the slot is free
 * @param handover how the previous lease ended, or null if the slot has never been held or its
 *     current holder is active
 * @param planned a switchover that is waiting for its target, or null if there is none
 * @param withheldRevision the revision at which a withheld failover of this slot was recorded, or 0
 *     if none was
 * @param home the zone of the current or last holder, or null if the slot has never been held or
 *     the group's cross-zone failover is automatic
 * @param move the planned move whose successor has not really worked yet, or null
 * @param failures the recent failures of this slot in a sharded group, or null if there are none
 */
public record Slot(
    String group,
    int index,
    @Nullable Lease lease,
    @Nullable Handover handover,
    @Nullable Planned planned,
    long withheldRevision,
    @Nullable HomeZone home,
    @Nullable PlannedMove move,
    @Nullable SlotFailures failures)
    implements Entity {

  /**
   * Describes the slot's previous lease. It is used to choose the next holder and to explain the
   * next grant.
   *
   * @param session the session that held the lease, or 0 if there was none
   * @param epoch the epoch of the lease
   * @param target the intended successor, or empty for the best candidate
   * @param position the replication position of the previous holder
   * @param approved whether an operator has approved the grant, even if the group is paused, in
   *     manual failover, or flapping (waiting for an operator after too many failovers)
   * @param resumed whether this continues a handover that was not completed because its new holder
   *     never started
   * @param record the informational record of the handover, or null if no member has been active
   */
  public record Handover(
      String from,
      long session,
      long epoch,
      ChangeCause cause,
      String target,
      long position,
      boolean approved,
      boolean resumed,
      @Nullable HandoverRecord record) {

    public Handover approve(String next, Actor operator) {
      return new Handover(
          from,
          session,
          epoch,
          cause,
          next,
          position,
          true,
          resumed,
          record == null ? null : record.orderedBy(operator));
    }

    /**
     * Returns whether the handover has already been decided, so that the slot is granted even if
     * the group is paused, flapping or in manual failover.
     */
    public boolean isHandoverDecided() {
      return approved || resumed || cause.isHandover();
    }

    /** Returns whether the holder stopped only to start again, because a handover was aborted. */
    public boolean followsAbort() {
      return cause == ChangeCause.HANDOVER_ABORTED && !approved;
    }
  }

  /**
   * A switchover that begins once its target is a candidate.
   *
   * @param to the target member, or empty for any candidate
   * @param force whether to revoke the lease instead of requesting a release
   */
  public record Planned(String to, long revision, Actor actor, boolean force) {
    public boolean isFor(String member) {
      return to.isEmpty() || to.equals(member);
    }
  }

  /** Creates a slot that has never been held. */
  public static Slot fresh(String group, int index) {
    return new Slot(group, index, null, null, null, 0, null, null, null);
  }

  /** Returns the intended next holder, or an empty string if there is none. */
  public String target() {
    Lease.Revocation revocation = lease == null ? null : lease.revocation();
    if (revocation != null) {
      return revocation.target();
    }
    GracefulRelease release = lease == null ? null : lease.release();
    if (release != null) {
      return release.target();
    }
    if (planned != null) {
      return planned.to();
    }
    return lease == null && handover != null ? handover.target() : "";
  }

  /**
   * Returns whether the next grant completes a handover that has already been requested or decided.
   */
  public boolean isHandoverDecided() {
    return handover != null && handover.isHandoverDecided();
  }

  /**
   * Returns whether the next grant is an automatic failover: the holder failed, and no operator has
   * intervened.
   */
  public boolean countsAsFailover() {
    return handover != null
        && handover.cause().isFailure()
        && !handover.approved()
        && !handover.resumed()
        && !(isFailing() && handover.cause().isFailureOfWork());
  }

  /** Returns whether the slot has failed again on a retry, which is not held against a member. */
  public boolean isFailing() {
    return failures != null && failures.count() > 1;
  }

  /**
   * Returns the member from which a drain is moving this slot, until the next holder works. Returns
   * null otherwise.
   */
  public @Nullable String drainedFrom() {
    if (lease != null && lease.leavingCause() == ChangeCause.DRAINED) {
      return lease.member();
    }
    PlannedMove pending = pendingMove();
    if (lease != null
        && lease.unconfirmed()
        && pending != null
        && pending.cause() == ChangeCause.DRAINED) {
      return pending.from();
    }
    boolean ongoing = lease == null || !lease.started();
    return ongoing && handover != null && handover.cause() == ChangeCause.DRAINED
        ? handover.from()
        : null;
  }

  /**
   * Returns the member that gave this slot up for a drain, if a successor has failed to start and
   * none has become active since. Returns null otherwise.
   */
  public @Nullable String failedDrainFrom() {
    HandoverRecord record = handover == null ? null : handover.record();
    return record != null && record.cause() == ChangeCause.DRAINED && record.failedAttempts() > 0
        ? record.from()
        : null;
  }

  /** Returns the planned move that is waiting for a confirmed start, or null if there is none. */
  public @Nullable PlannedMove pendingMove() {
    return move == null || move.confirmed() ? null : move;
  }

  /** Returns whether the former holder has the slot back, and keeps it until an operator acts. */
  public boolean hasReturned() {
    return move != null && lease != null && lease.session() == move.session() && lease.isPinned();
  }

  /** Returns whether an operator requested the current handover. */
  public boolean isOperatorRequested() {
    return handover != null && (handover.approved() || handover.cause().isOperatorCommand());
  }

  /** Returns the session that held the previous lease, or 0 if there is none. */
  public long failedSession() {
    return handover == null ? 0 : handover.session();
  }

  public Slot grant(Lease next) {
    return new Slot(group, index, next, handover, null, 0, home, move, failures);
  }

  public Slot start(Lease started) {
    return new Slot(group, index, started, null, planned, withheldRevision, home, move, failures);
  }

  /**
   * Returns a copy with a lease that has been revoked or is being released. This drops any planned
   * switchover.
   */
  public Slot leave(Lease leaving) {
    return new Slot(group, index, leaving, handover, null, 0, home, move, failures);
  }

  public Slot with(Lease changed) {
    return new Slot(
        group, index, changed, handover, planned, withheldRevision, home, move, failures);
  }

  public Slot free(Handover nextHandover) {
    return new Slot(group, index, null, nextHandover, null, 0, home, move, failures);
  }

  public Slot plan(@Nullable Planned next) {
    return new Slot(group, index, lease, handover, next, withheldRevision, home, move, failures);
  }

  public Slot withhold(long revision) {
    return new Slot(group, index, lease, handover, planned, revision, home, move, failures);
  }

  public Slot withMove(@Nullable PlannedMove next) {
    return new Slot(group, index, lease, handover, planned, withheldRevision, home, next, failures);
  }

  public Slot withFailures(@Nullable SlotFailures next) {
    return new Slot(group, index, lease, handover, planned, withheldRevision, home, move, next);
  }

  public Slot withHome(@Nullable HomeZone next) {
    return new Slot(group, index, lease, handover, planned, withheldRevision, next, move, failures);
  }

  @Override
  public Key key() {
    return keyOf(group, index);
  }

  static Key keyOf(String group, int index) {
    return new Key(Kind.SLOT, group, "", index);
  }
}
