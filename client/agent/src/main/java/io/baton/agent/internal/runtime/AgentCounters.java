package io.baton.agent.internal.runtime;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.metrics.DurationRecorder;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** What an agent has counted and timed, whether or not anybody asks. Thread-safe. */
final class AgentCounters {
  /** Few: a process may have thousands of agents. */
  private static final int RENEWALS_KEPT = 64;

  private static final int CALLS_KEPT = 16;

  final DurationRecorder renewals = new DurationRecorder(RENEWALS_KEPT);
  private final Map<String, OfGroup> groups = new HashMap<>();

  AgentCounters(Iterable<String> names) {
    names.forEach(name -> groups.put(name, new OfGroup()));
  }

  OfGroup of(String group) {
    OfGroup found = groups.get(group);
    if (found == null) {
      throw new IllegalArgumentException("group " + group + ": the agent does not belong to it");
    }
    return found;
  }

  /** Of one group. Nothing here takes memory or throws. */
  static final class OfGroup {
    final AtomicLong promotions = new AtomicLong();
    final AtomicLong cleanStops = new AtomicLong();
    final AtomicLong forcedStops = new AtomicLong();
    final Map<Cause, AtomicLong> demotions = new EnumMap<>(Cause.class);
    private final DurationRecorder onActive = new DurationRecorder(CALLS_KEPT);
    private final DurationRecorder onPassive = new DurationRecorder(CALLS_KEPT);

    OfGroup() {
      for (Cause cause : Cause.values()) {
        demotions.put(cause, new AtomicLong());
      }
    }

    DurationRecorder calls(CallbackType which) {
      return which == CallbackType.ON_ACTIVE ? onActive : onPassive;
    }

    void moved(LeaseLifecycle tenure) {
      Cause cause = tenure.cause();
      if (tenure.phase() == LeaseLifecycle.Phase.ACTIVE) {
        promotions.incrementAndGet();
      } else if (tenure.phase() == LeaseLifecycle.Phase.STOPPING && cause != null) {
        Objects.requireNonNull(demotions.get(cause)).incrementAndGet();
      } else if (tenure.phase() == LeaseLifecycle.Phase.STOPPED && tenure.hasBegun()) {
        (tenure.forcedBy() == null ? cleanStops : forcedStops).incrementAndGet();
      }
    }
  }
}
