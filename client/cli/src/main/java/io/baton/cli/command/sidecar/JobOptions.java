package io.baton.cli.command.sidecar;

import static io.baton.cli.command.sidecar.MemberSubcommand.valid;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.cli.command.LongDurationConverter;
import io.baton.files.Quantities;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.DelegatedWork;
import io.baton.run.job.CronExpression;
import io.baton.run.job.LockedCommand;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code baton once} that describe the job and its schedule. */
final class JobOptions {
  private static final Duration DEFAULT_LATENESS = Duration.ofHours(1);
  private static final Duration LONGEST = Duration.ofDays(366);

  @Option(
      names = "--schedule",
      paramLabel = "EXPRESSION",
      description =
          "The five time fields of the crontab line that starts this command. Run the command for"
              + " the line's current due time unless another machine does, and exit.")
  @Nullable String crontab;

  @Option(
      names = "--every",
      converter = LongDurationConverter.class,
      paramLabel = "DURATION",
      description =
          "Run the command for the current period unless another machine does, and exit. Periods"
              + " are counted from the Unix epoch, in UTC.")
  @Nullable Duration every;

  @Option(
      names = "--cron",
      paramLabel = "EXPRESSION",
      description =
          "Keep running, and run the command at the times of a crontab expression with 5 fields, or"
              + " 6 with seconds. SIGTERM waits for a running command. Not for use in a crontab.")
  @Nullable String cron;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description =
          "The time zone of the expression, such as Europe/Berlin. Default: the zone of the job's record. A new job gets the machine's with --schedule, and UTC with --cron.")
  @Nullable String timeZone;

  @Option(
      names = "--max-lateness",
      paramLabel = "DURATION",
      description =
          "How long after its due time a run may start before it is reported as missed. Default: the"
              + " period of --every, or else 1h. Without this option, --schedule makes up a missed run.")
  @Nullable Duration maxLateness;

  @Option(
      names = "--max-run-time",
      paramLabel = "DURATION",
      description =
          "Stop the command after this time, with SIGTERM and 10s later with SIGKILL. The run then"
              + " counts as failed. Default: no limit.")
  @Nullable Duration maxRunTime;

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

  Schedule schedule(Map<String, String> environment) {
    String line = crontab;
    String expression = cron;
    Duration period = every;
    if (Stream.of(line, expression, period).filter(Objects::nonNull).count() != 1) {
      throw CommandFailure.usage("specify --schedule, or else either --every or --cron");
    }
    if (line != null) {
      return valid("--schedule", () -> startedByCron(CronExpression.parse(line), environment));
    }
    if (expression != null) {
      return valid("--cron", () -> ownTimer(CronExpression.parse(expression)));
    }
    return fixedRate(Objects.requireNonNull(period));
  }

  /** Returns the warnings about the expression of {@code --cron}. */
  List<String> timerWarnings() {
    return cron == null ? List.of() : CronExpression.parse(cron).warnings();
  }

  private Schedule ownTimer(CronExpression times) {
    return timeZone == null ? Schedule.inJobZone(zone(), times::inZone) : times.inZone(zone());
  }

  private Schedule startedByCron(CronExpression line, Map<String, String> environment) {
    return timeZone == null ? CronZone.schedule(line, environment) : line.asStartedByCron(zone());
  }

  private Schedule fixedRate(Duration period) {
    if (timeZone != null) {
      throw CommandFailure.usage(
          "--time-zone needs --cron or --schedule; the periods of --every are in UTC");
    }
    if (period.toSeconds() < 1) {
      throw CommandFailure.usage("--every: must be at least 1s");
    }
    return valid("--every", () -> Schedule.fixedRate(period));
  }

  private ZoneId zone() {
    return timeZone == null ? ZoneOffset.UTC : CronZone.parse(timeZone);
  }

  Optional<Duration> maxRunTime() {
    return Optional.ofNullable(maxRunTime);
  }

  Job job(String name) {
    Job plain = valid("NAME", () -> Job.named(name));
    Job named =
        maxRunTime()
            .map(limit -> valid("--max-run-time", () -> limited(plain, limit)))
            .orElse(plain);
    Job retried = valid("--max-attempts", () -> named.maxAttempts(maxAttempts));
    Job job = valid("--retry-delay", () -> retried.retryDelay(Quantities.duration(retryDelay)));
    // A crontab line may fire at any time within its period.
    Duration limit = maxLateness == null ? every : maxLateness;
    return limit == null ? job : valid("--max-lateness", () -> job.maxLateness(limit));
  }

  /**
   * A client such as {@code ssh} can fail while its work goes on, and a retry would run beside
   * that. A single attempt is safe, because it begins the work once per due time.
   */
  void refuseRetriesOfDelegatedWork(List<String> command) {
    Optional<DelegatedWork> work = maxAttempts > 1 ? DelegatedWork.find(command) : Optional.empty();
    if (work.isPresent()) {
      throw CommandFailure.usage(
          "--max-attempts: "
              + work.get().describe()
              + ", where a failed attempt may still be running at the retry; remove the option, or"
              + " move the command into a script if attempts may overlap");
    }
  }

  /**
   * The guard stops the command while the run still has its lock. The job's own limit comes later,
   * and frees the lock if even SIGKILL does not end the command.
   */
  private static Job limited(Job job, Duration limit) {
    Duration withStop = limit.plus(LockedCommand.KILL_DELAY.multipliedBy(2));
    return job.maxRunTime(limit).maxRunTime(withStop.compareTo(LONGEST) < 0 ? withStop : LONGEST);
  }

  /**
   * Returns the job for a start of {@code --schedule} that may be late, such as one by hand. Unless
   * {@code --max-lateness} forbids it, such a start has at least half an hour to make up the run.
   */
  Job allowing(Job job, Duration lateness) {
    Duration limit = DEFAULT_LATENESS.plusHours(lateness.plusMinutes(30).toHours());
    return maxLateness != null
        ? job
        : job.maxLateness(limit.compareTo(LONGEST) < 0 ? limit : LONGEST);
  }
}
