package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.metrics.DurationRecorder;
import io.baton.metrics.HistogramBuckets;
import io.baton.metrics.MeterGroup;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts completed handovers from the journal's new events. Only the coordinator that is the leader
 * at the time counts a handover, so the sum over all coordinators includes each one once. Every
 * coordinator records the time of each group's last failover, so that a new leader can report it.
 * The events are also passed to {@link StopCounters} and {@link JobCounters}. Updated by the core
 * thread.
 */
public final class HandoverCounters {
  private static final int BUFFERED_SAMPLES = 256;

  /**
   * The causes of planned handovers. Their series all exist from startup, because Prometheus sees
   * no increase in a series that first appears with the value 1.
   */
  private static final Set<ChangeCause> PLANNED =
      EnumSet.of(
          ChangeCause.SWITCHOVER,
          ChangeCause.RESIGNED,
          ChangeCause.LEFT,
          ChangeCause.DRAINED,
          ChangeCause.REVOKED,
          ChangeCause.FAILBACK,
          ChangeCause.ROLLOUT,
          ChangeCause.ROLE_UNUSED,
          ChangeCause.REBALANCED,
          ChangeCause.SPEC_CHANGED,
          ChangeCause.HANDOVER_ABORTED,
          ChangeCause.STOPPED);

  /**
   * The failover statistics of one group.
   *
   * @param counted the number of failovers that this coordinator counted as the leader
   * @param lastMillis the time of the last failover by the leader's wall clock, or 0 if this
   *     process has seen none
   */
  record GroupFailovers(long counted, long lastMillis) {
    static final GroupFailovers NONE = new GroupFailovers(0, 0);
  }

  private final RaftLogCounters log;
  private final StopCounters stops = new StopCounters();
  private final JobCounters jobs = new JobCounters();
  private final Map<ChangeCause, Long> byCause = new ConcurrentHashMap<>();
  private final Map<HandoverPhase, DurationRecorder> failovers = phases();
  private final Map<HandoverPhase, DurationRecorder> planned = phases();
  private final Map<String, GroupFailovers> byGroup = new HashMap<>();

  /** Creates the counters. {@code log} reports whether this coordinator is the leader. */
  public HandoverCounters(RaftLogCounters log) {
    this.log = log;
  }

  private static Map<HandoverPhase, DurationRecorder> phases() {
    Map<HandoverPhase, DurationRecorder> phases = new EnumMap<>(HandoverPhase.class);
    for (HandoverPhase phase : HandoverPhase.values()) {
      phases.put(phase, new DurationRecorder(BUFFERED_SAMPLES));
    }
    return phases;
  }

  /** Counts a new event. */
  public void count(HistoryEvent event) {
    if (event.type() == HistoryEvent.Type.GROUP_REMOVED) {
      byGroup.remove(event.group());
    }
    if (log.leading()) {
      stops.count(event);
    }
    jobs.count(event, log.leading());
    HandoverRecord record = event.handover();
    if (record == null) {
      return;
    }
    boolean failover = record.isFailover();
    if (failover) {
      long counted = failoversOf(event.group()).counted() + (log.leading() ? 1 : 0);
      byGroup.put(event.group(), new GroupFailovers(counted, event.atMillis()));
    }
    if (log.leading()) {
      byCause.merge(record.cause(), 1L, Long::sum);
      time(record, failover ? failovers : planned);
    }
  }

  private static void time(HandoverRecord record, Map<HandoverPhase, DurationRecorder> phases) {
    phases.forEach((phase, recorder) -> {
      if (phase.occursIn(record)) {
        recorder.record(TimeUnit.MILLISECONDS.toNanos(phase.millisOf(record)));
      }
    });
  }

  /** Returns the failover statistics of a group. Must be called on the core thread. */
  GroupFailovers failoversOf(String group) {
    return byGroup.getOrDefault(group, GroupFailovers.NONE);
  }

  JobCounters jobs() {
    return jobs;
  }

  void register(MeterGroup meters) {
    jobs.register(meters);
    stops.register(meters);
    for (ChangeCause cause : ChangeCause.values()) {
      if (cause.isFailure() || cause == ChangeCause.FAILOVER) {
        count(meters, "baton_failovers_total", "Completed failovers, counted per slot.", cause);
      } else if (PLANNED.contains(cause)) {
        count(
            meters,
            "baton_planned_handovers_total",
            "Completed planned handovers, counted per slot.",
            cause);
      }
    }
    time(
        meters,
        "baton_failover_seconds",
        "Time that the coordinators spent on failovers, by phase. This is not the downtime.",
        failovers);
    time(
        meters,
        "baton_planned_handover_seconds",
        "Time that the coordinators spent on planned handovers, by phase. This is not the downtime.",
        planned);
  }

  private void count(MeterGroup meters, String name, String help, ChangeCause cause) {
    meters.counter(
        name, help, () -> byCause.getOrDefault(cause, 0L), "cause", MeterGroup.labelValue(cause));
  }

  private static void time(
      MeterGroup meters, String name, String help, Map<HandoverPhase, DurationRecorder> phases) {
    phases.forEach((phase, recorder) ->
        meters.histogram(
            name, help, HistogramBuckets.SLOW, recorder, "phase", MeterGroup.labelValue(phase)));
  }
}
