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
  /** The phases of a claim. */
  public enum Phase {
    OPEN,
    HELD,
    RELEASING,
    OVER
  }

  /**
   * The parameters of a lock request.
   *
   * @param atMostNanos the maximum hold time, or {@code Long.MAX_VALUE} for no limit
   * @param waits whether to join the queue if the lock is taken
   */
  public record Terms(
      String name, int permits, long atMostNanos, long atLeastNanos, boolean waits) {}

  /**
   * The reason why a claim was not granted.
   *
   * @param taken whether the cluster reported that the lock is unavailable. If false, the lock's
   *     state is unknown
   */
  public record Refusal(boolean taken, String reason) {}

  private final long number;
  private final Terms terms;
  private final Runnable onChange;
  private volatile Phase phase = Phase.OPEN;
  private volatile boolean queued;
  private volatile long epoch;
  private volatile @Nullable LockValidityWindow validity;
  private volatile long endsAt = NanoTimes.DISTANT_PAST;
  private volatile @Nullable Refusal refusal;
  private long minHoldUntil = NanoTimes.DISTANT_PAST;
  private long joinRevision;

  /**
   * Creates an open claim.
   *
   * @param onChange called on each change, under the core's lock
   */
  LockClaim(long number, Terms terms, Runnable onChange) {
    this.number = number;
    this.terms = terms;
    this.onChange = onChange;
  }

  public Terms terms() {
    return terms;
  }

  public Phase phase() {
    return phase;
  }

  /** Returns whether the cluster has reported that the claim is waiting behind others. */
  public boolean isQueued() {
    return queued;
  }

  /** Returns the lock's epoch, or 0 until the claim is granted. */
  public long epoch() {
    return epoch;
  }

  /** Returns whether the claim was ever held. */
  public boolean wasHeld() {
    return validity != null;
  }

  /** Returns why the claim was rejected, or null if it was not. */
  public @Nullable Refusal refusal() {
    return refusal;
  }

  /**
   * Returns whether the lock is valid at the given agent time. Every call compares that time with
   * the deadline, and nothing is cached (protocol rule 11).
   */
  public boolean isValidAt(long now) {
    LockValidityWindow window = validity;
    return window != null && now < endsAt && window.coversAt(now);
  }

  long number() {
    return number;
  }

  /**
   * Returns the join revision of the membership under which the claim was sent, or 0 if it was
   * never sent.
   */
  long joinRevision() {
    return joinRevision;
  }

  long endsAt() {
    return endsAt;
  }

  OutboundMessage.Acquire acquireMessage(String group, long currentJoinRevision) {
    joinRevision = joinRevision == 0 ? currentJoinRevision : joinRevision;
    return new OutboundMessage.Acquire(
        group,
        joinRevision,
        number,
        terms.name(),
        terms.permits(),
        ceilMillis(terms.atLeastNanos()),
        terms.waits());
  }

  OutboundMessage.Release releaseMessage(String group, long now) {
    return new OutboundMessage.Release(
        group, number, minHoldUntil > now ? ceilMillis(minHoldUntil - now) : 0);
  }

  private static long ceilMillis(long nanos) {
    return -Math.floorDiv(-nanos, NanoTimes.MILLI);
  }

  void markQueued() {
    queued = true;
    onChange.run();
  }

  void markGranted(long grantedEpoch) {
    epoch = grantedEpoch;
  }

  void markHeld(LockValidityWindow window, long now) {
    setHoldTimes(terms.atMostNanos(), terms.atLeastNanos(), now);
    validity = window;
    transitionTo(Phase.HELD);
  }

  void setHoldTimes(long atMostNanos, long atLeastNanos, long now) {
    long end = now + atMostNanos;
    endsAt = atMostNanos == Long.MAX_VALUE || end < now ? NanoTimes.NEVER : end;
    minHoldUntil = now + atLeastNanos;
  }

  void markReleasing() {
    endsAt = NanoTimes.DISTANT_PAST;
    transitionTo(Phase.RELEASING);
  }

  void markOver(@Nullable Refusal rejection) {
    endsAt = NanoTimes.DISTANT_PAST;
    refusal = rejection;
    transitionTo(Phase.OVER);
  }

  private void transitionTo(Phase to) {
    phase = to;
    onChange.run();
  }
}
