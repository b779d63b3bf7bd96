package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the calls to one group's listener: one at a time, in pairs, and stops before starts. A call covers one lease or, in batch mode, all leases that wait for the same call. Leases with a frozen deadline are stopped before those that are released gracefully, and never in the same call.
 */
final class CallbackQueue {
  /**
   * The order of a call's leases. It allows a binary search, because there may be thousands.
   */
  private static final Comparator<LeaseLifecycle> BY_EPOCH =
      Comparator.comparingLong(LeaseLifecycle::epoch);

  private final CoreEffects effects;
  private final boolean together;
  private List<LeaseLifecycle> running = List.of();
  private CallbackType which = CallbackType.ON_ACTIVE;
  private boolean interrupted;

  CallbackQueue(CoreEffects effects, boolean together) {
    this.effects = effects;
    this.together = together;
  }

  boolean idle() {
    return running.isEmpty();
  }

  /**
   * Records that the running call was interrupted because an ended lease is waiting for it.
   */
  void interrupted(String reason) {
    interrupted = true;
    if (which == CallbackType.ON_PASSIVE) {
      running.forEach(tenure -> tenure.forced(reason));
    }
  }

  /**
   * Returns whether the running call covers the lease.
   */
  boolean isRunning(LeaseLifecycle tenure) {
    return Collections.binarySearch(running, tenure, BY_EPOCH) >= 0;
  }

  /**
   * Returns whether {@code onActive} is running for the lease.
   */
  boolean isStarting(LeaseLifecycle tenure) {
    return which == CallbackType.ON_ACTIVE && isRunning(tenure);
  }

  /**
   * Returns whether the running call is the {@code onPassive} of a graceful release, which may take a long time.
   */
  boolean isReleasing() {
    return which == CallbackType.ON_PASSIVE && !idle() && running.get(0).isReleaseRequested();
  }

  /**
   * Returns whether the running call, or the last one if none is running, was interrupted.
   */
  boolean wasInterrupted() {
    return interrupted;
  }

  /**
   * Starts the next call if none is running. Only leases of the current membership are activated, and not before {@code startFrom}.
   */
  void next(
      List<GroupMembership> past, @Nullable GroupMembership current, long now, long startFrom) {
    if (!idle() || stopSome(past)) {
      return;
    }
    if (current != null && !stopSomeOf(current) && now >= startFrom) {
      startSomeOf(current, now);
    }
  }

  private boolean stopSome(List<GroupMembership> past) {
    for (GroupMembership each : past) {
      if (stopSomeOf(each)) {
        return true;
      }
    }
    return false;
  }

  private boolean stopSomeOf(GroupMembership from) {
    List<LeaseLifecycle> stopping = waiting(from, Phase.STOPPING, false);
    if (stopping.isEmpty()) {
      stopping = waiting(from, Phase.STOPPING, true);
    }
    if (stopping.isEmpty()) {
      return false;
    }
    Cause cause = stopping.get(0).causeOfEnd();
    stopping.removeIf(tenure -> tenure.cause() != cause);
    begin(stopping, CallbackType.ON_PASSIVE);
    call(() -> effects.runOnPassive(running, cause));
    return true;
  }

  private void startSomeOf(GroupMembership from, long now) {
    if (now >= from.deadline()) {
      return;
    }
    List<LeaseLifecycle> starting = waiting(from, Phase.WAITING, false);
    if (starting.isEmpty()) {
      return;
    }
    begin(starting, CallbackType.ON_ACTIVE);
    call(() -> effects.runOnActive(running));
    for (LeaseLifecycle tenure : running) {
      from.start(tenure, now);
    }
  }

  /**
   * Dispatches a call. If dispatching fails, the listener was not called and no return will arrive, so the queue becomes idle and the next evaluation retries.
   */
  private void call(Runnable effect) {
    try {
      effect.run();
    } catch (RuntimeException | Error e) {
      running = List.of();
      throw e;
    }
  }

  private void begin(List<LeaseLifecycle> tenures, CallbackType callback) {
    running = List.copyOf(tenures);
    which = callback;
    interrupted = false;
  }

  /**
   * Returns the leases that the next call covers, given their phase and whether they are still renewed.
   */
  private List<LeaseLifecycle> waiting(GroupMembership from, Phase phase, boolean renewed) {
    List<LeaseLifecycle> waiting = new ArrayList<>();
    for (LeaseLifecycle tenure : from.tenures()) {
      if (tenure.phase() == phase && tenure.isRenewed() == renewed) {
        waiting.add(tenure);
        if (!together) {
          break;
        }
      }
    }
    return waiting;
  }

  /**
   * Marks the running call as finished, and returns its leases. A call is identified by its first lease. Returns an empty list if the given call is not the running one.
   */
  List<LeaseLifecycle> returned(int slot, long epoch, CallbackType callback) {
    if (idle() || which != callback) {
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
