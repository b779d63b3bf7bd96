package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import java.util.List;

/**
 * Advances the graceful releases of one group. It lets {@code onPassive} begin once the tasks in
 * flight have returned, and interrupts work that has run out of time. The coordinator enforces the
 * timeout of a release that it requested. The agent enforces the timeout of a release that it
 * started itself: the demote deadline after a resignation, or the close timeout during shutdown.
 */
final class ReleaseDriver {
  private static final String RESIGN_TIMED_OUT = "the work did not stop within demote-deadline";
  private static final String CLOSE_TIMED_OUT = "the work did not stop within the close timeout";
  private static final String SHARED_CALLBACK =
      "onPassive was interrupted for another slot that it was also stopping";
  private static final String BLOCKED_OTHER_CALLBACK =
      "onPassive was interrupted because it delayed the callback of a lease that was about to end";

  private final CoreEffects effects;
  private final CallbackQueue callbacks;
  private boolean closing;
  private long closeInterruptAt = NanoTimes.NEVER;

  ReleaseDriver(CoreEffects effects, CallbackQueue callbacks) {
    this.effects = effects;
    this.callbacks = callbacks;
  }

  /**
   * Records that the agent is closing, so that its releases are interrupted at the given time
   * instead of at the demote deadline. Idempotent.
   */
  void close(long interruptAt) {
    if (!closing) {
      closing = true;
      closeInterruptAt = interruptAt;
    }
  }

  /** Takes every step that is due. Level-triggered. */
  void evaluate(List<GroupMembership> memberships, long now) {
    if (now >= closeInterruptAt) {
      memberships.forEach(each -> each.leases().forEach(t -> t.requestInterrupt(CLOSE_TIMED_OUT)));
      closeInterruptAt = NanoTimes.NEVER;
    }
    for (GroupMembership membership : memberships) {
      for (LeaseLifecycle lease : membership.leases()) {
        advance(membership, lease, now);
        deliverInterrupt(lease);
        if (now >= unblockAt(lease)) {
          callbacks.interrupted(BLOCKED_OTHER_CALLBACK);
          effects.interrupt(lease);
        }
      }
    }
  }

  private void advance(GroupMembership membership, LeaseLifecycle lease, long now) {
    LeaseRelease release = lease.release();
    if (release == null) {
      return;
    }
    if (now >= resignBy(lease)) {
      lease.requestInterrupt(RESIGN_TIMED_OUT);
      membership.end(lease, Cause.RESIGNED, release.detail(), now);
    } else if (lease.isStartingOrActive()
        && (lease.isInterruptDue() || !effects.hasTasksInFlight(lease))) {
      membership.stopGracefully(lease);
    }
  }

  /**
   * Delivers a pending interrupt. An {@code onPassive} that has not begun is not interrupted,
   * because it has to clean up after the interrupted tasks.
   */
  private void deliverInterrupt(LeaseLifecycle lease) {
    if (lease.isInterruptDue()) {
      if (callbacks.isRunning(lease)) {
        callbacks.markStopsForced(SHARED_CALLBACK);
        effects.interrupt(lease);
      } else {
        effects.interruptTasks(lease);
      }
      lease.interruptDelivered();
    }
  }

  private long resignBy(LeaseLifecycle lease) {
    LeaseRelease release = lease.release();
    return release != null && release.byHolder() && lease.isRenewed() && !closing
        ? release.sinceNanos() + lease.demoteNanos()
        : NanoTimes.NEVER;
  }

  /**
   * Returns when to interrupt a callback that blocks this lease. Callbacks run one at a time, so a
   * lease that is no longer renewed may be waiting for the slow {@code onPassive} of one that is.
   * That call is interrupted while half of the waiting lease's time is still left.
   */
  private long unblockAt(LeaseLifecycle lease) {
    OverrunEscalation escalation = lease.escalation();
    if (escalation == null || !callbacks.isReleasing() || callbacks.wasInterrupted()) {
      return NanoTimes.NEVER;
    }
    return callbacks.isRunning(lease) ? NanoTimes.NEVER : escalation.halfway();
  }

  /** Returns when the next step for the lease is due. */
  long nextWake(LeaseLifecycle lease) {
    return Math.min(closeInterruptAt, Math.min(resignBy(lease), unblockAt(lease)));
  }
}
