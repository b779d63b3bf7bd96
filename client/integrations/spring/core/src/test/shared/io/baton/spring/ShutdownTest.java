package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.NotActiveException;
import io.baton.agent.lock.Locks;
import io.baton.shedlock.BatonLockProvider;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Verifies that a job that ignores interrupts, as JDBC does, keeps its lease or lock after all
 * shutdown timeouts have elapsed.
 */
final class ShutdownTest {
  private final Instances instances = new Instances();
  private final Diary diary = new Diary();
  private final CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();

  @EnableSchedulerLock(defaultLockAtMostFor = "1d")
  static class Jobs {
    @Bean
    static LockProvider lockProvider(Locks locks) {
      return new BatonLockProvider(locks);
    }

    @OnlyWhileActive
    public void guarded(Runnable body) {
      body.run();
    }

    @SchedulerLock(name = "report")
    public void locked(Runnable body) {
      body.run();
    }
  }

  private static void runIfActive(Jobs jobs, Runnable body) {
    try {
      jobs.guarded(body);
    } catch (NotActiveException passive) {
      // The diary shows whether the body ran.
    }
  }

  @AfterEach
  void stop() {
    mayFinish.complete(true);
    instances.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag(Tier.SLOW)
  void theSuccessorWaitsForAJobThatOutlivesTheContext(boolean withLock) {
    ConfigurableApplicationContext a =
        instances.start("a", beans -> beans.registerBean(Jobs.class), "baton.close-timeout=200ms");
    instances.cluster.awaitActive(GROUP, "a");
    Jobs b = instances.start("b", beans -> beans.registerBean(Jobs.class)).getBean(Jobs.class);
    instances.cluster.awaitReady(GROUP, "b");
    BiConsumer<Jobs, Runnable> run = withLock ? Jobs::locked : ShutdownTest::runIfActive;
    Runnable longJob =
        () -> {
          diary.add("a begins");
          mayFinish.join();
          diary.add("a ends");
        };
    Jobs jobsOfA = a.getBean(Jobs.class);
    new Thread(() -> run.accept(jobsOfA, longJob)).start();
    diary.awaitLine("a begins");

    a.close();
    instances.cluster.advanceTime(Instances.LONG_JOB);
    run.accept(b, () -> diary.add("b overlaps"));
    mayFinish.complete(true);

    await()
        .atMost(Diary.TIMEOUT)
        .until(() -> {
          run.accept(b, () -> diary.add("b runs"));
          return diary.lines().contains("b runs");
        });
    assertThat(diary.lines()).containsExactly("a begins", "a ends", "b runs");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aStandbyWaitsForItsWorkUntilTheDemoteDeadline() {
    instances.start("a", beans -> {});
    instances.cluster.awaitActive(GROUP, "a");
    ConfigurableApplicationContext standby =
        instances.start(
            "b",
            beans -> beans.registerBean(Jobs.class),
            "spring.lifecycle.timeout-per-shutdown-phase=1ms");
    instances.cluster.awaitReady(GROUP, "b");
    Jobs jobs = standby.getBean(Jobs.class);
    new Thread(() ->
        jobs.locked(() -> {
          diary.add("holds " + CurrentGrant.get().resource());
          mayFinish.join();
        }))
        .start();
    diary.awaitLine("holds reports/locks/report");

    CompletableFuture<Void> closed = CompletableFuture.runAsync(standby::close);

    // Spring's timeout and the time to react to an interrupt add up to 2 s.
    await()
        .atMost(Duration.ofMinutes(1))
        .during(Duration.ofSeconds(3))
        .until(() -> !closed.isDone());
    mayFinish.complete(true);
    assertThat(closed).succeedsWithin(Diary.TIMEOUT);
  }
}
