package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.Start.Stage;
import io.baton.agent.internal.protocol.health.ConditionTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the service's work under the leases of one group: it handles the returns of callbacks,
 * resignations, failures and missed deadlines, and decides which of them count against the member.
 */
final class LeaseSupervisor {
  private final CoreContext context;
  private final LeaseTable leases;
  private final CallbackQueue callbacks;
  private final MemberHealthState health;
  private final StartTracker starts;

  LeaseSupervisor(MemberParts parts) {
    this.context = parts.context();
    this.leases = parts.leases();
    this.callbacks = parts.callbacks();
    this.health = parts.health();
    this.starts = parts.starts();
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
      failed(lease, "its task failed: " + detail);
    } else {
      health.onResignation(now);
    }
    leases.relinquish(lease, Cause.RESIGNED, detail, now);
  }

  /** Ends all started leases immediately, and records a failure of the service. */
  void fail(String reason, long now) {
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.isStartingOrActive()) {
        health.onFailure("the service failed: " + reason);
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
      failed(lease, "the task of slot " + lease.slot() + " failed: " + reason);
      leases.end(lease, Cause.FAILED, reason, now);
    }
  }

  void failSlot(int slot, long epoch, String reason, long now) {
    LeaseLifecycle lease = leases.find(epoch);
    if (lease != null && lease.slot() == slot) {
      failSlot(lease, reason, now);
    }
  }

  void onOpened(LeaseLifecycle lease, long now) {
    if (lease.isOpening()) {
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
        health.onResignation(now); // from now, or the lease could come right back
      }
      health.conditions().set(ConditionTable.keyOfLease(lease.epoch()), List.of());
      leases.onStopped(lease);
      if (error != null) {
        health.onStopFailed("onPassive failed: " + error);
      }
    } else if (lease.phase() == Phase.STARTING) {
      if (error == null) {
        health.onLaunched();
        starts.onLaunched(lease, now);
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
      health.onResignation(now);
      leases.end(lease, Cause.RESIGNED, error, now);
    } else {
      failed(lease, "could not be started: " + error);
      leases.end(lease, Cause.PROMOTION_FAILED, error, now);
    }
  }

  /** The coordinators delay the retries of a slot, so the member need not back off for those. */
  private void failed(LeaseLifecycle lease, String reason) {
    if (lease.isRetry()) {
      context.effects().retryFailed(lease, reason);
    } else {
      health.onFailure(reason);
    }
  }

  /**
   * Abandons promotions that take too long, and escalates against callbacks that overrun an ended
   * lease (protocol rule 15).
   */
  void enforceDeadlines(long now) {
    for (LeaseLifecycle lease : leases.all()) {
      starts.applyChecks(lease, now);
      OverrunEscalation escalation = lease.escalation();
      if (escalation != null) {
        if (escalation.run(lease.work(), now, context.effects(), context.haltWhenStuck())) {
          onInterrupted(lease);
        }
      } else if (lease.phase() == Phase.WAITING && refuseIfHanging(lease, now)) {
        context.effects().log(lease + ": refused, because earlier work hangs");
      } else if (starts.hasTimedOut(lease, now)) {
        promotionTimedOut(lease, now);
      }
    }
  }

  /** Fails a start at once that could only wait for its deadline, or hang as well. */
  private boolean refuseIfHanging(LeaseLifecycle lease, long now) {
    String evidence = context.work().hangingPredecessor(lease);
    if (evidence != null) {
      failed(lease, "could not be started: " + evidence);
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
      health.onResignation(now);
      leases.end(lease, Cause.RESIGNED, "the member is still stopping another lease", now);
      return;
    }
    Start start = lease.start();
    String reason =
        start.stage == Stage.CHECKING
            ? health.checks().text()
            : context.work().describeSlowStart(lease);
    if (callbacks.isStarting(lease)) {
      lease.markForced("the start was interrupted at promote-deadline");
      context.effects().interrupt(lease);
    }
    failed(lease, "could not be started: " + reason);
    leases.end(
        lease, start.restartReason == null ? Cause.PROMOTION_TIMEOUT : Cause.FAILED, reason, now);
  }
}
