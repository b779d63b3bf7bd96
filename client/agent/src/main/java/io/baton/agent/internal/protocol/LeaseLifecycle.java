package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.Attempt;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import io.baton.agent.internal.protocol.time.LeaseTerms;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one lease on the agent's side, from the grant until the last callback has
 * returned.
 *
 * <pre>
 * from       to         trigger
 * (grant)    WAITING    the lease is granted; onActive has not been called yet
 * WAITING    STARTING   onActive is being called; from here on {@link #isValidAt} may be true
 * WAITING    STOPPED    the lease ended before onActive was called
 * STARTING   ACTIVE     onActive returned, and the checks have passed
 * STARTING   STOPPING   the lease ended; onPassive follows when onActive has returned
 * ACTIVE     STOPPING   the lease ended; onPassive follows
 * STOPPING   STOPPED    onPassive returned
 * </pre>
 *
 * <p>A graceful release keeps the lease in its phase until the tasks in flight have returned, and
 * keeps renewing its deadline while it is STOPPING. Every other way of ending freezes the deadline.
 * An instance never becomes valid again. A start after a gap in the peers' promises gets a new one.
 *
 * <p>Any thread may call the methods whose names end in {@code At}, as well as {@link #hasEnded},
 * {@link #isReleaseRequested} and {@link #demoteNanos}. Everything else belongs to the core, and is
 * guarded by the lock of the core's caller.
 */
public final class LeaseLifecycle {
  /** The phases of a lease. */
  public enum Phase {
    WAITING,
    STARTING,
    ACTIVE,
    STOPPING,
    STOPPED
  }

  private static final Map<Phase, Set<Phase>> TRANSITIONS = new EnumMap<>(Phase.class);

  static {
    TRANSITIONS.put(Phase.WAITING, EnumSet.of(Phase.STARTING, Phase.STOPPED));
    TRANSITIONS.put(Phase.STARTING, EnumSet.of(Phase.ACTIVE, Phase.STOPPING));
    TRANSITIONS.put(Phase.ACTIVE, EnumSet.of(Phase.STOPPING));
    TRANSITIONS.put(Phase.STOPPING, EnumSet.of(Phase.STOPPED));
    TRANSITIONS.put(Phase.STOPPED, EnumSet.noneOf(Phase.class));
  }

  private final String group;
  private final int slot;
  private final long epoch;
  private final Validity validity;
  private final GracePeriod grace = new GracePeriod();
  private final AwaitedStop stop = new AwaitedStop();
  private volatile long validUntil = NanoTimes.DISTANT_PAST;
  private volatile long stopBy = NanoTimes.DISTANT_PAST;
  private volatile boolean renewed;
  private volatile LeaseTerms terms;
  private volatile @Nullable LeaseRelease release;
  private long reconfirmBy = NanoTimes.DISTANT_PAST;
  private long validUntilBeforeEnd = NanoTimes.NEVER;
  private Phase phase = Phase.WAITING;
  private @Nullable Cause cause;
  private @Nullable Cause lapse;
  private String detail = "";
  private @Nullable String forcedReason;
  private boolean interruptDue;
  private boolean withdrawn;
  private boolean begun;
  private boolean opening;
  private boolean stopFailed;
  private Attempt attempt = Attempt.FIRST;
  private Start start;
  private @Nullable OverrunEscalation escalation;
  private final OverrunEscalation.Work work = LeaseWork.afterEndOf(this);

  LeaseLifecycle(String group, int slot, long epoch, long startFrom, Validity validity) {
    this.group = group;
    this.slot = slot;
    this.epoch = epoch;
    this.start = new Start(startFrom, null);
    this.validity = validity;
    this.terms = validity.membership().terms();
  }

  public String group() {
    return group;
  }

  public int slot() {
    return slot;
  }

  /** Returns the fencing token. */
  public long epoch() {
    return epoch;
  }

  public Phase phase() {
    return phase;
  }

  /** Returns why the lease ended, or null if it has not ended. */
  public @Nullable Cause cause() {
    return cause;
  }

  /** Returns why the lease ended. The lease must have ended. */
  Cause requireCause() {
    return Objects.requireNonNull(cause);
  }

  /**
   * Returns whether the lease is valid at the given agent time. Every call compares that time with
   * the deadline, and nothing is cached (protocol rule 11).
   */
  public boolean isValidAt(long agentNanos) {
    return agentNanos < validUntil;
  }

  /**
   * Returns whether the lease is valid, or has passed its deadline under {@code hold-if-fenced} and
   * has not ended yet.
   */
  public boolean isHeldAt(long agentNanos) {
    long expiry = validUntil;
    return agentNanos < expiry || (terms.holdIfFenced() && expiry != NanoTimes.DISTANT_PAST);
  }

  /**
   * Returns whether the lease has ended permanently. Meaningful only after the lease was started.
   * Thread-safe.
   */
  public boolean hasEnded() {
    return validUntil == NanoTimes.DISTANT_PAST;
  }

  /**
   * Returns the nanoseconds of validity that remain at the given agent time, or 0 if the lease is
   * not valid.
   */
  public long remainingAt(long agentNanos) {
    long expiry = validUntil;
    return agentNanos < expiry ? expiry - agentNanos : 0;
  }

  /**
   * Returns the nanoseconds for which the lease's work may still run if the agent receives nothing
   * more.
   */
  public long remainingToStopAt(long agentNanos) {
    long expiry = stopBy;
    long left = agentNanos < expiry ? expiry - agentNanos : 0;
    LeaseTerms currentTerms = terms;
    return renewed && currentTerms.holdIfFenced() ? Math.max(left, currentTerms.ttlNanos()) : left;
  }

  /**
   * Returns whether the lease is being, or was, released gracefully. If so, it admits no new work.
   */
  public boolean isReleaseRequested() {
    return release != null;
  }

  /** Returns the group's current demote deadline. */
  public long demoteNanos() {
    return terms.demoteNanos();
  }

  /** Returns whether {@code onActive} was called for the lease. */
  public boolean hasBegun() {
    return begun;
  }

  /** Returns why the stop was forced, or null if it has not been forced so far. */
  public @Nullable String forcedReason() {
    return forcedReason;
  }

  /**
   * Returns whether renewals still extend the deadline, which they do while the lease is starting,
   * active, or stopping gracefully.
   */
  public boolean isRenewed() {
    return renewed;
  }

  /**
   * Returns when the lease expires unless it is extended. For a lease that is no longer renewed,
   * returns the time by which its work must stop.
   */
  long expiryTime() {
    return Math.max(stopBy, reconfirmBy);
  }

  /**
   * Returns whether the lease is invalid after a suspension of unknown length, and expires unless
   * it is confirmed soon.
   */
  boolean isAwaitingReconfirmation(long now) {
    return now >= stopBy && now < reconfirmBy;
  }

  public String detail() {
    return detail;
  }

  /** Returns why the agent ended the lease without a graceful release, or null if it did not. */
  public @Nullable Cause lapse() {
    return lapse;
  }

  public @Nullable LeaseRelease release() {
    return release;
  }

  /** Returns whether the lease is still stopping for a release request that has been withdrawn. */
  public boolean isDemoting() {
    return withdrawn && renewed;
  }

  /** Returns whether the lease is ACTIVE, but its task has yet to say that it is open. */
  public boolean isOpening() {
    return opening && phase == Phase.ACTIVE;
  }

  void opening(boolean value) {
    opening = value;
  }

  GracePeriod grace() {
    return grace;
  }

  AwaitedStop stop() {
    return stop;
  }

  boolean isInterruptDue() {
    return interruptDue;
  }

  Validity validity() {
    return validity;
  }

  /** Returns the membership that last listed the lease, which renews and reports it. */
  GroupMembership membership() {
    return validity.membership();
  }

  /** Returns the latest start of the lease's work. */
  Start start() {
    return start;
  }

  public boolean hasStartSucceeded() {
    return start.stage == Start.Stage.SUCCEEDED;
  }

  /** Returns since when the work of the latest start has been up, or {@link NanoTimes#NEVER}. */
  public long upSince() {
    return start.upSince;
  }

  /** Returns when the latest start began. */
  public long startBeganAt() {
    return start.beganAt;
  }

  /** Returns whether the latest start is a restart in place. */
  public boolean isRestarted() {
    return start.restartReason != null;
  }

  /** Returns the deadline at which the lease was frozen, or {@link NanoTimes#NEVER}. */
  public long validUntilBeforeEnd() {
    return validUntilBeforeEnd;
  }

  void start(Start next) {
    start = next;
  }

  /** Returns whether the slot has failed recently, so that another failure is not the member's. */
  public boolean isRetry() {
    return attempt != Attempt.FIRST;
  }

  Attempt attempt() {
    return attempt;
  }

  void attempt(Attempt value) {
    attempt = value;
  }

  @Nullable OverrunEscalation escalation() {
    return escalation;
  }

  /** Returns whether the lease has not ended: it is WAITING, STARTING or ACTIVE. */
  boolean isLive() {
    return phase == Phase.WAITING || isStartingOrActive();
  }

  /** Returns whether the lease is STARTING or ACTIVE. */
  public boolean isStartingOrActive() {
    return phase == Phase.STARTING || phase == Phase.ACTIVE;
  }

  void begin(long deadline, long now) {
    transitionTo(Phase.STARTING);
    begun = true;
    renewed = true;
    stopBy = deadline;
    validUntil = deadline;
    start = new Start(now, null);
  }

  void terms(LeaseTerms next) {
    terms = next;
  }

  void extendTo(long deadline) {
    if (renewed && deadline > stopBy) {
      stopBy = deadline;
      reconfirmBy = NanoTimes.DISTANT_PAST;
      if (isStartingOrActive()) {
        validUntil = deadline;
      }
    }
  }

  /**
   * Invalidates the lease until it is extended again. It expires no later than it otherwise would
   * have.
   */
  void requireReconfirmation(long now, long timeoutNanos) {
    if (renewed) {
      reconfirmBy = Math.min(expiryTime(), now + timeoutNanos);
    }
    validUntil = Math.min(validUntil, now);
    stopBy = Math.min(stopBy, now);
  }

  void markActive() {
    transitionTo(Phase.ACTIVE);
  }

  /**
   * Begins a graceful release, or withdraws it if the argument is null. The lease must be STARTING
   * or ACTIVE.
   */
  void setRelease(@Nullable LeaseRelease next) {
    release = next;
    if (next == null) {
      forcedReason = null; // the work goes on, so this release has forced no stop
    }
  }

  /**
   * Records whether the release request that the lease is stopping for has been withdrawn, and
   * returns whether that changed.
   */
  boolean withdrawn(boolean value) {
    boolean changed = value != withdrawn;
    withdrawn = value;
    return changed;
  }

  /** Invalidates the lease. Renewals still extend the time that its work has to stop. */
  void stopGracefully() {
    LeaseRelease pending = Objects.requireNonNull(release);
    transitionTo(Phase.STOPPING);
    validUntil = NanoTimes.DISTANT_PAST;
    cause = pending.cause();
  }

  /**
   * Invalidates a lease that is still renewed, and freezes its deadline in the escalation. The
   * cluster may move the lease after that deadline (protocol rule 16). A lease that was already
   * stopping gracefully keeps its cause.
   */
  void end(Cause endCause, String endDetail, OverrunEscalation overrun, long frozenStopBy) {
    if (phase != Phase.STOPPING) {
      transitionTo(Phase.STOPPING);
      cause = endCause;
    }
    validUntilBeforeEnd = stopBy;
    validUntil = NanoTimes.DISTANT_PAST;
    reconfirmBy = NanoTimes.DISTANT_PAST;
    renewed = false;
    stopBy = frozenStopBy;
    lapse = Lapse.isLapseCause(endCause) ? endCause : null;
    detail = endDetail;
    escalation = overrun;
    grace.limitTo(overrun.halfway());
  }

  /** Ends a lease for which {@code onActive} was never called. */
  void cancel(Cause endCause, String endDetail) {
    transitionTo(Phase.STOPPED);
    cause = endCause;
    lapse = Lapse.isLapseCause(endCause) ? endCause : null;
    detail = endDetail;
  }

  /**
   * Requests an interrupt of the lease's work, which makes the stop forced. Does nothing unless the
   * lease is still renewed.
   */
  void requestInterrupt(String reason) {
    if (renewed) {
      interruptDue = true;
      markForced(reason);
    }
  }

  void interruptDelivered() {
    interruptDue = false;
  }

  /** Marks the stop as forced. The first reason is kept. */
  void markForced(String reason) {
    if (forcedReason == null) {
      forcedReason = reason;
    }
  }

  /**
   * Marks the stop as forced. The service's reason goes first, because it is more specific than the
   * agent's.
   */
  void markForcedByService(String reason) {
    forcedReason = forcedReason == null ? reason : reason + " (" + forcedReason + ")";
  }

  /** Records that {@code onPassive} has thrown an exception, so the work may still be running. */
  void markStopFailed() {
    stopFailed = true;
  }

  /** Returns whether nothing but its deadline has ended the lease, and its stop has not failed. */
  boolean hasMerelyExpired() {
    return cause == Cause.DEADLINE && release == null && !stopFailed;
  }

  void markStopped() {
    transitionTo(Phase.STOPPED);
    renewed = false;
    stopBy = NanoTimes.DISTANT_PAST;
    escalation = null;
    grace.clearInterrupt();
  }

  private void transitionTo(Phase to) {
    Set<Phase> allowed = TRANSITIONS.get(phase);
    if (allowed == null || !allowed.contains(to)) {
      throw new IllegalStateException(this + ": illegal transition to " + to);
    }
    phase = to;
  }

  /** Returns the callback and the tasks of this lease, to escalate against. */
  OverrunEscalation.Work work() {
    return work;
  }

  @Override
  public String toString() {
    return "group="
        + group
        + " slot="
        + slot
        + " epoch="
        + epoch
        + " "
        + phase
        + (cause == null ? "" : " cause=" + cause);
  }
}
