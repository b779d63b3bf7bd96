package io.baton.run.job;

import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;

/**
 * Predicts when Debian's cron and cronie start a line. Any other due time would be reported as
 * missed, so this follows their rules for daylight saving changes:
 *
 * <ul>
 *   <li>A line whose minute or hour begins with a star follows the clock. Skipped times are lost,
 *       and repeated times run twice.
 *   <li>Any other line runs at the change for a skipped time, and once for a repeated time.
 * </ul>
 */
final class CrontabTimes {
  private CrontabTimes() {}

  static Schedule of(CronExpression cron, ZoneId machineZone) {
    // Machines in different zones agree about such a line, so their schedules must look the same.
    ZoneId zone =
        cron.isHourly() && hasWholeHours(machineZone.getRules()) ? ZoneOffset.UTC : machineZone;
    Schedule zoned = cron.inZone(zone);
    return Schedule.of(
        "crontab" + zoned.description().substring("cron".length()),
        cron.isWildcard()
            ? after -> nextByClock(cron, zone.getRules(), after)
            : after -> nextFirstOccurrence(zoned, zone, after));
  }

  private static boolean hasWholeHours(ZoneRules rules) {
    return rules.getOffset(Instant.parse("2100-01-01T00:00:00Z")).getTotalSeconds() % 3_600 == 0
        && rules.getOffset(Instant.parse("2100-07-01T00:00:00Z")).getTotalSeconds() % 3_600 == 0;
  }

  private static Optional<Instant> nextByClock(
      CronExpression cron, ZoneRules rules, Instant after) {
    Optional<Instant> next = cron.inZone(rules.getOffset(after)).next(after);
    ZoneOffsetTransition change = rules.nextTransition(after);
    while (change != null && next.isPresent() && !next.get().isBefore(change.getInstant())) {
      next = cron.inZone(change.getOffsetAfter()).next(change.getInstant().minusMillis(1));
      change = rules.nextTransition(change.getInstant());
    }
    return next;
  }

  private static Optional<Instant> nextFirstOccurrence(Schedule zoned, ZoneId zone, Instant after) {
    Optional<Instant> next = zoned.next(after);
    while (next.isPresent() && isRepeated(next.get().atZone(zone))) {
      next = zoned.next(next.get());
    }
    return next;
  }

  private static boolean isRepeated(ZonedDateTime time) {
    return !time.equals(time.withEarlierOffsetAtOverlap());
  }
}
