package io.baton.spring;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.job.JobRun;
import io.baton.testkit.FakeAgent;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** {@code @RunOnce} works with the schedules and the beans that plain Spring accepts. */
final class RunOnceSchedulesTest {
  private final FakeAgent agent = new FakeAgent("reports", "a");

  private ConfigurableApplicationContext start(
      Consumer<GenericApplicationContext> job, String... properties) {
    return JobApplication.start(
        job.andThen(beans ->
            beans.registerBean(
                FakeAgent.class, () -> agent, bean -> bean.setDestroyMethodName(""))),
        properties);
  }

  private List<Instant> runsOf(String name) {
    assertThat(agent.jobs().attempts()).allMatch(each -> each.failure().isEmpty());
    return agent.jobs().attempts().stream()
        .filter(each -> each.run().name().endsWith("." + name))
        .map(each -> each.run().dueTime())
        .toList();
  }

  static class Daily {
    @Scheduled(cron = "${cron:0 0 6 * * *}")
    @RunOnce
    void daily() {}
  }

  private ConfigurableApplicationContext startInZone(String zone) {
    TimeZone original = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
    try {
      return start(beans -> beans.registerBean(Daily.class));
    } finally {
      TimeZone.setDefault(original);
    }
  }

  @Test
  void instancesInTwoTimeZonesRunADailyJobOnceADay() {
    var tokyo = startInZone("Asia/Tokyo");
    var newYork = startInZone("America/New_York");
    try (tokyo;
        newYork) {
      agent.jobs().advanceTime(ofDays(3));

      assertThat(runsOf("daily"))
          .hasSize(3)
          .allMatch(due -> due.atZone(ZoneOffset.UTC).getHour() == 21);
    }
  }

  static class Kinds {
    @Scheduled(cron = "@hourly")
    @RunOnce
    int withResult() {
      return 1;
    }

    @Scheduled(initialDelay = 1, timeUnit = TimeUnit.HOURS)
    @RunOnce
    void oneTime() {}

    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @RunOnce
    void neverAgain() {}

    @Scheduled(initialDelay = Long.MAX_VALUE, fixedDelay = Long.MAX_VALUE)
    @RunOnce
    void never() {}

    @Scheduled(cron = "@daily", zone = "UTC")
    @Scheduled(initialDelay = 0)
    @RunOnce
    void atStartAndDaily() {}

    @Scheduled(cron = "0 30 0 * * *", zone = "UTC")
    @Scheduled(fixedDelayString = "12h")
    @RunOnce
    void mixed() {}
  }

  @Test
  void unusualSchedulesRun() {
    var context = start(beans -> beans.registerBean(Kinds.class));
    try (context) {
      agent.jobs().advanceTime(ofDays(2));

      assertThat(runsOf("withResult")).hasSize(48);
      assertThat(runsOf("oneTime")).hasSize(1);
      assertThat(runsOf("neverAgain")).hasSize(1);
      assertThat(runsOf("never")).isEmpty();
      assertThat(runsOf("atStartAndDaily")).hasSize(3);
      assertThat(runsOf("mixed")).hasSizeBetween(6, 7);
    }
  }

  static class WithRun {
    static final Diary DIARY = new Diary();

    @Scheduled(fixedRateString = "1h")
    @RunOnce
    void hourly(JobRun run) {
      DIARY.add(run.dueTime() + " " + run.equals(CurrentGrant.run()));
    }
  }

  @Test
  void aMethodCanTakeItsRun() {
    var context = start(beans -> beans.registerBean(WithRun.class));
    try (context) {
      agent.jobs().advanceTime(ofHours(1));

      assertThat(WithRun.DIARY.lines())
          .hasSize(2)
          .isEqualTo(runsOf("hourly").stream().map(due -> due + " true").toList());
    }
  }

  @Test
  void aMethodThatTakesItsRunNamesTheRemedyIfBatonIsDisabled() {
    assertThatThrownBy(
            () -> start(beans -> beans.registerBean(WithRun.class), "baton.enabled=false").close())
        .hasStackTraceContaining("baton.local=true");
  }

  @Test
  void aLazyBeansJobRuns() {
    var context = start(beans -> beans.registerBean(Daily.class, bean -> bean.setLazyInit(true)));
    try (context) {
      agent.jobs().advanceTime(ofDays(1));

      assertThat(runsOf("daily")).hasSize(1);
    }
  }

  static class Refreshed {
    @Bean
    @org.springframework.cloud.context.config.annotation.RefreshScope
    Daily daily() {
      return new Daily();
    }
  }

  @Test
  void aRefreshedBeansJobGoesOn() {
    try (var context =
        start(beans -> {
          beans.registerBean(RefreshScope.class);
          beans.registerBean(Refreshed.class);
        })) {
      agent.jobs().advanceTime(ofDays(1));
      assertThat(runsOf("daily")).hasSize(1);

      context.getBean(RefreshScope.class).refreshAll();
      await()
          .atMost(Diary.TIMEOUT)
          .until(() -> {
            agent.jobs().advanceTime(ofDays(1));
            return runsOf("daily").size() > 1;
          });

      context.getBean(RefreshScope.class).refreshAll();
      context.getBean(Daily.class).daily();
      int before = runsOf("daily").size();
      agent.jobs().advanceTime(ofDays(2));
      assertThat(runsOf("daily")).as("after a use of the new bean").hasSize(before + 2);
    }
  }

  @Test
  void aBeanWhoseScopeIsNotActiveFailsStartup() {
    assertThatThrownBy(() -> start(beans -> beans.registerBean(Refreshed.class)).close())
        .hasStackTraceContaining("Move the method to a singleton");
  }

  private void startWithoutScheduling(String cron) {
    ApplicationContextInitializer<GenericApplicationContext> beans =
        context -> context.registerBean(Daily.class);
    new SpringApplicationBuilder(JobApplication.class)
        .web(WebApplicationType.NONE)
        .initializers(beans)
        .properties("baton.group=reports", "baton.local=true", "cron=" + cron)
        .run()
        .close();
  }

  @Test
  void aJobWithoutEnableSchedulingFailsStartupUnlessItIsDisabled() {
    assertThatThrownBy(() -> startWithoutScheduling("@daily"))
        .hasStackTraceContaining("Add @EnableScheduling");
    startWithoutScheduling("-");
  }
}
