package io.baton.spring;

import io.baton.testing.Tier;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests applications whose runner never returns, so that they never accept traffic. */
@Tag(Tier.SLOW)
final class BlockingRunnerTest {
  private final Diary diary = new Diary();
  private final CountDownLatch end = new CountDownLatch(1);

  static class Job {
    private final Diary diary;

    Job(Diary diary) {
      this.diary = diary;
    }

    @Scheduled(fixedDelay = 20)
    @OnlyWhileActive
    void poll() {
      diary.add("polls");
    }
  }

  private CompletableFuture<?> start(Instances instances, String member, boolean refusesTraffic) {
    return CompletableFuture.runAsync(
        () ->
            instances.start(
                member,
                beans -> {
                  beans.registerBean(Job.class, () -> new Job(diary));
                  beans.registerBean(
                      CommandLineRunner.class,
                      () ->
                          arguments -> {
                            if (refusesTraffic) {
                              AvailabilityChangeEvent.publish(
                                  beans, ReadinessState.REFUSING_TRAFFIC);
                            }
                            diary.add(member + " loops");
                            end.await();
                          });
                }),
        task -> new Thread(task).start());
  }

  @Test
  void aWorkerBecomesActiveUnlessItRefusesTraffic() {
    try (Instances instances = Instances.minimal()) {
      CompletableFuture<?> warming = start(instances, "warming", true);
      diary.awaitLine("warming loops");
      CompletableFuture<?> worker = start(instances, "worker", false);
      try {
        diary.awaitLine("worker loops");
        diary.awaitLine("polls");

        instances.cluster.awaitActive(Instances.GROUP, "worker");
      } finally {
        end.countDown();
        CompletableFuture.allOf(warming, worker).join();
      }
    }
  }
}
