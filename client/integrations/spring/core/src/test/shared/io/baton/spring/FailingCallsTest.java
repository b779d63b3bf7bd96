package io.baton.spring;

import static io.baton.spring.GuardedApplication.awaitThat;
import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** Tests which failures of guarded calls are the member's. The test runs the scheduler's tasks. */
@Tag(Tier.SLOW)
final class FailingCallsTest {
  private static final String NEVER = "0 0 0 29 2 *";
  private static final String SECRET = "password=hunter2";
  private static final int LOOP = 4;

  private final Instances instances = Instances.minimal();
  private final TestCluster cluster = instances.cluster;
  private ConfigurableApplicationContext a;
  private GroupWatch watch;

  static class Work implements SchedulingConfigurer {
    static volatile boolean broken;

    @Scheduled(cron = NEVER)
    @OnlyWhileActive
    public void charge() {
      work();
    }

    @OnlyWhileActive
    public void book(String order) {
      throw new IllegalStateException(order);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addCronTask(() -> work(), NEVER);
      tasks.addCronTask(() -> {}, NEVER);
    }

    private static void work() {
      if (broken) {
        throw new IllegalStateException(SECRET);
      }
    }
  }

  @BeforeEach
  void start() {
    Work.broken = true;
    a =
        instances.start(
            "a", beans -> beans.registerBean(Work.class), "baton.while-active.scheduled=true");
    cluster.awaitActive(GROUP, "a");
    watch = a.getBean(GroupWatch.class);
    awaitThat(() -> !watch.latest().members().isEmpty());
  }

  @AfterEach
  void stop() {
    instances.close();
  }

  private List<Runnable> tasks(String name) {
    return a.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
        .map(task -> task.getTask().getRunnable())
        .filter(task -> task.toString().contains(name))
        .toList();
  }

  /** Runs each task in turn, and ignores its failure as a scheduler does. */
  private void run(int times, List<Runnable> tasks) {
    assertThat(tasks).isNotEmpty();
    for (int i = 0; i < times; i++) {
      tasks.forEach(task -> CompletableFuture.runAsync(task).exceptionally(_ -> null).join());
    }
  }

  private GroupMember memberA() {
    return watch.latest().members().get("a");
  }

  private void awaitReadiness(Readiness readiness) {
    awaitThat(() -> memberA().readiness() == readiness);
  }

  @Test
  void aMethodThatKeepsThrowingStaysUntilAStandbyIsFit() {
    long epoch = a.getBean(Agent.class).group().lease().orElseThrow().epoch();

    run(1, tasks("charge"));
    awaitThat(() -> memberA().readinessDetail().contains("charge"));
    assertThat(memberA().readiness()).as("after one failure").isEqualTo(Readiness.READY);

    run(LOOP - 1, tasks("charge"));
    awaitReadiness(Readiness.UNHEALTHY);
    assertThat(memberA().readinessDetail())
        .contains("Work.charge", "IllegalStateException")
        .doesNotContain(SECRET);
    cluster.advanceTime(Duration.ofMinutes(2));
    assertThat(a.getBean(Agent.class).group().lease().orElseThrow().epoch()).isEqualTo(epoch);
    assertThat(a.getBean(Agent.class).isBroken()).isFalse();

    Work.broken = false;
    run(1, tasks("charge"));
    awaitReadiness(Readiness.READY);

    Work.broken = true;
    cluster.agent(GROUP, "b").start();
    cluster.awaitReady(GROUP, "b");
    run(LOOP, tasks("charge"));
    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void aConfigurersTaskThatKeepsThrowingCountsBesideOneThatWorksButBadRequestsDoNot() {
    Work work = a.getBean(Work.class);
    for (int i = 0; i < LOOP; i++) {
      assertThatIllegalStateException().isThrownBy(work::charge);
      assertThatIllegalStateException().isThrownBy(() -> work.book("bad"));
      Future<?> deferred =
          a.getBean(TaskScheduler.class).schedule(() -> work.book("bad"), Instant.now());
      assertThat(deferred).failsWithin(Diary.TIMEOUT);
    }
    cluster.advanceTime(Duration.ofSeconds(20));
    awaitReadiness(Readiness.READY);
    assertThat(memberA().readinessDetail()).isEmpty();

    run(LOOP, tasks("Lambda"));

    awaitReadiness(Readiness.UNHEALTHY);
  }
}
