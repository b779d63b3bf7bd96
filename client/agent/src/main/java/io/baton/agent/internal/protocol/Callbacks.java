package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.Tenure.Phase;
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
final class Callbacks {
  /** The order of the tenures of a call, which may be thousands. */
  private static final Comparator<Tenure> BY_EPOCH = Comparator.comparingLong(Tenure::epoch);

  private final Effects effects;
  private final boolean together;
  private List<Tenure> running = List.of();
  private Callback which = Callback.ON_ACTIVE;
  private boolean interrupted;

  Callbacks(Effects effects, boolean together) {
    this.effects = effects;
    this.together = together;
  }

  boolean idle() {
    return running.isEmpty();
  }

  /** The running call was interrupted because a lease that ended waits for it. */
  void interrupted(String reason) {
    interrupted = true;
    if (which == Callback.ON_PASSIVE) {
      running.forEach(tenure -> tenure.forced(reason));
    }
  }

  /** Whether the running call is for that tenure. */
  boolean isRunning(Tenure tenure) {
    return Collections.binarySearch(running, tenure, BY_EPOCH) >= 0;
  }

  /** Whether onActive is running for that tenure. */
  boolean isStarting(Tenure tenure) {
    return which == Callback.ON_ACTIVE && isRunning(tenure);
  }

  /** Whether the running call is the onPassive of a graceful release, which may take long. */
  boolean isReleasing() {
    return which == Callback.ON_PASSIVE && !idle() && running.get(0).isReleaseRequested();
  }

  /** Whether that befell the call that is running, or the last one that was. */
  boolean wasInterrupted() {
    return interrupted;
  }

  /**
   * Starts the next call if none is running. Only members of {@code current} are started, from
   * {@code startFrom} on.
   */
  void next(List<Membership> past, @Nullable Membership current, long now, long startFrom) {
    if (!idle() || stopSome(past)) {
      return;
    }
    if (current != null && !stopSomeOf(current) && now >= startFrom) {
      startSomeOf(current, now);
    }
  }

  private boolean stopSome(List<Membership> past) {
    for (Membership each : past) {
      if (stopSomeOf(each)) {
        return true;
      }
    }
    return false;
  }

  private boolean stopSomeOf(Membership from) {
    List<Tenure> stopping = waiting(from, Phase.STOPPING, false);
    if (stopping.isEmpty()) {
      stopping = waiting(from, Phase.STOPPING, true);
    }
    if (stopping.isEmpty()) {
      return false;
    }
    Cause cause = stopping.get(0).causeOfEnd();
    stopping.removeIf(tenure -> tenure.cause() != cause);
    begin(stopping, Callback.ON_PASSIVE);
    call(() -> effects.runOnPassive(running, cause));
    return true;
  }

  private void startSomeOf(Membership from, long now) {
    if (now >= from.deadline()) {
      return;
    }
    List<Tenure> starting = waiting(from, Phase.WAITING, false);
    if (starting.isEmpty()) {
      return;
    }
    begin(starting, Callback.ON_ACTIVE);
    call(() -> effects.runOnActive(running));
    for (Tenure tenure : running) {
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

  private void begin(List<Tenure> tenures, Callback callback) {
    running = List.copyOf(tenures);
    which = callback;
    interrupted = false;
  }

  /** The tenures that the next call of this kind is for. */
  private List<Tenure> waiting(Membership from, Phase phase, boolean renewed) {
    List<Tenure> waiting = new ArrayList<>();
    for (Tenure tenure : from.tenures()) {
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
  List<Tenure> returned(int slot, long epoch, Callback callback) {
    if (idle() || which != callback) {
      return List.of();
    }
    Tenure first = running.get(0);
    if (first.slot() != slot || first.epoch() != epoch) {
      return List.of();
    }
    List<Tenure> done = running;
    running = List.of();
    return done;
  }
}
