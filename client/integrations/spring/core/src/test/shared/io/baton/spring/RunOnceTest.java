package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.spring.internal.ConfigurationException;
import io.baton.testkit.FakeAgent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.AopTestUtils;

/** How one application schedules, calls and stops its {@code @RunOnce} methods. */
final class RunOnceTest {
  private final FakeAgent agent = new FakeAgent("reports", "a");
  private final Diary diary = new Diary();

  private ConfigurableApplicationContext startWithFake(Class<?> bean, String... properties) {
    return JobApplication.start(
        beans -> {
          beans.registerBean(FakeAgent.class, () -> agent);
          beans.registerBean(Diary.class, () -> diary);
          beans.registerBean("job", bean);
        },
        properties);
  }

  private ConfigurableApplicationContext start(Class<?> bean, String... properties) {
    return JobApplication.start(
        beans -> {
          beans.registerBean(Diary.class, () -> diary);
          beans.registerBean("job", bean);
        },
        properties);
  }

  static class Hourly {
    @Autowired Diary diary;

    @Scheduled(fixedRateString = "${period:1h}", initialDelayString = "${delay:0}")
    @RunOnce
    void run() {
      diary.add(CurrentGrant.run().name());
    }

    /** Makes the bean a proxy. */
    @OnlyWhileActive
    void guarded() {}
  }

  @Test
  void aPassiveInstanceRunsTheJobWhileItsContextAndBeanAreAlive() {
    try (var context =
        startWithFake(
            Hourly.class,
            "baton.while-active.scheduled=true",
            "spring.main.lazy-initialization=true")) {
      agent.jobs().advanceTime(Duration.ofHours(2));
      assertThat(diary.lines()).hasSize(3).containsOnly("Hourly.run");

      context.stop();
      agent.jobs().advanceTime(Duration.ofHours(5));
      assertThat(diary.lines()).hasSize(3);

      context.start();
      agent.jobs().advanceTime(Duration.ZERO);
      assertThat(diary.lines()).as("one run is made up").hasSize(4);

      ((GenericApplicationContext) context).removeBeanDefinition("job");
      agent.jobs().advanceTime(Duration.ofHours(2));
      assertThat(diary.lines()).hasSize(4);
      assertThatThrownBy(CurrentGrant::run)
          .hasMessageContaining("JobRun parameter")
          .hasMessageNotContaining("baton.enabled");
    }
  }

  @Test
  void nothingIsClaimedDuringTheInitialDelay() {
    var context = startWithFake(Hourly.class, "delay=1h");
    try (context) {
      agent.jobs().advanceTime(Duration.ZERO);
      assertThat(diary.lines()).isEmpty();
    }
  }

  static class Failing {
    @Scheduled(fixedDelayString = "1d")
    @RunOnce(maxAttempts = 3, retryDelay = "1m")
    void run() throws IOException {
      throw new IOException("disk full");
    }
  }

  @Test
  void aFailedRunKeepsItsExceptionAndIsRetried() {
    var context = startWithFake(Failing.class);
    try (context) {
      agent.jobs().advanceTime(Duration.ofSeconds(90));
      assertThat(agent.jobs().attempts())
          .hasSize(2)
          .allSatisfy(each -> assertThat(each.failure()).containsInstanceOf(IOException.class));
    }
  }

  static class Mixed {
    @Autowired Diary diary;

    @Bean
    static ThreadPoolTaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    static ThreadPoolTaskScheduler batch() {
      return new ThreadPoolTaskScheduler();
    }

    @Scheduled(fixedDelayString = "1d", initialDelay = 1, scheduler = "batch")
    @RunOnce
    void once() {
      diary.add("once on " + Thread.currentThread().getName());
    }

    @Scheduled(fixedDelayString = "1d")
    void plain() {
      diary.add("plain");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"baton.local=true", "baton.enabled=false"})
  void jobsRunOnTheirSchedulerWithoutCoordinators(String mode) {
    var context = start(Mixed.class, mode);
    try (context) {
      diary.awaitLine("once on batch-1");
      diary.awaitLine("plain");
    }
    assertThat(diary.lines()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void codeThatUsesSpringsSchedulingProcessorCanStillListAndCancelPlainTasks(boolean fromInside) {
    try (var context = start(Mixed.class, "baton.local=true")) {
      var processor = context.getBean(ScheduledAnnotationBeanPostProcessor.class);
      assertThat(processor.getScheduledTasks()).singleElement().asString().endsWith("plain");

      Mixed bean = context.getBean(Mixed.class);
      processor.postProcessBeforeDestruction(
          fromInside ? AopTestUtils.getTargetObject(bean) : bean, "mixed");

      assertThat(processor.getScheduledTasks()).isEmpty();
    }
  }

  static class Unscheduled {
    @RunOnce
    void run() {}
  }

  static class AlsoGuarded {
    @Scheduled(cron = "@daily")
    @RunOnce
    @OnlyWhileActive
    void run() {}
  }

  static class AlsoLocked {
    @Scheduled(cron = "@daily")
    @RunOnce
    @SchedulerLock(name = "x")
    void run() {}
  }

  static class Asynchronous {
    @Scheduled(cron = "@daily")
    @RunOnce
    @Async
    void run() {}
  }

  static class WithParameter {
    @Scheduled(cron = "@daily")
    @RunOnce
    void run(Instant unused) {}
  }

  static class FinalInProxy extends Hourly {
    @Scheduled(cron = "@daily")
    @RunOnce
    final void other() {}
  }

  static class SameName extends Hourly {
    @Scheduled(cron = "@daily")
    @RunOnce(name = "SameName.run")
    void other() {}
  }

  static class OwnProcessor extends Hourly {
    @Bean
    static ScheduledAnnotationBeanPostProcessor own() {
      return new ScheduledAnnotationBeanPostProcessor();
    }
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(Unscheduled.class, "no @Scheduled"),
        Arguments.of(AlsoGuarded.class, "both @RunOnce and @OnlyWhileActive"),
        Arguments.of(AlsoLocked.class, "both @RunOnce and @SchedulerLock"),
        Arguments.of(Asynchronous.class, "without @Async"),
        Arguments.of(WithParameter.class, "parameters other than its run"),
        Arguments.of(FinalInProxy.class, "private, final or static"),
        Arguments.of(SameName.class, "is already used by"),
        Arguments.of(OwnProcessor.class, "on every instance"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void misuseFailsStartup(Class<?> bean, String message) {
    assertThatThrownBy(() -> startWithFake(bean).close())
        .rootCause()
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(message);
  }
}
