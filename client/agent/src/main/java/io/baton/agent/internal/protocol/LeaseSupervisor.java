package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.takeover.StartConfirmation;
import org.jspecify.annotations.Nullable;

/**
 * Follows the service's work under the leases of one group: it handles the returns of callbacks,
 * resignations, failures and missed deadlines, and decides which of them count against the member.
 */
final class LeaseSupervisor {
  private final CoreContext context;
  private final LeaseTable leases;
  private final CallbackQueue callbacks;
  private final ReportedState reportedState;
  private final StartConfirmation confirmation;

  LeaseSupervisor(
      CoreContext context,
      LeaseTable leases,
      CallbackQueue callbacks,
      ReportedState reportedState,
      StartConfirmation confirmation) {
    this.context = context;
    this.leases = leases;
    this.callbacks = callbacks;
    this.reportedState = reportedState;
    this.confirmation = confirmation;
  }

  /** Releases all started leases. After a failure the member backs off for longer. */
  void resign(boolean failed, String detail, long now) {
    for (LeaseLifecycle lease : leases.all()) {
      resign(lease, failed, detail, now);
    }
  }

  /**
   * Releases only the lease with the given epoch, so that a late call for an ended lease does not
   * affect the current one.
   */
  void resign(long epoch, boolean failed, String detail, long now) {
    LeaseLifecycle lease = leases.find(epoch);
    if (lease != null) {
      resign(lease, failed, detail, now);
    }
  }

  private void resign(LeaseLifecycle lease, boolean failed, String detail, long now) {
    if (!lease.isStartingOrActive()) {
      return;
    }
    if (failed) {
      lease.stop().markFailover();
      failed(lease, "its task failed: " + detail, now);
    } else {
      reportedState.recordResignation(now);
    }
    leases.relinquish(lease, Cause.RESIGNED, detail, now);
  }

  /** Ends all started leases immediately, and records a failure of the service. */
  void fail(String reason, long now) {
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.isStartingOrActive()) {
        memberFailed(lease, "the service failed: " + reason, now);
        leases.end(lease, Cause.FAILED, reason, now);
      }
    }
  }

  /** Ends all started leases as if their deadline had passed, which is no failure. */
  void lapse(String reason, long now) {
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.isStartingOrActive()) {
        leases.end(lease, Cause.DEADLINE, reason, now);
      }
    }
  }

  /** Ends one lease immediately, because its slot's task has failed or hangs, even in its stop. */
  void failSlot(LeaseLifecycle lease, String reason, long now) {
    if (lease.isRenewed()) {
      failed(lease, "the task of slot " + lease.slot() + " failed: " + reason, now);
      leases.end(lease, Cause.FAILED, reason, now);
    }
  }

  void onOpened(LeaseLifecycle lease, long now) {
    if (lease.isOpening()) {
      confirmation.onLeaseStarted(lease.epoch(), now);
      leases.onOpened(lease, now);
    }
  }

  void onCallbackReturned(
      int slot, long epoch, CallbackType callback, @Nullable String error, long now) {
    for (LeaseLifecycle lease : callbacks.finishCall(slot, epoch, callback)) {
      onCallbackReturned(lease, callback, error, now);
    }
  }

  /** Handles the return of an {@code onPassive} that stopped the service by force. */
  void stoppedByForce(int slot, long epoch, String reason, long now) {
    for (LeaseLifecycle lease : callbacks.finishCall(slot, epoch, CallbackType.ON_PASSIVE)) {
      lease.markForcedByService(reason);
      onCallbackReturned(lease, CallbackType.ON_PASSIVE, null, now);
    }
  }

  private void onCallbackReturned(
      LeaseLifecycle lease, CallbackType callback, @Nullable String error, long now) {
    if (!leases.contains(lease)) {
      return;
    }
    if (callback == CallbackType.ON_PASSIVE) {
      if (error != null) {
        lease.markStopFailed();
        lease.markForced("onPassive failed: " + error);
        if (lease.isRenewed() && !lease.stop().isFailover()) {
          repeatStop(lease, error, now);
          return;
        }
      }
      if (context.work().isSlotTaskRunning(lease)) {
        return; // a second call completes the stop, once the task has returned
      }
      if (lease.isReleaseRequested() && lease.cause() == Cause.RESIGNED) {
        reportedState.recordResignation(
            now); // back off from now, or the lease could come right back
      }
      confirmation.onLeaseStopped(lease.epoch());
      leases.onStopped(lease);
      if (error != null) {
        context.effects().leaseFailed(lease);
        reportedState.recordStopFailure("onPassive failed: " + error);
      }
    } else if (lease.phase() == Phase.STARTING) {
      if (error == null) {
        reportedState.clearFailure();
        if (context.work().opensLater(lease)) {
          lease.opening(true);
        } else {
          confirmation.onLeaseStarted(lease.epoch(), now);
        }
        leases.onStarted(lease, now);
      } else {
        onActivationFailed(lease, error, now);
      }
    }
    if (error != null) {
      context.effects().log(lease + ": " + callback + " failed: " + error);
    }
  }

  /** A failed call has not confirmed the stop, for which a planned handover waits. */
  private void repeatStop(LeaseLifecycle lease, String error, long now) {
    lease.stop().scheduleRetry(error, now);
    context.effects().stopWillBeRepeated(lease);
  }

  /**
   * Handles a failed {@code onActive}. A call that was interrupted so that another lease could stop
   * does not count as a failure of the member.
   */
  private void onActivationFailed(LeaseLifecycle lease, String error, long now) {
    if (callbacks.wasInterrupted()) {
      reportedState.recordResignation(now);
      leases.end(lease, Cause.RESIGNED, error, now);
    } else {
      failed(lease, "could not be started: " + error, now);
      leases.end(lease, Cause.PROMOTION_FAILED, error, now);
    }
  }

  /** The coordinators delay the retries of a slot, so the member need not back off for those. */
  private void failed(LeaseLifecycle lease, String reason, long now) {
    if (lease.isRetry()) {
      confirmation.onLeaseFailed(lease.epoch());
      context.effects().retryFailed(lease, reason);
    } else {
      memberFailed(lease, reason, now);
    }
  }

  private void memberFailed(LeaseLifecycle lease, String reason, long now) {
    confirmation.onLeaseFailed(lease.epoch());
    long activeFor = lease.phase() == Phase.ACTIVE ? now - lease.activeSince() : 0;
    context.effects().leaseFailed(lease);
    reportedState.recordFailure(reason, now, activeFor);
  }

  /**
   * Abandons promotions that take too long, and escalates against callbacks that overrun an ended
   * lease (protocol rule 15).
   */
  void enforceDeadlines(long now) {
    for (LeaseLifecycle lease : leases.all()) {
      OverrunEscalation escalation = lease.escalation();
      if (escalation != null) {
        if (escalation.run(lease.work(), now, context.effects(), context.haltWhenStuck())) {
          onInterrupted(lease);
        }
      } else if (lease.phase() == Phase.WAITING && refuseIfHanging(lease, now)) {
        context.effects().log(lease + ": refused, because earlier work hangs");
      } else if (isPromotion(lease) && now >= lease.promoteBy()) {
        lease.setPromoteBy(callbacks.promoteDeadline(lease));
        if (now >= lease.promoteBy()) {
          promotionTimedOut(lease, now);
        }
      }
    }
  }

  /** Fails a start at once that could only wait for its deadline, or hang as well. */
  private boolean refuseIfHanging(LeaseLifecycle lease, long now) {
    String evidence = context.work().hangingPredecessor(lease);
    if (evidence != null) {
      failed(lease, "could not be started: " + evidence, now);
      leases.end(lease, Cause.PROMOTION_FAILED, evidence, now);
    }
    return evidence != null;
  }

  private void onInterrupted(LeaseLifecycle lease) {
    callbacks.interrupted(OverrunEscalation.OVERRUN_REASON);
    if (!callbacks.isRunning(lease)) {
      context.effects().interruptTasks(lease);
    }
  }

  /**
   * Ends a lease that missed its promote deadline. If it was only waiting for another lease's
   * graceful stop, it is released without counting as a failure.
   */
  private void promotionTimedOut(LeaseLifecycle lease, long now) {
    if (lease.phase() == Phase.WAITING && callbacks.isReleasing()) {
      reportedState.recordResignation(now);
      leases.end(lease, Cause.RESIGNED, "the member is still stopping another lease", now);
      return;
    }
    String reason = context.work().describeSlowStart(lease);
    if (lease.hasBegun() && !lease.isOpening()) {
      lease.markForced("the start was interrupted at promote-deadline");
      context.effects().interrupt(lease);
    }
    failed(lease, "could not be started: " + reason, now);
    leases.end(lease, Cause.PROMOTION_TIMEOUT, reason, now);
  }

  /**
   * Returns whether the promote deadline applies. A release does not lift it for an {@code
   * onActive} that is still running.
   */
  boolean isPromotion(LeaseLifecycle lease) {
    return lease.phase() == Phase.WAITING
        || lease.phase() == Phase.STARTING
        || lease.isOpening()
        || callbacks.isStarting(lease);
  }
}
