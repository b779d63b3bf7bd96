package io.baton.spring.internal.jobs;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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
final class JobAnnotations {
  private final Method method;
  private final StringValueResolver placeholders;

  JobAnnotations(Method method, StringValueResolver placeholders) {
    this.method = method;
    this.placeholders = placeholders;
  }

  static List<Scheduled> schedulesOf(Method method) {
    return List.copyOf(
        AnnotatedElementUtils.getMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class));
  }

  /** Returns the job, or empty if its schedule is disabled. */
  Optional<JobDefinition> read(RunOnce runOnce, Class<?> beanClass) {
    try {
      Job job = job(runOnce, beanClass);
      List<Scheduled> enabled =
          schedulesOf(method).stream().filter(each -> schedule(each).isPresent()).toList();
      if (enabled.isEmpty()) {
        return Optional.empty();
      }
      Scheduled first = enabled.get(0);
      Schedule schedule = enabled.size() == 1 ? schedule(first).orElseThrow() : union(enabled);
      return Optional.of(
          new JobDefinition(
              method,
              job,
              schedule,
              initialDelay(first).orElse(Duration.ZERO),
              resolve(first.scheduler())));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new ConfigurationException(
          method.toString(),
          String.valueOf(e.getMessage()),
          "Correct its @Scheduled or @RunOnce annotation.",
          e);
    }
  }

  /**
   * Returns the job's name and options. Throws {@code IllegalArgumentException} if one is invalid.
   */
  Job job(RunOnce runOnce, Class<?> beanClass) {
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

  private Optional<Schedule> schedule(Scheduled scheduled) {
    String cron = resolve(scheduled.cron());
    TimeUnit unit = scheduled.timeUnit();
    Optional<Duration> rate =
        duration("fixedRate", scheduled.fixedRate(), scheduled.fixedRateString(), unit);
    Optional<Duration> delay =
        duration("fixedDelay", scheduled.fixedDelay(), scheduled.fixedDelayString(), unit);
    Assert.isTrue(
        Stream.of(!cron.isEmpty(), rate.isPresent(), delay.isPresent()).filter(set -> set).count()
            == 1,
        "@RunOnce needs exactly one of cron, fixedRate and fixedDelay");
    if (cron.isEmpty()) {
      return rate.map(Schedule::fixedRate).or(() -> delay.map(Schedule::fixedDelay));
    }
    Assert.isTrue(initialDelay(scheduled).isEmpty(), "initialDelay cannot be combined with cron");
    return cron.equals(Scheduled.CRON_DISABLED)
        ? Optional.empty()
        : Optional.of(cron(cron, resolve(scheduled.zone())));
  }

  private static Schedule cron(String text, String zone) {
    CronExpression expression = CronExpression.parse(text);
    return Schedule.inZone(
        text.replaceAll("\\s+", " "),
        zone.isEmpty() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(zone).toZoneId(),
        after -> Optional.ofNullable(expression.next(after)));
  }

  private Schedule union(List<Scheduled> annotations) {
    String scheduler = annotations.get(0).scheduler();
    Assert.isTrue(
        annotations.stream()
            .allMatch(
                each -> !resolve(each.cron()).isEmpty() && each.scheduler().equals(scheduler)),
        "several @Scheduled annotations must all use cron, and the same scheduler");
    List<Schedule> parts = annotations.stream().flatMap(each -> schedule(each).stream()).toList();
    return Schedule.of(
        parts.stream().map(Schedule::description).sorted().collect(Collectors.joining("; ")),
        after -> parts.stream().flatMap(each -> each.next(after).stream()).min(Instant::compareTo));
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
