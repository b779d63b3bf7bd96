package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests that a broken agent breaks the application's liveness. */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
final class LivenessTest {
  private final Instances instances = new Instances();
  private final Diary diary = new Diary();
  private final CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();

  static class Jobs {
    @OnlyWhileActive
    public void guarded(Runnable body) {
      body.run();
    }
  }

  @AfterEach
  void stop() {
    mayFinish.complete(true);
    instances.close();
  }

  @Test
  void aJobThatOutlivesItsLeaseBreaksTheLiveness() {
    ConfigurableApplicationContext a =
        instances.start("a", beans -> beans.registerBean(Jobs.class));
    instances.cluster.awaitActive(GROUP, "a");
    Jobs jobs = a.getBean(Jobs.class);
    new Thread(() ->
        jobs.guarded(() -> {
          diary.add("begins");
          mayFinish.join();
        }))
        .start();
    diary.awaitLine("begins");

    instances.cluster.partition("a");
    instances.cluster.advanceTime(Instances.LONG_JOB);
    await().atMost(Diary.TIMEOUT).until(a.getBean(Agent.class)::isBroken);

    await()
        .atMost(Diary.TIMEOUT)
        .during(Duration.ofSeconds(2))
        .until(() ->
            a.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
    instances.cluster.heal("a");
  }
}
