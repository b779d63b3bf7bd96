package io.baton.agent.internal.protocol;

import org.jspecify.annotations.Nullable;

/**
 * One wish for a lock, until the cluster has forgotten it.
 *
 * <pre>
 * from       to         why
 * (asked)    OPEN       it waits to be sent, for its answer, or in the lock's queue
 * OPEN       HELD       granted, and its membership is confirmed
 * OPEN       OVER       refused, dropped, or given up before it was sent
 * OPEN       RELEASING  given up, or granted to a membership that has ended
 * HELD       RELEASING  released, or held for as long as it may be
 * HELD       OVER       the cluster has ended it
 * RELEASING  OVER       the cluster has taken it back
 * </pre>
 *
 * Its public methods may be called by any thread; the rest belongs to the core.
 */
public final class LockClaim {
  /** Where a claim is in its life. */
  public enum Phase {
    OPEN,
    HELD,
    RELEASING,
    OVER
  }

  /**
   * What is wanted.
   *
   * @param atMostNanos {@code Long.MAX_VALUE}: no limit
   * @param waits whether it joins the queue of a lock that is taken
   */
  public record Terms(
      String name, int permits, long atMostNanos, long atLeastNanos, boolean waits) {}

  /**
   * Why it came to nothing.
   *
   * @param taken the lock is not to be had, by the cluster's word; otherwise that is not known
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
   * One that is open.
   *
   * @param changed told of each change, under the core's lock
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

  /** Whether the cluster has said that it waits behind others. */
  public boolean isQueued() {
    return queued;
  }

  /** 0 until it is granted. */
  public long epoch() {
    return epoch;
  }

  /** Whether it was ever held. */
  public boolean wasHeld() {
    return cover != null;
  }

  /** Null unless the cluster has refused it. */
  public @Nullable Refusal refusal() {
    return refusal;
  }

  /** Whether the lock covers that instant of agent time; it remembers nothing (rule 11). */
  public boolean isValidAt(long now) {
    LockValidityWindow under = cover;
    return under != null && now < endsAt && under.coversAt(now);
  }

  long number() {
    return number;
  }

  /** The membership under which it was sent; 0: it never was. */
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
