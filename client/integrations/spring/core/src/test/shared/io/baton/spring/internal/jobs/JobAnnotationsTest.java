package io.baton.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.spring.RunOnce;
import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** The translation of annotations to jobs and schedules. */
final class JobAnnotationsTest {
  interface Methods {
    @Scheduled(cron = "${cron:0 30  2 * * *}", zone = "${zone:Europe/Berlin}")
    @RunOnce(
        name = "${name:invoices}",
        maxLateness = "${late:PT6H}",
        maxRunTime = "${limit:5m}",
        haltWhenStuck = true)
    void nightly();

    @Scheduled(cron = "0 0 18 * * *", zone = "UTC")
    @Scheduled(cron = "-")
    @Scheduled(cron = "0 30 6 * * *", zone = "UTC")
    @RunOnce
    void twice();

    @Scheduled(fixedRate = 2, timeUnit = TimeUnit.HOURS)
    @RunOnce
    void rate();

    @Scheduled(fixedDelayString = "5", timeUnit = TimeUnit.MINUTES)
    @RunOnce
    void delay();

    @Scheduled(cron = "${cron:-}")
    @RunOnce
    void disabled();

    @Scheduled
    @RunOnce
    void noKind();

    @Scheduled(cron = "0 0 0 LW * *", zone = "UTC")
    @RunOnce
    void lastWeekday();

    @Scheduled(cron = "0 0 0 ? * FRI#2", zone = "UTC")
    @RunOnce
    void secondFriday();

    @Scheduled(cron = "@monthly", zone = "GMT+2")
    @RunOnce
    void macro();

    @Scheduled(fixedRate = 500, timeUnit = TimeUnit.MICROSECONDS)
    @RunOnce
    void tiny();

    @Scheduled(cron = "@daily", fixedRate = 1)
    @RunOnce
    void twoKinds();

    @Scheduled(cron = "@daily", initialDelay = 1)
    @RunOnce
    void delayedCron();

    @Scheduled(cron = "@daily")
    @Scheduled(fixedDelayString = "PT1M")
    @RunOnce
    void mixed();

    @Scheduled(cron = "0 6 * * *")
    @RunOnce
    void fiveFields();

    @Scheduled(cron = "@daily", zone = "Mars")
    @RunOnce
    void badZone();

    @Scheduled(cron = "@daily")
    @RunOnce(maxLateness = "soon")
    void badDuration();

    @Scheduled(cron = "@daily")
    @RunOnce(maxAttempts = 0)
    void noAttempts();
  }

  private static Optional<JobDefinition> read(String name) {
    Method method = ClassUtils.getMethod(Methods.class, name);
    return new JobAnnotations(method, new MockEnvironment()::resolveRequiredPlaceholders)
        .read(method.getAnnotation(RunOnce.class), Methods.class);
  }

  @ParameterizedTest
  @CsvSource({
    "nightly, 2030-01-01T00:00:00Z, 2030-01-01T01:30:00Z",
    "nightly, 2030-03-31T00:00:00Z, 2030-03-31T01:00:00Z", // 02:30 does not exist
    "nightly, 2030-10-27T00:30:00Z, 2030-10-28T01:30:00Z", // 02:30 occurs twice
    "twice,   2030-01-01T00:00:00Z, 2030-01-01T06:30:00Z",
    "twice,   2030-01-01T06:30:00Z, 2030-01-01T18:00:00Z",
    "lastWeekday, 2030-03-01T00:00:00Z, 2030-03-29T00:00:00Z",
    "secondFriday, 2030-01-01T00:00:00Z, 2030-01-11T00:00:00Z",
    "macro,   2030-01-01T00:00:00Z, 2030-01-31T22:00:00Z",
    "tiny,    2030-01-01T00:00:00Z, 2030-01-01T00:00:00.001Z",
    "mixed,   2030-01-01T00:17:00Z, 2030-01-01T00:18:00Z",
    "rate,    2030-01-01T00:17:00Z, 2030-01-01T02:00:00Z"
  })
  void computesTheNextDueTime(String method, Instant after, Instant next) {
    assertThat(read(method).orElseThrow().schedule().next(after)).contains(next);
  }

  @Test
  void resolvesPlaceholdersAndUnits() {
    JobDefinition nightly = read("nightly").orElseThrow();

    assertThat(nightly.job().name()).isEqualTo("invoices");
    assertThat(nightly.job().maxLateness()).hasHours(6);
    assertThat(nightly.schedule().description()).isEqualTo("0 30 2 * * * (Europe/Berlin)");
    assertThat(read("delay").orElseThrow().schedule().delay()).hasMinutes(5);
    assertThat(read("disabled")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "noKind, exactly one of",
    "twoKinds, exactly one of",
    "delayedCron, initialDelay",
    "fiveFields, 6 fields",
    "badZone, Mars",
    "badDuration, maxLateness",
    "noAttempts, maxAttempts"
  })
  void anInvalidAttributeIsReportedWithItsMethod(String method, String message) {
    assertThatThrownBy(() -> read(method))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(method, message);
  }

  @Test
  void aJobCanLimitItsRunsAndHaltIfOneIsStuck() {
    assertThat(read("nightly").orElseThrow().job().maxRunTime()).contains(Duration.ofMinutes(5));
    assertThat(read("nightly").orElseThrow().job().haltWhenStuck()).isTrue();
    assertThat(read("rate").orElseThrow().job().maxRunTime()).isEmpty();
    assertThat(read("rate").orElseThrow().job().haltWhenStuck()).isFalse();
  }
}
