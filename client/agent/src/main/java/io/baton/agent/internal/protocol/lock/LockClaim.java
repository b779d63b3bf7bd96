package io.baton.agent.internal.protocol.lock;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.time.NanoTimes;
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
 * <p>A persistent claim stays HELD when its membership ends, although it is never valid again. The
 * cluster keeps the lock taken for it, so it must still be released.
 *
 * <p>Any thread may call the public methods. The others belong to the core.
 */
public final class LockClaim {
  /** The longest time for which the coordinators keep a claim without its session. */
  private static final long MAX_PERSIST_MILLIS = 366 * 86_400_000L;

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
   * @param job the request about the job of this name, or null for a plain lock
   * @param under a held lock, or null. The coordinators reject the request if that lock's
   *     membership has ended, however late the request arrives
   * @param persistent whether the claim outlives its session, up to the maximum hold time
   */
  public record Terms(
      String name,
      int permits,
      long atMostNanos,
      long atLeastNanos,
      boolean waits,
      @Nullable JobRequest job,
      @Nullable LockClaim under,
      boolean persistent) {
    /** Creates the terms of a plain lock. */
    public Terms(String name, int permits, long atMostNanos, long atLeastNanos, boolean waits) {
      this(name, permits, atMostNanos, atLeastNanos, waits, null, null, false);
    }

    /** Returns the terms of a persistent lock, which is exclusive and does not wait. */
    public static Terms ofPersistent(String name, long atMostNanos, long atLeastNanos) {
      return new Terms(name, 1, atMostNanos, atLeastNanos, false, null, null, true);
    }

    /** Returns the terms of a request about a job. */
    public static Terms ofJob(String name, JobRequest request, long maxRunNanos) {
      return new Terms(name, 1, maxRunNanos, 0, false, request, null, false);
    }

    /** Returns these terms for a request that must not outlive a held lock. */
    public Terms under(LockClaim lock) {
      return new Terms(name, permits, atMostNanos, atLeastNanos, waits, job, lock, persistent);
    }
  }

  /**
   * The reason why a claim was not granted.
   *
   * @param taken whether the cluster reported that the lock is unavailable. If false, the lock's
   *     state is unknown
   */
  public record Refusal(boolean taken, AgentProblem problem) {
    /** The response to every claim once the agent is closing. */
    public static final Refusal CLOSED =
        new Refusal(
            false,
            new AgentProblem(
                ProblemCode.CLOSED,
                "the agent is closed; to take locks during a shutdown, call Agent.handOver first,"
                    + " and close the agent once the work has ended"));
  }

  private final long number;
  private final Terms terms;
  private final Runnable onChange;
  private volatile boolean releaseRequested;
  private volatile boolean abandoned;
  private volatile Phase phase = Phase.OPEN;
  private volatile boolean queued;
  private volatile boolean reachedMaxHoldTime;
  private volatile long epoch;
  private volatile @Nullable LockValidityWindow validity;
  private volatile long endsAt = NanoTimes.DISTANT_PAST;
  private volatile @Nullable Refusal refusal;
  private volatile @Nullable JobStatus jobStatus;
  private volatile @Nullable JobResult jobResult;
  private volatile boolean persisted;
  private volatile boolean lost;
  private volatile long requestedExtension;
  private volatile long confirmedExtension;
  private long extensions;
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

  public boolean hasReachedMaxHoldTime() {
    return reachedMaxHoldTime;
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
    LockValidityWindow window = lost ? null : validity;
    return window != null && now < endsAt && window.coversAt(now);
  }

  /** Returns how long the lock stays valid without another renewal, or 0 if it is not valid. */
  public long remainingNanos(long now) {
    LockValidityWindow window = lost ? null : validity;
    long end = window == null ? now : Math.min(endsAt, window.validUntil());
    return end > now ? end - now : 0;
  }

  /** Returns whether the cluster has yet to confirm the latest extension of a held claim. */
  public boolean awaitsExtension() {
    return phase == Phase.HELD && confirmedExtension < requestedExtension;
  }

  /** Returns whether the cluster has recorded the claim as persistent. */
  boolean isPersisted() {
    return persisted;
  }

  /** Returns the job's record from the response, or null if there is none. */
  public @Nullable JobStatus jobStatus() {
    return jobStatus;
  }

  /** Sets the result that the release reports. Call this before releasing a run. */
  public void setJobResult(JobResult result) {
    jobResult = result;
  }

  void setJobStatus(JobStatus status) {
    jobStatus = status;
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

  /** Returns when a held claim can no longer become valid again, unless it is renewed before. */
  long lostAt() {
    LockValidityWindow window = lost ? null : validity;
    return window == null ? NanoTimes.DISTANT_PAST : Math.min(endsAt, window.expiresAt());
  }

  long endsAt() {
    return endsAt;
  }

  OutboundMessage.Acquire acquireMessage(String group, long currentJoinRevision) {
    if (joinRevision == 0) {
      LockClaim lock = terms.under();
      joinRevision = lock == null ? currentJoinRevision : lock.joinRevision;
    }
    return new OutboundMessage.Acquire(
        group,
        joinRevision,
        number,
        terms.name(),
        terms.permits(),
        ceilMillis(terms.atLeastNanos()),
        terms.waits(),
        terms.job(),
        terms.persistent() ? persistMillis(terms.atMostNanos()) : 0);
  }

  OutboundMessage.ExtendLock extendMessage(String group, long now) {
    return new OutboundMessage.ExtendLock(
        group,
        number,
        requestedExtension,
        persistMillis(endsAt == NanoTimes.NEVER ? Long.MAX_VALUE : endsAt - now),
        minHoldMillis(now));
  }

  OutboundMessage.Release releaseMessage(String group, long now) {
    JobResult result = terms.job() != null && !wasHeld() ? JobResult.NOT_STARTED : jobResult;
    return new OutboundMessage.Release(group, number, minHoldMillis(now), result);
  }

  private long minHoldMillis(long now) {
    return minHoldUntil > now ? ceilMillis(minHoldUntil - now) : 0;
  }

  private static long persistMillis(long nanos) {
    return Math.clamp(ceilMillis(nanos), 0, MAX_PERSIST_MILLIS);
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

  void requestExtension() {
    requestedExtension = ++extensions;
  }

  void markPersisted(long extension) {
    persisted = true;
    confirmedExtension = extension;
    onChange.run();
  }

  /** Makes a held claim invalid for good. */
  void markLost() {
    lost = true;
  }

  void markMaxHoldTimeReached() {
    reachedMaxHoldTime = true;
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

  void requestRelease() {
    releaseRequested = true;
  }

  /** Returns whether a shutdown is waiting for this claim. */
  public boolean isReleaseRequested() {
    return releaseRequested;
  }

  /**
   * Marks the claim for release by {@code AgentCore.repair}. Thread-safe, and does not allocate.
   */
  public void abandon() {
    abandoned = true;
  }

  boolean isAbandoned() {
    return abandoned;
  }
}
