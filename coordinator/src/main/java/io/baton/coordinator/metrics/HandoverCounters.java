package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.Cause;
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
 * Counts the handovers that have ended, by the news of the journal. The coordinator that leads at
 * that moment counts it, so a sum over all has each once. Every coordinator notes when a group had
 * its last failover, so the next leader can tell. The core thread writes.
 */
public final class HandoverCounters {
  private static final int KEPT = 256;

  /**
   * What else ends a lease. All are shown from the start: a series that begins at 1 has no
   * increase.
   */
  private static final Set<Cause> PLANNED =
      EnumSet.of(
          Cause.SWITCHOVER,
          Cause.RESIGNED,
          Cause.LEFT,
          Cause.DRAINED,
          Cause.REVOKED,
          Cause.FAILBACK,
          Cause.REBALANCED,
          Cause.SPEC_CHANGED,
          Cause.HANDOVER_ABORTED,
          Cause.STOPPED);

  /**
   * Of one group.
   *
   * @param counted by this coordinator, as the leader
   * @param lastMillis by the leader's wall clock; 0: this process knows of none
   */
  record GroupFailovers(long counted, long lastMillis) {
    static final GroupFailovers NONE = new GroupFailovers(0, 0);
  }

  private final RaftLogCounters log;
  private final StopCounters stops = new StopCounters();
  private final Map<Cause, Long> byCause = new ConcurrentHashMap<>();
  private final Map<HandoverPhase, DurationRecorder> failovers = phases();
  private final Map<HandoverPhase, DurationRecorder> planned = phases();
  private final Map<String, GroupFailovers> byGroup = new HashMap<>();

  /** None was counted yet; {@code log} says whether this coordinator leads. */
  public HandoverCounters(RaftLogCounters log) {
    this.log = log;
  }

  private static Map<HandoverPhase, DurationRecorder> phases() {
    Map<HandoverPhase, DurationRecorder> phases = new EnumMap<>(HandoverPhase.class);
    for (HandoverPhase phase : HandoverPhase.values()) {
      phases.put(phase, new DurationRecorder(KEPT));
    }
    return phases;
  }

  /** Takes an event that is news. */
  public void count(HistoryEvent event) {
    if (event.type() == HistoryEvent.Type.GROUP_REMOVED) {
      byGroup.remove(event.group());
    }
    if (log.leading()) {
      stops.count(event);
    }
    HandoverRecord record = event.handover();
    if (record == null) {
      return;
    }
    boolean failover = record.isFailover();
    if (failover) {
      long counted = of(event.group()).counted() + (log.leading() ? 1 : 0);
      byGroup.put(event.group(), new GroupFailovers(counted, event.atMillis()));
    }
    if (log.leading()) {
      byCause.merge(record.cause(), 1L, Long::sum);
      time(record, failover ? failovers : planned);
    }
  }

  private static void time(HandoverRecord record, Map<HandoverPhase, DurationRecorder> phases) {
    phases.forEach(
        (phase, times) -> {
          if (phase.isIn(record)) {
            times.record(TimeUnit.MILLISECONDS.toNanos(phase.millisOf(record)));
          }
        });
  }

  /** Core thread. */
  GroupFailovers of(String group) {
    return byGroup.getOrDefault(group, GroupFailovers.NONE);
  }

  void describe(MeterGroup meters) {
    stops.describe(meters);
    for (Cause cause : Cause.values()) {
      if (cause.isFailure() || cause == Cause.FAILOVER) {
        count(meters, "baton_failovers_total", "Failovers that have ended, one a slot.", cause);
      } else if (PLANNED.contains(cause)) {
        count(meters, "baton_planned_handovers_total", "All other handovers, one a slot.", cause);
      }
    }
    time(meters, "baton_failover_seconds", "The phases of failovers.", failovers);
    time(meters, "baton_planned_handover_seconds", "The phases of all other handovers.", planned);
  }

  private void count(MeterGroup meters, String name, String help, Cause cause) {
    meters.counter(
        name, help, () -> byCause.getOrDefault(cause, 0L), "cause", MeterGroup.word(cause));
  }

  private static void time(
      MeterGroup meters, String name, String help, Map<HandoverPhase, DurationRecorder> phases) {
    phases.forEach(
        (phase, times) ->
            meters.histogram(
                name, help, HistogramBuckets.SLOW, times, "phase", MeterGroup.word(phase)));
  }
}
