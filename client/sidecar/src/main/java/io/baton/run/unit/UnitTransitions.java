package io.baton.run.unit;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a unit that is stuck while it starts, reloads or stops. It does no I/O.
 *
 * <p>systemd applies a unit's timeout to each command separately, so this class does too. A step
 * may take that timeout, if it is finite, plus the time that the group allows for a start or a
 * stop.
 */
final class UnitTransitions {
  static final String PROPERTIES =
      "Type,ControlPID,StateChangeTimestampMonotonic,TimeoutUSec,TimeoutStartUSec,TimeoutStopUSec,"
          + "TimeoutAbortUSec,RestartUSec,RestartMaxDelayUSec";

  /** The times that the group allows. A reload counts as a start. */
  record Limits(Duration start, Duration stop) {}

  private Map<List<String>, Long> stepSinceNanos = Map.of();

  /** Takes the next sample, and describes a unit that has exceeded its time. */
  Optional<String> findStuck(List<UnitProperties> units, long nowNanos, Limits limits) {
    List<UnitProperties> changing = units.stream().filter(UnitProperties::isChanging).toList();
    if (changing.isEmpty()) {
      // These jobs wait for a unit outside the group.
      changing = units.stream().filter(unit -> unit.hasEnded() && unit.hasJob()).toList();
    }
    Map<List<String>, Long> earlier = stepSinceNanos;
    stepSinceNanos = new HashMap<>();
    Optional<String> stuck = Optional.empty();
    for (UnitProperties unit : changing) {
      long sinceNanos = earlier.getOrDefault(step(unit), nowNanos);
      stepSinceNanos.put(step(unit), sinceNanos);
      Duration limit = limit(unit, limits);
      if (!unit.isBatchJob() && Duration.ofNanos(nowNanos - sinceNanos).compareTo(limit) > 0) {
        String state = unit.isChanging() ? unit.get("ActiveState") : "waiting to start";
        stuck =
            Optional.of(
                "%s is still %s after %d s".formatted(unit.name(), state, limit.toSeconds()));
      }
    }
    return stuck;
  }

  private static List<String> step(UnitProperties unit) {
    return List.of(unit.name(), unit.get("ControlPID"), unit.get("StateChangeTimestampMonotonic"));
  }

  private static Duration limit(UnitProperties unit, Limits limits) {
    if (unit.is("ActiveState", "deactivating")) {
      String timeout =
          unit.get("SubState").endsWith("watchdog") ? "TimeoutAbortUSec" : "TimeoutStopUSec";
      return limits.stop().plus(unit.longestFinite(timeout, "TimeoutUSec"));
    }
    return limits
        .start()
        .plus(
            unit.is("SubState", "auto-restart")
                ? unit.longestFinite("RestartUSec", "RestartMaxDelayUSec")
                : unit.longestFinite("TimeoutStartUSec", "TimeoutUSec"));
  }
}
