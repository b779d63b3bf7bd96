package io.baton.agent.internal.runtime;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.Callback;
import io.baton.agent.internal.protocol.Tenure;
import io.baton.metrics.Durations;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** What an agent has counted and timed, whether or not anybody asks. Thread-safe. */
final class AgentTally {
  /** Few: a process may have thousands of agents. */
  private static final int RENEWALS_KEPT = 64;

  private static final int CALLS_KEPT = 16;

  final Durations renewals = new Durations(RENEWALS_KEPT);
  private final Map<String, OfGroup> groups = new HashMap<>();

  AgentTally(Iterable<String> names) {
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
    private final Durations onActive = new Durations(CALLS_KEPT);
    private final Durations onPassive = new Durations(CALLS_KEPT);

    OfGroup() {
      for (Cause cause : Cause.values()) {
        demotions.put(cause, new AtomicLong());
      }
    }

    Durations calls(Callback which) {
      return which == Callback.ON_ACTIVE ? onActive : onPassive;
    }

    void moved(Tenure tenure) {
      Cause cause = tenure.cause();
      if (tenure.phase() == Tenure.Phase.ACTIVE) {
        promotions.incrementAndGet();
      } else if (tenure.phase() == Tenure.Phase.STOPPING && cause != null) {
        Objects.requireNonNull(demotions.get(cause)).incrementAndGet();
      } else if (tenure.phase() == Tenure.Phase.STOPPED && tenure.hasBegun()) {
        (tenure.forcedBy() == null ? cleanStops : forcedStops).incrementAndGet();
      }
    }
  }
}
