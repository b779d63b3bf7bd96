package io.baton.coordinator.metrics;

import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentCause;
import io.baton.coordinator.state.incident.IncidentTable;
import io.baton.metrics.MeterGroup;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * A snapshot of a group's latest unplanned incident, and its metrics. The figures are those of the
 * record, which the admin API returns as well.
 *
 * @param beganMillis the earliest time from which the work may have been down
 * @param resumedMillis when the work ran again, or 0 if it has not
 */
record IncidentStats(
    String group,
    IncidentCause cause,
    long beganMillis,
    long resumedMillis,
    long minMillis,
    OptionalLong maxMillis) {

  /** Must be called on the core thread. */
  static Optional<IncidentStats> of(IncidentTable table, String group) {
    return table.latestFailure(group).map(incident -> of(incident, table.nowMillis()));
  }

  private static IncidentStats of(Incident incident, long nowMillis) {
    OptionalLong max = incident.maxDowntimeMillis(nowMillis);
    return new IncidentStats(
        incident.group(),
        incident.origin().cause(),
        LongStream.of(incident.lastWorkedMillis(), incident.stoppedMillis())
            .filter(millis -> millis != 0)
            .findFirst()
            .orElse(incident.origin().detectedMillis()),
        incident.gap().resumedMillis(),
        Math.min(incident.minDowntimeMillis(nowMillis), max.orElse(Long.MAX_VALUE)),
        max);
  }

  /** Identifies the series, which are replaced if the cause in their labels changes. */
  String key() {
    return group + "\n" + cause;
  }

  boolean lastedBeyond(long millis) {
    return resumedMillis == 0 || resumedMillis > millis;
  }

  static void register(MeterGroup meters, Supplier<IncidentStats> latest) {
    meters.gauge(
        "baton_group_last_incident_info",
        "Always 1. The label is the first cause of the group's latest incident.",
        () -> 1,
        "cause",
        MeterGroup.labelValue(latest.get().cause()));
    meters.gauge(
        "baton_group_last_incident_timestamp_seconds",
        "Time at which the group's latest incident began.",
        () -> latest.get().beganMillis() / 1000.0);
    meters.gauge(
        "baton_group_last_incident_min_downtime_seconds",
        "Lower bound of the latest incident's downtime.",
        () -> latest.get().minMillis() / 1000.0);
    meters.gauge(
        "baton_group_last_incident_max_downtime_seconds",
        "Upper bound of the latest incident's downtime, or infinity if none is known.",
        () -> latest.get().maxSeconds());
    meters.flag(
        "baton_group_incident_ongoing",
        "Whether the group has an incident that has not ended.",
        () -> latest.get().resumedMillis() == 0);
  }

  private double maxSeconds() {
    return maxMillis.isPresent() ? maxMillis.getAsLong() / 1000.0 : Double.POSITIVE_INFINITY;
  }
}
