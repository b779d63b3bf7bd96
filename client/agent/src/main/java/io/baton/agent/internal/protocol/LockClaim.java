package io.baton.agent.internal.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The state machine of one request for a lock, from its creation until the cluster has removed it.
 *
 * <pre>
 * from       to         trigger
 * (created)  OPEN       the claim waits to be sent, for a response, or in the lock's queue
 * OPEN       HELD       the claim is granted, and its membership is confirmed
 * OPEN       OVER       the claim is rejected, dropped, or withdrawn before it was sent
 * OPEN       RELEASING  the claim is withdrawn, or granted to a membership that has ended
 * HELD       RELEASING  the lock is released, or has reached its maximum hold time
 * HELD       OVER       the cluster has ended the claim
 * RELEASING  OVER       the cluster has confirmed the release
 * </pre>
 *
 * <p>Any thread may call the public methods. The others belong to the core.
 */
public final class LockClaim {
  /**
   * The phases of a claim.
   */
  public enum Phase {
    OPEN,
    HELD,
    RELEASING,
    OVER
  }

  /**
   * The parameters of a lock request.
   * @param atMostNanos the maximum hold time, or {@code Long.MAX_VALUE} for no limit
   * @param waits whether to join the queue if the lock is taken
   */
  public record Terms(
      String name, int permits, long atMostNanos, long atLeastNanos, boolean waits) {}

  /**
   * The reason why a claim was not granted.
   * @param taken whether the cluster reported that the lock is unavailable. If false, the lock's state is unknown
   */
  public record Refusal(boolean taken, String why) {}

  private final long number;
  private final Terms terms;
  private final Runnable changed;
  private volatile Phase phase = Phase.OPEN;
  private volatile boolean queued;
  private volatile long epoch;
  private volatile @Nullable LockValidityWindow cover;
  private volatile long endsAt = NanoTimes.NEVER_YET;
  private volatile @Nullable Refusal refusal;
  private long restsUntil = NanoTimes.NEVER_YET;
  private long joinRevision;

  /**
   * Creates an open claim.
   * @param changed called on each change, under the core's lock
   */
  LockClaim(long number, Terms terms, Runnable changed) {
    this.number = number;
    this.terms = terms;
    this.changed = changed;
  }

  public Terms terms() {
    return terms;
  }

  public Phase phase() {
    return phase;
  }

  /**
   * Returns whether the cluster has reported that the claim is waiting behind others.
   */
  public boolean isQueued() {
    return queued;
  }

  /**
   * Returns the lock's epoch, or 0 until the claim is granted.
   */
  public long epoch() {
    return epoch;
  }

  /**
   * Returns whether the claim was ever held.
   */
  public boolean wasHeld() {
    return cover != null;
  }

  /**
   * Returns why the claim was rejected, or null if it was not.
   */
  public @Nullable Refusal refusal() {
    return refusal;
  }

  /**
   * Returns whether the lock is valid at the given agent time. Every call compares that time with the deadline, and nothing is cached (protocol rule 11).
   */
  public boolean isValidAt(long now) {
    LockValidityWindow under = cover;
    return under != null && now < endsAt && under.coversAt(now);
  }

  long number() {
    return number;
  }

  /**
   * Returns the join revision of the membership under which the claim was sent, or 0 if it was never sent.
   */
  long joinRevision() {
    return joinRevision;
  }

  long endsAt() {
    return endsAt;
  }

  OutboundMessage.Acquire acquire(String group, long underMembership) {
    joinRevision = joinRevision == 0 ? underMembership : joinRevision;
    return new OutboundMessage.Acquire(
        group,
        joinRevision,
        number,
        terms.name(),
        terms.permits(),
        millis(terms.atLeastNanos()),
        terms.waits());
  }

  OutboundMessage.Release release(String group, long now) {
    return new OutboundMessage.Release(
        group, number, restsUntil > now ? millis(restsUntil - now) : 0);
  }

  private static long millis(long nanos) {
    return -Math.floorDiv(-nanos, NanoTimes.MILLI);
  }

  void waiting() {
    queued = true;
    changed.run();
  }

  void granted(long grantedEpoch) {
    epoch = grantedEpoch;
  }

  void hold(LockValidityWindow under, long now) {
    time(terms.atMostNanos(), terms.atLeastNanos(), now);
    cover = under;
    move(Phase.HELD);
  }

  void time(long atMostNanos, long atLeastNanos, long now) {
    long end = now + atMostNanos;
    endsAt = atMostNanos == Long.MAX_VALUE || end < now ? NanoTimes.NEVER : end;
    restsUntil = now + atLeastNanos;
  }

  void releasing() {
    endsAt = NanoTimes.NEVER_YET;
    move(Phase.RELEASING);
  }

  void over(@Nullable Refusal why) {
    endsAt = NanoTimes.NEVER_YET;
    refusal = why;
    move(Phase.OVER);
  }

  private void move(Phase to) {
    phase = to;
    changed.run();
  }
}
