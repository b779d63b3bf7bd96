package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.model.Entity;
import org.jspecify.annotations.Nullable;

/**
 * A member's place in the queue of a lock. A lock consists only of its claims, and disappears with
 * the last one.
 *
 * @param epoch the claim's place in the queue, which is greater than the epoch of every earlier
 *     claim on any lock
 * @param session the owning session, or 0 in the phases {@code RESTING} and {@code ORPHANED}
 * @param number the number that the agent assigned to the claim
 * @param permits the maximum number of concurrent holders that this claim allows
 * @param restMillis the minimum hold time that applies if the session ends while the lock is held;
 *     in phase {@code RESTING}, the duration of that phase
 * @param restEndMillis the wall-clock time at which the minimum hold time should end, or 0 while
 *     the claim is waiting
 * @param account the account whose quota the claim counts against, or empty if there is none
 * @param persistence null unless the claim outlives its session; set only in the phases {@code
 *     HELD} and {@code ORPHANED}
 */
public record LockClaimState(
    String group,
    String name,
    long epoch,
    long session,
    long number,
    int permits,
    long restMillis,
    long restEndMillis,
    Phase phase,
    String account,
    @Nullable Persistence persistence)
    implements Entity {
  /** The phases of a claim. A claim can be removed in any phase. */
  public enum Phase {
    /** The claim is queued behind other claims. */
    WAITING,
    /** The member holds the lock for as long as its membership is confirmed. */
    HELD,
    /** The claim has no owner, but keeps its place until its minimum hold time has passed. */
    RESTING,
    /**
     * An operator has taken the claim from its session, which may since have ended. It keeps its
     * place until the holder's deadline has certainly passed.
     */
    REVOKED,
    /**
     * The session of a persistent claim has expired, but its holder may still be working. The claim
     * keeps its place until it is released, its holder is proved dead, or its time has elapsed.
     */
    ORPHANED
  }

  @Override
  public Key key() {
    return new Key(Kind.CLAIM, "", "", epoch);
  }

  public LockClaimState granted(long atMillis) {
    return copy(session, restMillis, atMillis + restMillis, Phase.HELD, null);
  }

  LockClaimState with(Persistence next) {
    return copy(session, restMillis, restEndMillis, phase, next);
  }

  /** Returns this claim with a minimum hold time that counts from now. Its grant time is kept. */
  LockClaimState withMinHold(long millis, long atMillis) {
    long since = heldSinceMillis();
    long total = millis == 0 ? 0 : millis + Math.max(0, atMillis - since);
    return copy(session, total, since + total, phase, persistence);
  }

  public LockClaimState orphaned() {
    return copy(0, restMillis, restEndMillis, Phase.ORPHANED, persistence);
  }

  /** Returns whether the claim was granted, and nothing has told its holder to stop. */
  public boolean hasHolder() {
    return phase == Phase.HELD || phase == Phase.ORPHANED;
  }

  /** Returns the wall-clock time of the grant, or 0 if the claim has no holder. */
  public long heldSinceMillis() {
    return hasHolder() ? restEndMillis - restMillis : 0;
  }

  public LockClaimState inMinHold(long millis, long endMillis) {
    return new LockClaimState(
        group, name, epoch, 0, 0, permits, millis, endMillis, Phase.RESTING, account, null);
  }

  public LockClaimState revoked() {
    return copy(session, 0, 0, Phase.REVOKED, null);
  }

  /** Returns whether the claim is among the claims of its session. */
  public boolean isAttached() {
    return phase == Phase.WAITING || phase == Phase.HELD;
  }

  private LockClaimState copy(
      long owner, long rest, long restEnd, Phase next, @Nullable Persistence kept) {
    return new LockClaimState(
        group, name, epoch, owner, number, permits, rest, restEnd, next, account, kept);
  }
}
