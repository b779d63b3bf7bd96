package io.baton.coordinator.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
  @AutoClose("shutdownNow")
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  @Test
  void aTaskRunsAgainAfterItHasFailed() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    PeriodicTask.start(
        thread,
        0,
        1,
        () -> {
          runs.countDown();
          throw new IllegalStateException("a test failure");
        });

    assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
  }
}
