package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.Attempt;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Schedules the calls to one group's listener: one at a time, in pairs, and stops before starts. A
 * call covers one lease or, in batch mode, all leases that wait for the same call. Leases with a
 * frozen deadline are stopped before those that are released gracefully, and never in the same
 * call. Slots that have failed once are retried in a call of their own. If that fails too, each is
 * started alone, so that it cannot fail the others.
 */
final class CallbackQueue {
  /** The order of a call's leases. It allows a binary search, because there may be thousands. */
  private static final Comparator<LeaseLifecycle> BY_EPOCH =
      Comparator.comparingLong(LeaseLifecycle::epoch);

  private static final long RETRY_GRACE_NANOS = 3_000_000_000L;

  private final CoreEffects effects;
  private final WorkFacts work;
  private final LeaseTable table;
  private final boolean batched;
  private List<LeaseLifecycle> running = List.of();
  private CallbackType runningType = CallbackType.ON_ACTIVE;
  private boolean interrupted;

  /** The leases of the latest {@code onActive}, and when it began. */
  private List<LeaseLifecycle> lastStarted = List.of();

  private long lastStartAt;

  CallbackQueue(CoreContext context, LeaseTable table, boolean batched) {
    this.effects = context.effects();
    this.work = context.work();
    this.table = table;
    this.batched = batched;
  }

  boolean isIdle() {
    return running.isEmpty();
  }

  /** Records that the running call was interrupted because an ended lease is waiting for it. */
  void interrupted(String reason) {
    interrupted = true;
    markStopsForced(reason);
  }

  /**
   * Marks the stop of every lease in the running call as forced, if that is an {@code onPassive}.
   */
  void markStopsForced(String reason) {
    if (runningType == CallbackType.ON_PASSIVE) {
      running.forEach(lease -> lease.markForced(reason));
    }
  }

  /** Returns whether the running call covers the lease. */
  boolean isRunning(LeaseLifecycle lease) {
    return Collections.binarySearch(running, lease, BY_EPOCH) >= 0;
  }

  /** Returns whether the running call covers the lease, and the listener may have other slots. */
  boolean blocksOtherSlots(LeaseLifecycle lease) {
    return batched && isRunning(lease);
  }

  /** Returns whether {@code onActive} is running for the lease. */
  boolean isStarting(LeaseLifecycle lease) {
    return runningType == CallbackType.ON_ACTIVE && isRunning(lease);
  }

  /**
   * Returns whether the running call is the {@code onPassive} of a graceful release, which may take
   * a long time.
   */
  boolean isReleasing() {
    return runningType == CallbackType.ON_PASSIVE
        && !isIdle()
        && running.get(0).isReleaseRequested();
  }

  /**
   * Returns until when the other slots extend the start of a lease, if they do. Each slot of a call
   * has the full time, from when the listener turns to it. A lease that waits for the start of
   * other slots has the full time after theirs.
   */
  long sharedDeadline(LeaseLifecycle lease) {
    boolean waitsForOthers =
        lease.phase() == Phase.WAITING
            && !isIdle()
            && !isReleasing()
            && lastStarted.stream().anyMatch(other -> other.slot() != lease.slot());
    if (!waitsForOthers && !(isStarting(lease) && running.size() > 1)) {
      return NanoTimes.DISTANT_PAST;
    }
    long promoteNanos = lease.membership().promoteNanos();
    long progressAt = Math.max(lastStartAt, work.lastStartProgress(lease));
    long deadline =
        Math.min(progressAt + promoteNanos, lastStartAt + lastStarted.size() * promoteNanos);
    return waitsForOthers ? deadline + promoteNanos : deadline;
  }

  /** Returns whether the running call, or the last one if none is running, was interrupted. */
  boolean wasInterrupted() {
    return interrupted;
  }

  /** Starts the next call if none is running. No lease is activated before {@code startFrom}. */
  void dispatchNext(long now, long startFrom) {
    limitRetry(now);
    if (isIdle() && !stopNext() && now >= startFrom) {
      startNext(now);
    }
  }

  /** Shortens the start of a slot that may hang again, while others wait that have not failed. */
  private void limitRetry(long now) {
    if (running.size() != 1) {
      return;
    }
    LeaseLifecycle lease = running.get(0);
    if (lease.isRetry()
        && isStarting(lease)
        && waiting(Phase.WAITING, false).stream().anyMatch(other -> !other.isRetry())) {
      lease.start().cutOffAt(now + RETRY_GRACE_NANOS);
    }
  }

  private boolean stopNext() {
    List<LeaseLifecycle> stopping = waiting(Phase.STOPPING, false);
    if (stopping.isEmpty()) {
      stopping = waiting(Phase.STOPPING, true);
    }
    if (stopping.isEmpty()) {
      return false;
    }
    Cause cause = stopping.get(0).requireCause();
    stopping.removeIf(lease -> lease.cause() != cause);
    dispatch(stopping, CallbackType.ON_PASSIVE, () -> effects.runOnPassive(running, cause));
    return true;
  }

  private void startNext(long now) {
    List<LeaseLifecycle> starting = waiting(Phase.WAITING, false);
    starting.removeIf(lease -> !lease.validity().admitsStartAt(now));
    if (starting.isEmpty()) {
      return;
    }
    Attempt attempt =
        Collections.min(starting, Comparator.comparing(LeaseLifecycle::attempt)).attempt();
    starting.removeIf(lease -> lease.attempt() != attempt);
    dispatch(
        attempt == Attempt.LATER_RETRY ? starting.subList(0, 1) : starting,
        CallbackType.ON_ACTIVE,
        () -> effects.runOnActive(running));
    lastStarted = running;
    lastStartAt = now;
    for (LeaseLifecycle lease : running) {
      table.start(lease, now);
    }
  }

  /**
   * Dispatches a call. If dispatching fails, the listener was not called and no return will arrive,
   * so the queue becomes idle and the next evaluation retries.
   */
  private void dispatch(List<LeaseLifecycle> leases, CallbackType callback, Runnable effect) {
    markRunning(leases, callback);
    try {
      effect.run();
    } catch (RuntimeException | Error e) {
      running = List.of();
      throw e;
    }
  }

  private void markRunning(List<LeaseLifecycle> leases, CallbackType callback) {
    running = List.copyOf(leases);
    runningType = callback;
    interrupted = false;
  }

  /**
   * Returns the leases that the next call covers, given their phase and whether they are still
   * renewed.
   */
  private List<LeaseLifecycle> waiting(Phase phase, boolean renewed) {
    List<LeaseLifecycle> waiting = new ArrayList<>();
    for (LeaseLifecycle lease : table.all()) {
      if (lease.phase() == phase
          && lease.isRenewed() == renewed
          && (phase == Phase.WAITING || mayStop(lease))) {
        waiting.add(lease);
        if (!batched) {
          break;
        }
      }
    }
    return waiting;
  }

  /** A slot that waits for its task or for a retry is passed over, so that it delays no other. */
  private boolean mayStop(LeaseLifecycle lease) {
    return lease.stop().retryAt() == NanoTimes.NEVER && !work.isSlotTaskRunning(lease);
  }

  /**
   * Marks the running call as finished, and returns its leases. A call is identified by its first
   * lease. Returns an empty list if the given call is not the running one.
   */
  List<LeaseLifecycle> finishCall(int slot, long epoch, CallbackType callback) {
    if (isIdle() || runningType != callback) {
      return List.of();
    }
    LeaseLifecycle first = running.get(0);
    if (first.slot() != slot || first.epoch() != epoch) {
      return List.of();
    }
    List<LeaseLifecycle> done = running;
    running = List.of();
    return done;
  }
}
