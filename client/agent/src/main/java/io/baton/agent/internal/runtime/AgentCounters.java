package io.baton.agent.internal.runtime;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.metrics.DurationRecorder;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An agent's counters and timers, which are updated whether or not metrics are exported.
 * Thread-safe.
 */
final class AgentCounters {
  /** The number of samples to keep. It is small, because a process may have thousands of agents. */
  private static final int RENEWALS_KEPT = 64;

  private static final int CALLS_KEPT = 16;

  final DurationRecorder renewals = new DurationRecorder(RENEWALS_KEPT);

  /** The counters of one group. Updating them neither allocates nor throws. */
  static final class GroupCounters {
    final AtomicLong promotions = new AtomicLong();
    final AtomicLong cleanStops = new AtomicLong();
    final AtomicLong forcedStops = new AtomicLong();
    final Map<Cause, AtomicLong> demotions = new EnumMap<>(Cause.class);
    private final DurationRecorder onActive = new DurationRecorder(CALLS_KEPT);
    private final DurationRecorder onPassive = new DurationRecorder(CALLS_KEPT);

    GroupCounters() {
      for (Cause cause : Cause.values()) {
        demotions.put(cause, new AtomicLong());
      }
    }

    DurationRecorder callbackDurations(CallbackType callback) {
      return callback == CallbackType.ON_ACTIVE ? onActive : onPassive;
    }

    void recordPhaseChange(LeaseLifecycle lease) {
      Cause cause = lease.cause();
      if (lease.phase() == LeaseLifecycle.Phase.ACTIVE) {
        promotions.incrementAndGet();
      } else if (lease.phase() == LeaseLifecycle.Phase.STOPPING && cause != null) {
        Objects.requireNonNull(demotions.get(cause)).incrementAndGet();
      } else if (lease.phase() == LeaseLifecycle.Phase.STOPPED && lease.hasBegun()) {
        (lease.forcedReason() == null ? cleanStops : forcedStops).incrementAndGet();
      }
    }
  }
}
