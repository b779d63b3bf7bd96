package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.metrics.MeterGroup;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts failed, interrupted and missed runs while this coordinator is the leader. Every
 * coordinator records the time of each group's last problems, so that a new leader can report them.
 * Updated by the core thread.
 */
final class JobCounters {
  private final Map<JobProblem, Long> totals = new ConcurrentHashMap<>();
  private final Map<String, Map<JobProblem, Long>> reportedMillis = new HashMap<>();

  void count(HistoryEvent event, boolean leading) {
    if (event.type() == HistoryEvent.Type.GROUP_REMOVED) {
      reportedMillis.remove(event.group());
    }
    JobProblem problem = JobProblem.of(event).orElse(null);
    if (problem == null) {
      return;
    }
    reportedMillis
        .computeIfAbsent(event.group(), group -> new EnumMap<>(JobProblem.class))
        .put(problem, event.atMillis());
    if (leading) {
      totals.merge(problem, 1L, Long::sum);
    }
  }

  /** Returns when each problem was last reported in a group. Must be called on the core thread. */
  Map<JobProblem, Long> reportedMillisOf(String group) {
    return Map.copyOf(reportedMillis.getOrDefault(group, Map.of()));
  }

  void register(MeterGroup meters) {
    for (JobProblem problem : JobProblem.values()) {
      meters.counter(
          "baton_job_problems_total",
          "Runs that failed, were interrupted or were reported as missed.",
          () -> totals.getOrDefault(problem, 0L),
          "problem",
          MeterGroup.labelValue(problem));
    }
  }
}
