package io.baton.coordinator.state.model;

/**
 * A member's place in the queue of a lock. A lock is nothing but its claims, so it is gone with the
 * last of them.
 *
 * @param epoch its place: greater than that of every earlier claim, of any lock
 * @param session whose it is; 0 while it rests
 * @param number what its agent calls it
 * @param permits how many may hold the lock at once, by this claim's word
 * @param restMillis for how long it rests if it is held and its session ends; while it rests, how
 *     long that is
 * @param restEndMillis when the rest is meant to be over, by the wall clock; 0 while it waits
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
    Phase phase)
    implements Entity {
  /** Each follows the one before; any may be the last. */
  public enum Phase {
    /** Behind others. */
    WAITING,
    /** Its member has the lock, for as long as its membership is confirmed. */
    HELD,
    /** Nobody's, and it keeps its place until a time has passed. */
    RESTING
  }

  @Override
  public Key key() {
    return new Key(Kind.CLAIM, "", "", epoch);
  }

  public LockClaimState granted(long atMillis) {
    return new LockClaimState(
        group,
        name,
        epoch,
        session,
        number,
        permits,
        restMillis,
        atMillis + restMillis,
        Phase.HELD);
  }

  public LockClaimState resting(long millis, long endMillis) {
    return new LockClaimState(group, name, epoch, 0, 0, permits, millis, endMillis, Phase.RESTING);
  }
}
