package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One period of being active for a slot, from the grant to the return of the last callback.
 *
 * <pre>
 * from       to         why
 * (grant)    WAITING    ordered, not called yet
 * WAITING    STARTING   onActive is being called; from here on {@link #isValidAt} may be true
 * WAITING    STOPPED    ended before it was called
 * STARTING   ACTIVE     onActive returned
 * STARTING   STOPPING   ended; onPassive follows when onActive has returned
 * ACTIVE     STOPPING   ended; onPassive follows
 * STOPPING   STOPPED    onPassive returned
 * </pre>
 *
 * A graceful release keeps the tenure in its phase until the tasks in flight have returned, and
 * keeps its deadline renewed while it is STOPPING. Every other end freezes the deadline.
 *
 * <p>Any thread may call the methods whose names end in {@code At}, and {@link #hasEnded}, {@link
 * #isReleaseRequested} and {@link #demoteNanos}. Everything else belongs to the core and is guarded
 * by its caller's lock.
 */
public final class LeaseLifecycle {
  /** Where a tenure is in its life. */
  public enum Phase {
    WAITING,
    STARTING,
    ACTIVE,
    STOPPING,
    STOPPED
  }

  private static final Map<Phase, Set<Phase>> MOVES = new EnumMap<>(Phase.class);

  static {
    MOVES.put(Phase.WAITING, EnumSet.of(Phase.STARTING, Phase.STOPPED));
    MOVES.put(Phase.STARTING, EnumSet.of(Phase.ACTIVE, Phase.STOPPING));
    MOVES.put(Phase.ACTIVE, EnumSet.of(Phase.STOPPING));
    MOVES.put(Phase.STOPPING, EnumSet.of(Phase.STOPPED));
    MOVES.put(Phase.STOPPED, EnumSet.noneOf(Phase.class));
  }

  private final String group;
  private final int slot;
  private final long epoch;
  private volatile long validUntil = NanoTimes.NEVER_YET;
  private volatile long stopBy = NanoTimes.NEVER_YET;
  private volatile boolean renewed;
  private volatile LeaseTerms terms;
  private volatile @Nullable LeaseRelease release;
  private long askedUntil = NanoTimes.NEVER_YET;
  private Phase phase = Phase.WAITING;
  private @Nullable Cause cause;
  private @Nullable Cause lapse;
  private String detail = "";
  private @Nullable String forcedBy;
  private boolean interruptDue;
  private boolean withdrawn;
  private boolean begun;
  private boolean wasActive;
  private long promoteBy;
  private long activeSince;
  private @Nullable OverrunEscalation escalation;

  LeaseLifecycle(String group, int slot, long epoch, long promoteBy, LeaseTerms terms) {
    this.group = group;
    this.slot = slot;
    this.epoch = epoch;
    this.promoteBy = promoteBy;
    this.terms = terms;
  }

  public String group() {
    return group;
  }

  public int slot() {
    return slot;
  }

  /** The fencing token. */
  public long epoch() {
    return epoch;
  }

  public Phase phase() {
    return phase;
  }

  /** Why it ended; null while it has not. */
  public @Nullable Cause cause() {
    return cause;
  }

  /** Why it ended; it has. */
  Cause causeOfEnd() {
    return Objects.requireNonNull(cause);
  }

  /**
   * Whether the lease covers that instant of agent time. It compares with the deadline on each call
   * and remembers nothing (rule 11).
   */
  public boolean isValidAt(long agentNanos) {
    return agentNanos < validUntil;
  }

  /**
   * Whether it has begun and not ended: it is valid, or its group's spec lets it work on past the
   * deadline until a coordinator takes the lease back.
   */
  public boolean isHeldAt(long agentNanos) {
    long until = validUntil;
    return agentNanos < until || (terms.outlastsDeadline() && until != NanoTimes.NEVER_YET);
  }

  /** Whether it is over for good, once it has begun. Any thread may ask. */
  public boolean hasEnded() {
    return validUntil == NanoTimes.NEVER_YET;
  }

  /** Agent time left at that instant, in nanoseconds; 0 if the lease is not valid. */
  public long remainingAt(long agentNanos) {
    long until = validUntil;
    return agentNanos < until ? until - agentNanos : 0;
  }

  /** Nanoseconds for which its work may still run if the agent hears nothing more. */
  public long remainingToStopAt(long agentNanos) {
    long until = stopBy;
    long left = agentNanos < until ? until - agentNanos : 0;
    LeaseTerms present = terms;
    return renewed && present.outlastsDeadline() ? Math.max(left, present.ttlNanos()) : left;
  }

  /** Whether it is being released gracefully, or was. It then admits no new work. */
  public boolean isReleaseRequested() {
    return release != null;
  }

  /** The group's current demote deadline. */
  public long demoteNanos() {
    return terms.demoteNanos();
  }

  /** Whether onActive was called for it. */
  public boolean hasBegun() {
    return begun;
  }

  /** Why its stop was not clean; null if it was, so far. */
  public @Nullable String forcedBy() {
    return forcedBy;
  }

  /** Whether renewals still extend its deadline: it counts, or it is stopping gracefully. */
  public boolean isRenewed() {
    return renewed;
  }

  /** When it ends by itself, unless it is raised; only while it is renewed. */
  long until() {
    return Math.max(stopBy, askedUntil);
  }

  /** Whether it is not valid, and ends by itself unless somebody says soon that it is. */
  boolean isInDoubt(long now) {
    return now >= stopBy && now < askedUntil;
  }

  String detail() {
    return detail;
  }

  /** Why the agent ended it without a graceful release; null if it did not. */
  @Nullable Cause lapse() {
    return lapse;
  }

  @Nullable LeaseRelease release() {
    return release;
  }

  /** Whether it is still stopping for a release request that has been withdrawn. */
  boolean isDemoting() {
    return withdrawn && renewed;
  }

  boolean isInterruptDue() {
    return interruptDue;
  }

  /** Whether it became ACTIVE, whatever its phase is now. */
  boolean wasActive() {
    return wasActive;
  }

  long promoteBy() {
    return promoteBy;
  }

  long activeSince() {
    return activeSince;
  }

  @Nullable OverrunEscalation escalation() {
    return escalation;
  }

  /** Whether it has not ended: it waits to be called, or it counts as active. */
  boolean lives() {
    return phase == Phase.WAITING || counts();
  }

  /** Whether it has been called and has not ended. */
  boolean counts() {
    return phase == Phase.STARTING || phase == Phase.ACTIVE;
  }

  void start(long deadline, long callBackBy) {
    move(Phase.STARTING);
    begun = true;
    renewed = true;
    stopBy = deadline;
    validUntil = deadline;
    promoteBy = callBackBy;
  }

  void terms(LeaseTerms next) {
    terms = next;
  }

  void raise(long deadline) {
    if (renewed && deadline > stopBy) {
      stopBy = deadline;
      askedUntil = NanoTimes.NEVER_YET;
      if (counts()) {
        validUntil = deadline;
      }
    }
  }

  /** Not valid from now on, before it is raised; it ends no later than it would have. */
  void doubt(long now, long patienceNanos) {
    if (renewed) {
      askedUntil = Math.min(until(), now + patienceNanos);
    }
    validUntil = Math.min(validUntil, now);
    stopBy = Math.min(stopBy, now);
  }

  void started(long now) {
    move(Phase.ACTIVE);
    wasActive = true;
    activeSince = now;
  }

  /** Begins a graceful release, or withdraws it if null. Only while the tenure counts. */
  void releaseFor(@Nullable LeaseRelease next) {
    release = next;
  }

  /** Records whether the request that it is stopping for is withdrawn; true if that is news. */
  boolean withdrawn(boolean is) {
    boolean news = is != withdrawn;
    withdrawn = is;
    return news;
  }

  /** Invalid from here on, but renewals still extend the time that its work has to stop. */
  void stopGracefully() {
    LeaseRelease why = Objects.requireNonNull(release);
    move(Phase.STOPPING);
    validUntil = NanoTimes.NEVER_YET;
    cause = why.cause();
  }

  /**
   * Ends what is renewed: invalid from here on, with the deadline frozen in the escalation (rule
   * 16). A tenure that was already stopping gracefully keeps its cause.
   */
  void end(Cause why, String text, OverrunEscalation from, long frozenStopBy) {
    if (phase != Phase.STOPPING) {
      move(Phase.STOPPING);
      cause = why;
    }
    validUntil = NanoTimes.NEVER_YET;
    askedUntil = NanoTimes.NEVER_YET;
    renewed = false;
    stopBy = frozenStopBy;
    lapse = Lapse.hasCause(why) ? why : null;
    detail = text;
    escalation = from;
  }

  /** Ends what was never called. */
  void cancel(Cause why, String text) {
    move(Phase.STOPPED);
    cause = why;
    lapse = Lapse.hasCause(why) ? why : null;
    detail = text;
  }

  /** Has its work interrupted, which makes the stop forced. Does nothing unless it is renewed. */
  void interrupt(String reason) {
    if (renewed) {
      interruptDue = true;
      forced(reason);
    }
  }

  void interruptDelivered() {
    interruptDue = false;
  }

  /** Marks the stop as forced. The first reason is kept. */
  void forced(String reason) {
    if (forcedBy == null) {
      forcedBy = reason;
    }
  }

  /** Marks the stop as forced, with the service's own reason, which says more than the agent's. */
  void forcedByService(String reason) {
    forcedBy = forcedBy == null ? reason : reason + " (" + forcedBy + ")";
  }

  void stopped() {
    move(Phase.STOPPED);
    renewed = false;
    stopBy = NanoTimes.NEVER_YET;
    escalation = null;
  }

  private void move(Phase to) {
    Set<Phase> allowed = MOVES.get(phase);
    if (allowed == null || !allowed.contains(to)) {
      throw new IllegalStateException(this + " cannot become " + to);
    }
    phase = to;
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
