package io.baton.testing.checks;

import io.baton.testing.checks.WorkHistory.Gap;
import io.baton.testing.checks.WorkHistory.State;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Checks the coordinators' record of incidents against what the work itself has done. */
public final class RecordsIncidents {
  /** The precision that the manual promises. */
  public static final long TOLERANCE_MILLIS = 1_000;

  /** What can happen to work, with the first causes that describe it. */
  public enum Fault {
    MOVED("HANDOVER"),
    CRASHED("WORK_CRASHED"),
    FAILING("WORK_FAILED"),
    HUNG("WORK_HUNG"),
    ILL("UNHEALTHY"),
    /** Unless a witness or a successor proves the death, the member is only known to be lost. */
    DIED("MEMBER_DIED", "MEMBER_LOST"),
    /** The process was paused or cut off. It is only known to be lost until it reports again. */
    CUT_OFF("LEASE_LAPSED", "MEMBER_LOST"),
    OUTAGE("OUTAGE"),
    RESTORED("RESTORE"),
    SERVICE_RESTARTED("SERVICE_RESTARTED");

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> causes;

    Fault(String... causes) {
      this.causes = Set.of(causes);
    }
  }

  /** An incident that has ended, with the fields of the API. A time is 0 if it is unknown. */
  public record Recorded(
      String name,
      String cause,
      long lastWorkedMillis,
      long stoppedMillis,
      long detectedMillis,
      long resumedMillis,
      long minMillis,
      OptionalLong maxMillis) {
    /** A restore is dated by its backup, and the gaps between that and the outage are lost. */
    private long fromMillis() {
      if (lastWorkedMillis != 0 && Fault.RESTORED.causes.contains(cause)) {
        return lastWorkedMillis;
      }
      long stopped = stoppedMillis == 0 ? detectedMillis : Math.min(stoppedMillis, detectedMillis);
      return lastWorkedMillis == 0 ? stopped : Math.min(lastWorkedMillis, stopped);
    }
  }

  private RecordsIncidents() {}

  /** Checks that the first cause describes one of the faults that the work has met. */
  public static Optional<String> checkCause(Recorded incident, Set<Fault> faults) {
    return faults.stream().anyMatch(fault -> fault.causes.contains(incident.cause()))
        ? Optional.empty()
        : Optional.of("the work met only %s, but there is %s".formatted(faults, incident));
  }

  /** Checks that the bounds of the downtime contain the time in which the slots did not work. */
  public static Optional<String> checkDowntime(
      Recorded incident, List<WorkHistory> slots, long toleranceMillis) {
    long from = incident.fromMillis();
    long until = incident.resumedMillis();
    long possible = WorkHistory.millisAtMost(State.UNSURE, slots, from, until);
    if (incident.minMillis() > possible + toleranceMillis) {
      return Optional.of(
          "the work was down for at most %d ms, but there is %s".formatted(possible, incident));
    }
    long certain = WorkHistory.millisAtMost(State.DOWN, slots, from, until);
    for (WorkHistory slot : slots) {
      certain = Math.max(certain, firstGapMillis(incident, slot));
    }
    return certain - toleranceMillis > incident.maxMillis().orElse(Long.MAX_VALUE)
        ? Optional.of(
            "the work was down for at least %d ms, but there is %s".formatted(certain, incident))
        : Optional.empty();
  }

  /** Returns the whole length of the gap, which a wrong record may cut short at either end. */
  private static long firstGapMillis(Recorded incident, WorkHistory slot) {
    long stopped =
        incident.stoppedMillis() == 0 ? incident.detectedMillis() : incident.stoppedMillis();
    long beganBy = Math.min(stopped, incident.resumedMillis() - TOLERANCE_MILLIS);
    return slot.gaps().reversed().stream()
        .filter(gap -> gap.fromMillis() <= beganBy)
        .findFirst()
        .filter(gap -> gap.untilMillis() > Math.min(stopped, incident.resumedMillis()) - 1)
        .map(Gap::millis)
        .orElse(0L);
  }

  /** Checks that a gap on which Baton has acted belongs to one of the slot's incidents. */
  public static Optional<String> checkRecorded(
      Object slot, Gap gap, Collection<Recorded> incidents, long toleranceMillis) {
    boolean recorded =
        incidents.stream()
            .anyMatch(each ->
                each.fromMillis() <= gap.untilMillis() + toleranceMillis
                    && each.resumedMillis() >= gap.fromMillis() - toleranceMillis);
    return recorded ? Optional.empty() : Optional.of(slot + " has no incident for " + gap);
  }
}
