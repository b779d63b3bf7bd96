package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Advances the graceful releases of one group. It lets {@code onPassive} begin once the tasks in
 * flight have returned, and interrupts work that has run out of time. The coordinator times a
 * release that it requested. The agent times a release that it started itself: by the demote
 * deadline after a resignation, or by the close timeout during shutdown. The {@link GracePeriod}
 * precedes these two timeouts, and follows the coordinator's. {@link OverdueStops} takes over at
 * the demote deadline.
 *
 * <p>The lease becomes invalid when {@code onPassive} begins, although it is still renewed, because
 * that callback may wait for a loop on {@code isValid()}. An {@code onPassive} that begins after a
 * forced handover is neither skipped nor interrupted, because it has to clean up.
 */
final class ReleaseDriver {
  private static final String CLOSE_TIMED_OUT = "the work did not stop within the close timeout";
  private static final String SHARED_CALLBACK =
      "onPassive was interrupted for another slot that it was also stopping";
  private static final String BLOCKED_OTHER_CALLBACK =
      "onPassive was interrupted because it delayed the callback of a lease that was about to end";

  /** The process may exit at the close timeout, so a long delay could cost the handover. */
  private static final long CLOSING_RETRY_NANOS = NanoTimes.SECOND / 2;

  private final CoreEffects effects;
  private final WorkFacts work;
  private final LeaseTable leases;
  private final CallbackQueue callbacks;
  private final OverdueStops overdue;
  private boolean closing;
  private long closeGraceFrom;
  private long closeGraceNanos;
  private long closeInterruptAt = NanoTimes.NEVER;

  ReleaseDriver(CoreContext context, LeaseTable leases, CallbackQueue callbacks) {
    this.effects = context.effects();
    this.work = context.work();
    this.leases = leases;
    this.callbacks = callbacks;
    this.overdue = new OverdueStops(context, callbacks);
  }

  /**
   * Records that the agent is closing, so that its releases are interrupted at the given time
   * instead of at the demote deadline. The earliest time of all calls applies.
   */
  void close(long now, long interruptAt) {
    if (!closing || interruptAt < closeGraceFrom + closeGraceNanos) {
      closing = true;
      closeInterruptAt = interruptAt;
      closeGraceNanos = GracePeriod.within(interruptAt - now);
      closeGraceFrom = interruptAt - closeGraceNanos;
    }
  }

  /** Takes every step that is due. Level-triggered. */
  void evaluate(long now) {
    if (now >= closeInterruptAt) {
      leases.all().forEach(lease -> interruptForClose(lease, now));
      closeInterruptAt = NanoTimes.NEVER;
    }
    overdue.refresh();
    for (LeaseLifecycle lease : leases.all()) {
      advance(lease, now);
      deliverInterrupt(lease, now);
      if (closing) {
        lease.stop().retryBy(now + CLOSING_RETRY_NANOS);
      }
      if (now >= lease.stop().retryAt() || !lease.isRenewed()) {
        lease.stop().allowRetry();
      }
      if (now >= unblockAt(lease)) {
        callbacks.interrupted(BLOCKED_OTHER_CALLBACK);
        effects.interrupt(lease);
      }
    }
  }

  private void interruptForClose(LeaseLifecycle lease, long now) {
    lease.requestInterrupt(CLOSE_TIMED_OUT);
    overdue.onInterrupted(lease, now);
  }

  private void advance(LeaseLifecycle lease, long now) {
    LeaseRelease release = lease.release();
    if (release == null) {
      return;
    }
    overdue.obey(lease, now);
    if (lease.isStartingOrActive()) {
      if (!work.hasTasksInFlight(lease)) {
        leases.stopGracefully(lease);
      } else if (now >= graceFrom(lease) || lease.isInterruptDue()) {
        lease.grace().begin(now + graceNanos(lease), /* outOfTime= */ true);
        leases.stopGracefully(lease);
      }
    }
    if (now >= resignBy(lease) && lease.stop().isFailover()) {
      lease.requestInterrupt(OverdueStops.TIMED_OUT);
      leases.end(lease, Cause.RESIGNED, release.detail(), now);
    } else if (now >= resignBy(lease)) {
      overdue.begin(lease, now);
    }
    overdue.escalate(lease, now);
  }

  OverdueStops.Evidence unfinishedStop() {
    return overdue.evidence();
  }

  /**
   * Delivers a pending interrupt. An {@code onPassive} that has not begun is not interrupted,
   * because it has to clean up after the interrupted tasks.
   */
  private void deliverInterrupt(LeaseLifecycle lease, long now) {
    if (lease.isInterruptDue()) {
      boolean deferred = lease.grace().deferInterrupt(work.hasTasksInFlight(lease));
      if (deferred ? callbacks.isStarting(lease) : callbacks.isRunning(lease)) {
        callbacks.markStopsForced(SHARED_CALLBACK);
        effects.interrupt(lease);
      } else if (!deferred) {
        effects.interruptTasks(lease);
      }
      lease.interruptDelivered();
    }
    if (now >= lease.grace().interruptAt()) {
      effects.interruptTasks(lease);
      lease.grace().clearInterrupt();
    }
  }

  private long graceNanos(LeaseLifecycle lease) {
    return closing ? closeGraceNanos : GracePeriod.within(lease.demoteNanos());
  }

  /** Returns when a lease that the agent itself releases becomes invalid despite its tasks. */
  private long graceFrom(LeaseLifecycle lease) {
    LeaseRelease release = lease.release();
    if (release == null || !release.byHolder() || !lease.isStartingOrActive()) {
      return NanoTimes.NEVER;
    }
    return closing ? closeGraceFrom : resignBy(lease) - graceNanos(lease);
  }

  private long resignBy(LeaseLifecycle lease) {
    LeaseRelease release = lease.release();
    boolean pending = lease.stop().isFailover() || lease.stop().escalation() == null;
    return release != null && release.byHolder() && lease.isRenewed() && !closing && pending
        ? release.sinceNanos() + lease.demoteNanos()
        : NanoTimes.NEVER;
  }

  /**
   * Returns when to interrupt a callback that blocks this lease. Callbacks run one at a time, so a
   * lease that is no longer renewed may be waiting for the slow {@code onPassive} of one that is.
   * That call is interrupted while half of the waiting lease's time is still left. A slot that
   * waits for its own task is not blocked.
   */
  private long unblockAt(LeaseLifecycle lease) {
    OverrunEscalation escalation = lease.escalation();
    if (escalation == null || !callbacks.isReleasing() || callbacks.wasInterrupted()) {
      return NanoTimes.NEVER;
    }
    return callbacks.isRunning(lease) || work.isSlotTaskRunning(lease)
        ? NanoTimes.NEVER
        : escalation.halfway();
  }

  /** Returns when the next step for the lease is due. */
  long nextWake(LeaseLifecycle lease) {
    long timeout = Math.min(closeInterruptAt, resignBy(lease));
    long grace = Math.min(graceFrom(lease), lease.grace().interruptAt());
    long stop = Math.min(lease.stop().retryAt(), overdue.nextWake(lease));
    return Math.min(Math.min(unblockAt(lease), stop), Math.min(timeout, grace));
  }
}
