package io.baton.run.unit;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides from successive samples whether the units of one lease work. It does no I/O.
 *
 * <p>An administrator's {@code systemctl stop} causes a failover. Starting the unit again would
 * fight the administrator, and keeping the lease would leave the group without its service.
 */
public final class UnitWatch {
  static final String PROPERTIES =
      "Id,ActiveState,Job,Result,NRestarts,TriggeredBy,ControlGroup,Slice,"
          + "SubState,SourcePath,RemainAfterExit,"
          + UnitTransitions.PROPERTIES;

  /** The conditions of the units, from the best to the worst. */
  public enum Condition {
    RUNNING,
    /** A unit is starting, stopping or reloading, as during {@code systemctl restart}. */
    CHANGING,
    /** systemd has restarted a unit, because of its {@code Restart=}. */
    RESTARTED,
    /** A unit has ended without an error, as after {@code systemctl stop}. */
    STOPPED,
    /** A signal has ended a unit. */
    KILLED,
    FAILED,
    /** A unit has been starting, stopping or reloading for too long. */
    STUCK
  }

  /** The worst condition in a sample, and a sentence that names the unit. */
  public record Finding(Condition condition, String description) {}

  private static final Finding FINE = new Finding(Condition.RUNNING, "");

  private final Set<String> expected;
  private final Map<String, Long> restarts = new HashMap<>();
  private final Set<String> scriptsWithDaemon = new HashSet<>();
  private final UnitTransitions transitions = new UnitTransitions();
  private Set<String> inactive;

  /** Expects these units to stay active, and also the others once they have been active. */
  UnitWatch(Set<String> named) {
    expected = new HashSet<>(named);
    // Nothing excuses a named unit that is inactive right after its start.
    inactive = named;
  }

  /** Takes the next sample, with the {@link #PROPERTIES} of all units. */
  Finding next(List<UnitProperties> units, long nowNanos, UnitTransitions.Limits limits) {
    Set<String> active = namesIn(units, "active");
    expected.addAll(active);
    Finding worst = FINE;
    for (UnitProperties unit : units) {
      // A service that runs on demand may end or fail, and its trigger starts it again.
      if (Collections.disjoint(unit.units("TriggeredBy"), active)) {
        Finding finding = examine(unit);
        worst = finding.condition().compareTo(worst.condition()) > 0 ? finding : worst;
      }
    }
    inactive = namesIn(units, "inactive");
    return transitions
        .findStuck(units, nowNanos, limits)
        .map(description -> new Finding(Condition.STUCK, description))
        .orElse(worst);
  }

  private Finding examine(UnitProperties unit) {
    String name = unit.name();
    long count = unit.get("NRestarts").isEmpty() ? 0 : Long.parseLong(unit.get("NRestarts"));
    Long before = restarts.put(name, count);
    if (before != null && count > before) {
      return new Finding(Condition.RESTARTED, name + " has ended, and systemd has restarted it");
    }
    if (unit.hasJob() || unit.isChanging()) {
      return unit.isBatchJob() ? FINE : new Finding(Condition.CHANGING, "");
    }
    if (unit.is("ActiveState", "failed")) {
      Condition condition = unit.is("Result", "signal") ? Condition.KILLED : Condition.FAILED;
      return new Finding(condition, describeFailure(unit));
    }
    if (unit.is("ActiveState", "inactive") && expected.contains(name)) {
      // One sample may fall between the two commands of "systemctl stop; systemctl start".
      return inactive.contains(name)
          ? new Finding(Condition.STOPPED, name + " is inactive, and Baton has not stopped it")
          : new Finding(Condition.CHANGING, "");
    }
    // The unit that systemd generates for an init script stays active when its daemon dies.
    if (unit.is("SubState", "running") && unit.get("SourcePath").startsWith("/etc/init.d/")) {
      scriptsWithDaemon.add(name);
    } else if (unit.is("SubState", "exited") && scriptsWithDaemon.contains(name)) {
      return new Finding(Condition.STOPPED, "the daemon of " + name + " has exited");
    }
    return FINE;
  }

  static String describeFailure(UnitProperties unit) {
    return "%s has failed (%s)".formatted(unit.name(), unit.get("Result"));
  }

  /** Returns the names of the units with that {@code ActiveState}. */
  static Set<String> namesIn(List<UnitProperties> units, String state) {
    return units.stream()
        .filter(unit -> unit.is("ActiveState", state))
        .map(UnitProperties::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
