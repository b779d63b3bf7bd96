package io.baton.spring.internal.jobs;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** Translates one method's {@link RunOnce} and {@link Scheduled} annotations to a job. */
record JobAnnotations(Method method, StringValueResolver placeholders) {
  /** Longer times, such as {@code Long.MAX_VALUE}, are how applications say "never". */
  private static final Duration LONGEST = Duration.ofDays(366);

  private record Part(Schedule schedule, Duration initialDelay, String scheduler) {}

  static List<Scheduled> schedulesOf(Method method) {
    return List.copyOf(
        AnnotatedElementUtils.getMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class));
  }

  /** Returns the job, or empty if its schedule is disabled. */
  Optional<JobDefinition> read(RunOnce runOnce, Class<?> beanClass) {
    try {
      Job job = job(runOnce, beanClass);
      List<Part> parts = schedulesOf(method).stream().flatMap(each -> part(each).stream()).toList();
      if (parts.isEmpty()) {
        return Optional.empty();
      }
      Duration initialDelay =
          parts.stream().map(Part::initialDelay).min(Duration::compareTo).orElseThrow();
      return Optional.of(
          new JobDefinition(method, job, combine(parts), initialDelay, parts.get(0).scheduler()));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw invalid(e);
    }
  }

  /** Returns the job's name and options. */
  Job job(RunOnce runOnce, Class<?> beanClass) {
    try {
      return options(runOnce, beanClass);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw invalid(e);
    }
  }

  private ConfigurationException invalid(RuntimeException e) {
    return new ConfigurationException(
        method.toString(),
        String.valueOf(e.getMessage()),
        "Correct its @Scheduled or @RunOnce annotation.",
        e);
  }

  private Job options(RunOnce runOnce, Class<?> beanClass) {
    String name =
        runOnce.name().isEmpty()
            ? ClassUtils.getUserClass(beanClass).getSimpleName() + "." + method.getName()
            : resolve(runOnce.name());
    Job job =
        Job.named(name)
            .haltWhenStuck(runOnce.haltWhenStuck())
            .maxLateness(
                parse("maxLateness", resolve(runOnce.maxLateness()), TimeUnit.MILLISECONDS))
            .maxAttempts(runOnce.maxAttempts())
            .retryDelay(parse("retryDelay", resolve(runOnce.retryDelay()), TimeUnit.MILLISECONDS));
    String limit = resolve(runOnce.maxRunTime());
    return limit.isEmpty()
        ? job
        : job.maxRunTime(parse("maxRunTime", limit, TimeUnit.MILLISECONDS));
  }

  /** Returns what one annotation adds to the job, or empty if it is disabled. */
  private Optional<Part> part(Scheduled scheduled) {
    String cron = resolve(scheduled.cron());
    String scheduler = resolve(scheduled.scheduler());
    TimeUnit unit = scheduled.timeUnit();
    Optional<Duration> rate =
        duration("fixedRate", scheduled.fixedRate(), scheduled.fixedRateString(), unit);
    Optional<Duration> delay =
        duration("fixedDelay", scheduled.fixedDelay(), scheduled.fixedDelayString(), unit);
    Optional<Duration> initial = initialDelay(scheduled);
    long kinds =
        Stream.of(!cron.isEmpty(), rate.isPresent(), delay.isPresent()).filter(set -> set).count();
    Assert.isTrue(
        kinds == 1 || (kinds == 0 && initial.isPresent()),
        "@Scheduled needs exactly one of cron, fixedRate and fixedDelay, or else an initialDelay");
    if (!cron.isEmpty()) {
      Assert.isTrue(initial.isEmpty(), "initialDelay cannot be combined with cron");
      return cron.equals(Scheduled.CRON_DISABLED)
          ? Optional.empty()
          : Optional.of(new Part(cron(cron, resolve(scheduled.zone())), Duration.ZERO, scheduler));
    }
    Duration wait = initial.orElse(Duration.ZERO);
    if (wait.compareTo(LONGEST) > 0) {
      return Optional.empty();
    }
    Optional<Duration> interval = rate.or(() -> delay).filter(each -> each.compareTo(LONGEST) <= 0);
    if (interval.isEmpty()) {
      return Optional.of(new Part(Schedule.afterStart(inMillis(wait)), Duration.ZERO, scheduler));
    }
    Duration length = inMillis(interval.get());
    Schedule schedule = rate.isPresent() ? Schedule.fixedRate(length) : Schedule.fixedDelay(length);
    return Optional.of(new Part(schedule, wait, scheduler));
  }

  /** Rounds a positive duration up to the precision of due times. */
  private static Duration inMillis(Duration duration) {
    return duration.isNegative() || duration.isZero()
        ? duration
        : Duration.ofMillis(Math.max(1, duration.toMillis()));
  }

  private static Schedule cron(String text, String zone) {
    CronExpression expression = CronExpression.parse(text);
    String description = text.replaceAll("\\s+", " ");
    Function<LocalDateTime, Optional<LocalDateTime>> next =
        after -> Optional.ofNullable(expression.next(after));
    return zone.isEmpty()
        ? Schedule.inJobZone(description, next)
        : Schedule.inZone(description, StringUtils.parseTimeZoneString(zone).toZoneId(), next);
  }

  /** A record has either due times or a delay, so a fixed delay among several becomes a rate. */
  private static Schedule combine(List<Part> parts) {
    return Schedule.anyOf(
        parts.stream()
            .map(Part::schedule)
            .map(each ->
                parts.size() == 1 || each.delay().isZero()
                    ? each
                    : Schedule.fixedRate(each.delay()))
            .toList());
  }

  private Optional<Duration> initialDelay(Scheduled scheduled) {
    return duration(
            "initialDelay",
            scheduled.initialDelay(),
            scheduled.initialDelayString(),
            scheduled.timeUnit())
        .filter(delay -> !delay.isNegative());
  }

  /** Reads an attribute of {@code @Scheduled} that has a numeric form and a string form. */
  private Optional<Duration> duration(String attribute, long number, String text, TimeUnit unit) {
    String resolved = resolve(text);
    if (resolved.isEmpty()) {
      return number < 0 ? Optional.empty() : Optional.of(Duration.of(number, unit.toChronoUnit()));
    }
    Assert.isTrue(number < 0, "both " + attribute + " and " + attribute + "String are set");
    return Optional.of(parse(attribute + "String", resolved, unit));
  }

  private static Duration parse(String attribute, String text, TimeUnit unit) {
    try {
      return DurationFormatterUtils.detectAndParse(
          text, DurationFormat.Unit.fromChronoUnit(unit.toChronoUnit()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          attribute + ": \"" + text + "\" is not a duration such as 90s or PT6H", e);
    }
  }

  private String resolve(String text) {
    String resolved = Objects.requireNonNullElse(placeholders.resolveStringValue(text), "");
    return resolved.strip();
  }
}
