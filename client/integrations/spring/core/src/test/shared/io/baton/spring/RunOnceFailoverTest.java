package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Failovers and handovers in which a job that follows the lease is skipped, repeated or lost. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
final class RunOnceFailoverTest {
  private final Instances instances = new Instances();
  private final Diary diary = new Diary();

  /** A time that the coordinator's clock has passed, so the instances' clocks decide. */
  private final Instant due = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(60);

  /** A clock that stands just before the due time, until the test lets it run. */
  private final class HeldClock implements InstantSource {
    private final Instant start = due.minusMillis(500);
    private Instant limit = start;
    private long startNanos = System.nanoTime();
    private volatile boolean readByJob;

    synchronized void runUntil(Instant time) {
      startNanos = System.nanoTime();
      limit = time;
    }

    @Override
    public synchronized Instant instant() {
      if (Thread.currentThread().getName().startsWith("taskScheduler")) {
        readByJob = true;
      }
      Instant now = start.plusNanos(System.nanoTime() - startNanos);
      return now.isBefore(limit) ? now : limit;
    }
  }

  static class Report {
    @Autowired Runnable body;

    @Scheduled(cron = "${cron:}", zone = "UTC", fixedRateString = "${rate:}")
    @RunOnce(maxAttempts = 2)
    void send() {
      body.run();
    }
  }

  @AfterEach
  void stop() {
    diary.add("end");
    instances.cluster.heal("a");
    instances.close();
  }

  private ConfigurableApplicationContext start(
      String member, InstantSource clock, String schedule, Runnable body) {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.setClock(clock.withZone(ZoneOffset.UTC));
    ConfigurableApplicationContext context =
        instances.start(
            member,
            beans -> {
              beans.registerBean("taskScheduler", ThreadPoolTaskScheduler.class, () -> scheduler);
              beans.registerBean("body", Runnable.class, () -> body);
              beans.registerBean(Report.class);
            },
            schedule);
    instances.cluster.awaitReady(Instances.GROUP, member);
    instances.cluster.awaitActive(Instances.GROUP, "a");
    return context;
  }

  /** Starts a job that is due daily, at the given seconds after {@link #due}. */
  private ConfigurableApplicationContext startCron(String member, HeldClock clock, String seconds) {
    Runnable body =
        () ->
            diary.add(
                member + " ran " + Duration.between(due, CurrentGrant.run().dueTime()).toSeconds());
    ConfigurableApplicationContext context = start(member, clock, dailyAt(seconds), body);
    await().atMost(Diary.TIMEOUT).until(() -> clock.readByJob);
    return context;
  }

  @Test
  void theStandbyRunsTheJobIfTheActiveDiesJustBeforeItIsDue() {
    HeldClock standbyClock = new HeldClock();
    startCron("a", new HeldClock(), "0");
    startCron("b", standbyClock, "0");

    instances.cluster.freeze("a");
    standbyClock.runUntil(Instant.MAX);

    diary.awaitLine("b ran 0");
    assertThat(diary.lines()).hasSize(1);
  }

  @Test
  void aSuccessorWhoseClockIsBehindDoesNotRepeatTheRun() {
    HeldClock ahead = new HeldClock();
    HeldClock behind = new HeldClock();
    ConfigurableApplicationContext a = startCron("a", ahead, "0,3");
    startCron("b", behind, "0,3");

    ahead.runUntil(due.plusMillis(2_999));
    diary.awaitLine("a ran 0");
    a.close();
    instances.cluster.awaitActive(Instances.GROUP, "b");
    behind.runUntil(Instant.MAX);

    diary.awaitLine("b ran 3");
    assertThat(diary.lines()).containsExactly("a ran 0", "b ran 3");
  }

  @Test
  void aDailyRateRunsOnceAcrossTwoStartsAndAHandover() {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    Runnable body = () -> runs.add(CurrentGrant.run().dueTime());
    ConfigurableApplicationContext a = start("a", Clock.systemUTC(), "rate=24h", body);
    ConfigurableApplicationContext b = start("b", Clock.systemUTC(), "rate=24h", body);

    a.close();
    instances.cluster.awaitActive(Instances.GROUP, "b");
    await().atMost(Diary.TIMEOUT).until(() -> !runs.isEmpty());
    b.close();

    // There are two due times if the test runs across midnight.
    assertThat(runs)
        .doesNotHaveDuplicates()
        .allMatch(time -> time.equals(time.truncatedTo(ChronoUnit.DAYS)));
  }

  @Test
  void aRunWhoseInstanceDiesIsFinishedByAnother() {
    HeldClock clock = new HeldClock();
    Runnable hang =
        () -> {
          diary.add("a began");
          await().atMost(Duration.ofMinutes(3)).until(() -> diary.lines().contains("end"));
        };
    start("a", clock, dailyAt("0"), hang);
    await().atMost(Diary.TIMEOUT).until(() -> clock.readByJob);
    clock.runUntil(Instant.MAX);
    diary.awaitLine("a began");
    start(
        "b",
        Clock.systemUTC(),
        dailyAt("0"),
        () -> diary.add("b made attempt " + CurrentGrant.run().attempt()));

    instances.cluster.freeze("a");
    instances.cluster.advanceTime(Duration.ofSeconds(70));

    diary.awaitLine("b made attempt 2");
  }

  private String dailyAt(String seconds) {
    var time = due.atZone(ZoneOffset.UTC);
    return "cron=" + seconds + " " + time.getMinute() + " " + time.getHour() + " * * *";
  }
}
