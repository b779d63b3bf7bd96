package io.baton.agent.internal.job;

import io.baton.agent.job.Schedule;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one member's schedule in the time zone of the job's record, if the schedule {@linkplain
 * Schedule#followsJobZone follows that zone}. The member stays in the zone if the record is lost.
 * Not thread-safe.
 *
 * <p>The coordinators do not interpret a schedule, and store whichever was sent last. So {@link
 * ZoneCheck} reads the record before it sends a schedule, and gives a record its first zone only
 * while it holds the job's lock.
 */
public final class JobZone {
  private final boolean outlastsChanges;
  private Schedule schedule;
  private @Nullable ZoneId adopted;

  private JobZone(Schedule schedule, boolean outlastsChanges) {
    this.schedule = schedule;
    this.outlastsChanges = outlastsChanges;
  }

  /** For a member that computes the due times. The zone outlasts a change of the local times. */
  static JobZone ofScheduledJob(Schedule schedule) {
    return new JobZone(schedule, true);
  }

  /**
   * For a caller whose scheduler computes the due times, and cannot move to another zone. Changed
   * local times fix the zone anew, because the old ones may have been the same in all zones.
   */
  static JobZone ofSingleRun(Schedule schedule) {
    return new JobZone(schedule, false);
  }

  /** Returns the schedule in the zone that is known so far. */
  Schedule schedule() {
    return schedule;
  }

  /** Returns the zone that was last read from the record. */
  Optional<ZoneId> adopted() {
    return Optional.ofNullable(adopted);
  }

  /** Moves the schedule to the zone of a record's description. Returns false if there is none. */
  boolean adopt(String recorded) {
    List<ZoneId> zones = ScheduleDescriptions.zonesIn(recorded);
    Optional<ZoneId> zone =
        zones.stream()
            .filter(each -> schedule.withJobZone(each).description().equals(recorded))
            .findFirst()
            .or(() -> outlastsChanges ? afterChange(zones) : Optional.empty());
    if (zone.isPresent()) {
      adopted = zone.get();
      schedule = schedule.withJobZone(zone.get());
    }
    return zone.isPresent();
  }

  /** Prefers a zone other than those that parts of the schedule name for themselves. */
  private Optional<ZoneId> afterChange(List<ZoneId> zones) {
    ZoneId unused = ZoneId.of("+00:00:01");
    List<ZoneId> named = ScheduleDescriptions.zonesIn(schedule.withJobZone(unused).description());
    return zones.stream()
        .filter(zone -> !named.contains(zone))
        .findFirst()
        .or(() -> zones.stream().findFirst());
  }
}
