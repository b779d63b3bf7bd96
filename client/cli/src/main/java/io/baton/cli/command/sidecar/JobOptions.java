package io.baton.cli.command.sidecar;

import static io.baton.cli.command.sidecar.LockingSubcommand.valid;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.cli.command.LongDurationConverter;
import io.baton.files.Quantities;
import io.baton.files.Spelling;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.job.CronExpression;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code baton once} that describe the job and its schedule. */
final class JobOptions {
  @Option(
      names = "--every",
      converter = LongDurationConverter.class,
      paramLabel = "DURATION",
      description =
          "Run the command for the current period unless another machine does, and exit. Periods"
              + " are counted from the Unix epoch, in UTC. Use this in a crontab.")
  @Nullable Duration every;

  @Option(
      names = "--cron",
      paramLabel = "EXPRESSION",
      description =
          "Keep running, and run the command at the times of a crontab expression with 5 fields, or"
              + " 6 with seconds. SIGTERM waits for a running command.")
  @Nullable String cron;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "The time zone of --cron, such as Europe/Berlin. Default: UTC.")
  @Nullable String timeZone;

  @Option(
      names = "--max-lateness",
      paramLabel = "DURATION",
      description =
          "How long after its due time a run may start before it is reported as missed. Default: the"
              + " period of --every, or 1h with --cron.")
  @Nullable Duration maxLateness;

  @Option(
      names = "--max-attempts",
      paramLabel = "N",
      description =
          "The number of attempts per due time. With more than 1, a failed or interrupted run is"
              + " retried on any machine. Default: 1.")
  int maxAttempts = 1;

  /** A string, because the CLI's converter for durations rejects zero. */
  @Option(
      names = "--retry-delay",
      paramLabel = "DURATION",
      description = "The delay between a failed attempt and its retry. Default: 10s.")
  String retryDelay = "10s";

  Schedule schedule() {
    String expression = cron;
    Duration period = every;
    if (expression != null && period == null) {
      return valid("--cron", () -> CronExpression.parse(expression).inZone(zone()));
    }
    if (expression != null || period == null) {
      throw new CommandFailure(ExitCode.USAGE, "specify either --every or --cron");
    }
    if (timeZone != null) {
      throw new CommandFailure(
          ExitCode.USAGE, "--time-zone needs --cron; the periods of --every are in UTC");
    }
    if (period.toSeconds() < 1) {
      throw new CommandFailure(ExitCode.USAGE, "--every: must be at least 1s");
    }
    return valid("--every", () -> Schedule.fixedRate(period));
  }

  private ZoneId zone() {
    try {
      return timeZone == null ? ZoneOffset.UTC : ZoneId.of(timeZone);
    } catch (DateTimeException e) {
      throw new CommandFailure(
          ExitCode.USAGE,
          "--time-zone: unknown time zone '"
              + timeZone
              + "'"
              + Spelling.suggestion(String.valueOf(timeZone), ZoneId.getAvailableZoneIds())
              + "; use an IANA name such as America/New_York, or an offset such as +02:00");
    }
  }

  Job job(String name) {
    Job named = valid("NAME", () -> Job.named(name));
    Job retried = valid("--max-attempts", () -> named.maxAttempts(maxAttempts));
    Job job = valid("--retry-delay", () -> retried.retryDelay(Quantities.duration(retryDelay)));
    // A crontab line may fire at any time within its period.
    Duration limit = maxLateness == null ? every : maxLateness;
    return limit == null ? job : valid("--max-lateness", () -> job.maxLateness(limit));
  }
}
