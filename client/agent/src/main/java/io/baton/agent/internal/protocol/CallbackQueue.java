package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one group's listener: one at a time, in pairs, endings before beginnings. A call is
 * for one tenure, or for all that wait for the same call. Tenures with a frozen deadline stop
 * before those that are released gracefully, and never in the same call.
 */
final class CallbackQueue {
  /** The order of the tenures of a call, which may be thousands. */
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

  /** The running call was interrupted because a lease that ended waits for it. */
  void interrupted(String reason) {
    interrupted = true;
    if (which == CallbackType.ON_PASSIVE) {
      running.forEach(tenure -> tenure.forced(reason));
    }
  }

  /** Whether the running call is for that tenure. */
  boolean isRunning(LeaseLifecycle tenure) {
    return Collections.binarySearch(running, tenure, BY_EPOCH) >= 0;
  }

  /** Whether onActive is running for that tenure. */
  boolean isStarting(LeaseLifecycle tenure) {
    return which == CallbackType.ON_ACTIVE && isRunning(tenure);
  }

  /** Whether the running call is the onPassive of a graceful release, which may take long. */
  boolean isReleasing() {
    return which == CallbackType.ON_PASSIVE && !idle() && running.get(0).isReleaseRequested();
  }

  /** Whether that befell the call that is running, or the last one that was. */
  boolean wasInterrupted() {
    return interrupted;
  }

  /**
   * Starts the next call if none is running. Only members of {@code current} are started, from
   * {@code startFrom} on.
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
   * What failed calls nobody, and nobody's return is to be waited for: the next look tries again.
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

  /** The tenures that the next call of this kind is for. */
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
   * Whose call has returned, and is running no more; none if that call was not running. A call goes
   * by its first tenure.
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
