package io.baton.cli.command.sidecar;

import io.baton.agent.job.Schedule;
import io.baton.files.Spelling;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.job.CronExpression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the time zone in which cron reads a line, which is normally the machine's. Some daemons
 * obey {@code CRON_TZ} or {@code TZ}, and others only pass them on to the command, so the user has
 * to decide if those make a difference.
 */
final class CronZone {
  private static final Path LOCAL_TIME = Path.of("/etc/localtime");

  private CronZone() {}

  /** Returns the times at which this machine's cron starts a line, unless the job has a zone. */
  static Schedule schedule(CronExpression cron, Map<String, String> environment) {
    return schedule(cron, environment, ofMachine());
  }

  static Schedule schedule(CronExpression cron, Map<String, String> environment, ZoneId machine) {
    Schedule schedule = Schedule.inJobZone(machine, cron::asStartedByCron);
    for (String variable : List.of("CRON_TZ", "TZ")) {
      String value = environment.getOrDefault(variable, "").replaceFirst("^:", "");
      if (!value.isEmpty()
          && !value.equals(LOCAL_TIME.toString())
          && named(value)
              .filter(
                  zone -> cron.asStartedByCron(zone).description().equals(schedule.description()))
              .isEmpty()) {
        throw new IllegalArgumentException(
            "%s is %s, but the machine's time zone is %s; add --time-zone with the zone in which cron reads the line"
                .formatted(variable, value, machine));
      }
    }
    return schedule;
  }

  /** Parses the value of {@code --time-zone}. */
  static ZoneId parse(String option) {
    try {
      return ZoneId.of(option);
    } catch (DateTimeException e) {
      throw CommandFailure.usage(
          "--time-zone: unknown time zone '"
              + option
              + "'"
              + Spelling.suggestion(option, ZoneId.getAvailableZoneIds())
              + "; use an IANA name such as America/New_York, or an offset such as +02:00");
    }
  }

  /** The JVM's default zone is the last resort, because it follows {@code TZ}. */
  private static ZoneId ofMachine() {
    if (!Files.exists(LOCAL_TIME)) {
      return ZoneOffset.UTC;
    }
    try {
      return named(Files.readSymbolicLink(LOCAL_TIME).toString()).orElseGet(ZoneId::systemDefault);
    } catch (IOException notALink) {
      return ZoneId.systemDefault();
    }
  }

  /** Parses the name or the file of a zone. Java would invert the sign of a POSIX offset. */
  private static Optional<ZoneId> named(String text) {
    return Optional.of(text.replaceFirst(".*zoneinfo/(posix/)?", ""))
        .filter(ZoneId.getAvailableZoneIds()::contains)
        .map(ZoneId::of);
  }
}
