package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * Who holds a slot. A lease belongs to a session: it outlives the membership under which it was
 * granted where that ends first.
 *
 * @param epoch the fencing token: the revision of the grant
 * @param ordered an operator moved it here: no preference takes it away again
 * @param started the holder's {@code onActive} has returned
 * @param revocation null: it is valid
 * @param release the graceful release that has begun, kept if a revocation follows; null: none
 * @param withdrawn a release request was withdrawn, so the holder may report a stop that the
 *     coordinator no longer wants
 * @param abortedRevision the revision of the abort that {@linkplain #pinned pins} it; 0: none
 */
public record Lease(
    String group,
    int slot,
    String member,
    long session,
    long joinRevision,
    long epoch,
    long grantedAtMillis,
    boolean ordered,
    boolean started,
    @Nullable Revocation revocation,
    @Nullable GracefulRelease release,
    boolean withdrawn,
    long abortedRevision) {

  /** A lease that has never been part of a graceful release. */
  public Lease(
      String group,
      int slot,
      String member,
      long session,
      long joinRevision,
      long epoch,
      long grantedAtMillis,
      boolean ordered,
      boolean started,
      @Nullable Revocation revocation) {
    this(
        group,
        slot,
        member,
        session,
        joinRevision,
        epoch,
        grantedAtMillis,
        ordered,
        started,
        revocation,
        null,
        false,
        0);
  }

  /**
   * The order to give the lease up; never withdrawn (rule 16).
   *
   * @param atMillis the proposer's wall clock, for people
   * @param target the member that is to be next; empty: the best
   * @param detail what was seen of a failure, for people
   * @param detectedMillis wall clock when that was seen
   * @param orderedBy the operator behind it; null: none
   * @param trigger what ended the graceful release that this revocation continues; null: it
   *     continues none
   */
  public record Revocation(
      long revision,
      long atMillis,
      Cause cause,
      String target,
      String detail,
      long detectedMillis,
      @Nullable Actor orderedBy,
      @Nullable Cause trigger) {

    /** A revocation that continues no graceful release. */
    public Revocation(
        long revision,
        long atMillis,
        Cause cause,
        String target,
        String detail,
        long detectedMillis,
        @Nullable Actor orderedBy) {
      this(revision, atMillis, cause, target, detail, detectedMillis, orderedBy, null);
    }
  }

  /** Whether the holder was told to stop. */
  public boolean revoked() {
    return revocation != null;
  }

  /** Whether the holder is giving the lease up, gracefully or because it was revoked. */
  public boolean leaving() {
    return revocation != null || release != null;
  }

  /** Whether the slot needs a successor. After an abort, the holder stops only to start again. */
  public boolean goesToAnother() {
    return leaving() && leavingCause() != Cause.HANDOVER_ABORTED;
  }

  /**
   * The release that the coordinator is waiting for; null if there is none, or after a revocation.
   */
  public @Nullable GracefulRelease pendingRelease() {
    return revocation == null ? release : null;
  }

  /** Whether planned moves that no operator has requested again must leave this lease alone. */
  public boolean pinned() {
    return abortedRevision != 0;
  }

  /** Whether it changes anything if the holder reports that it is stopping for this cause. */
  public boolean acceptsRelease(Cause cause) {
    if (cause == Cause.HANDOVER_ABORTED) {
      return withdrawn && !leaving();
    }
    return revocation == null && (release == null || release.followsAbort());
  }

  /** Why the holder is giving the lease up; null if it is not. */
  public @Nullable Cause leavingCause() {
    return revocation != null ? revocation.cause() : release != null ? release.cause() : null;
  }

  public boolean is(long holderSession, long holderEpoch) {
    return session == holderSession && epoch == holderEpoch;
  }

  public Lease start() {
    return copy(true, revocation, release, withdrawn, abortedRevision);
  }

  public Lease revoke(Revocation order) {
    return copy(started, order, release, withdrawn, abortedRevision);
  }

  /** A new request is a new attempt, so it lifts the effect of an earlier abort. */
  public Lease beginRelease(GracefulRelease next) {
    return copy(started, revocation, next, withdrawn, next.isRequest() ? 0 : abortedRevision);
  }

  public Lease withdrawRelease() {
    return copy(started, revocation, null, true, abortedRevision);
  }

  /** Pins the lease because of an abort at that revision; 0 unpins it. */
  public Lease pin(long revision) {
    return copy(started, revocation, release, withdrawn, revision);
  }

  private Lease copy(
      boolean nextStarted,
      @Nullable Revocation nextRevocation,
      @Nullable GracefulRelease nextRelease,
      boolean nextWithdrawn,
      long nextAborted) {
    return new Lease(
        group,
        slot,
        member,
        session,
        joinRevision,
        epoch,
        grantedAtMillis,
        ordered,
        nextStarted,
        nextRevocation,
        nextRelease,
        nextWithdrawn,
        nextAborted);
  }
}
