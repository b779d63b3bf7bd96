package io.baton.agent.job;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts a schedule of local times to instants, by the rules of {@link Schedule#inZone}. Cron
 * libraries differ in this: some skip a daily job in spring, and some run it twice in autumn.
 */
final class ZonedDueTimes {
  private final ZoneRules rules;
  private final Function<LocalDateTime, Optional<LocalDateTime>> nextLocal;

  ZonedDueTimes(ZoneRules rules, Function<LocalDateTime, Optional<LocalDateTime>> nextLocal) {
    this.rules = rules;
    this.nextLocal = nextLocal;
  }

  /** Searches one period of constant UTC offset after the other. */
  Optional<Instant> next(Instant after) {
    ZoneOffset offset = rules.getOffset(after);
    ZoneOffsetTransition change = rules.nextTransition(after);
    LocalDateTime from = LocalDateTime.ofInstant(after, offset);
    while (true) {
      LocalDateTime time = nextLocal.apply(from).orElse(null);
      if (time == null) {
        return Optional.empty();
      }
      if (!time.isAfter(from)) {
        throw new IllegalStateException(
            "the schedule returned " + time + " as the time after " + from);
      }
      if (change == null || time.isBefore(change.getDateTimeBefore())) {
        if (!isSecondOccurrence(time, offset) || isHourly(time)) {
          return Optional.of(time.toInstant(offset));
        }
        from = time;
      } else if (time.isBefore(change.getDateTimeAfter())) {
        return Optional.of(change.getInstant());
      } else {
        offset = change.getOffsetAfter();
        from = justBefore(change.getDateTimeAfter());
        change = rules.nextTransition(change.getInstant());
      }
    }
  }

  private boolean isSecondOccurrence(LocalDateTime time, ZoneOffset offset) {
    ZoneOffsetTransition change = rules.getTransition(time);
    return change != null && change.isOverlap() && change.getOffsetAfter().equals(offset);
  }

  private boolean isHourly(LocalDateTime time) {
    return isDue(time.minusHours(1)) && isDue(time.plusHours(1));
  }

  private boolean isDue(LocalDateTime time) {
    return nextLocal.apply(justBefore(time)).equals(Optional.of(time));
  }

  private static LocalDateTime justBefore(LocalDateTime time) {
    return time.minusNanos(1_000_000);
  }
}
