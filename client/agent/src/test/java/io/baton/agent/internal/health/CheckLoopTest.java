package io.baton.agent.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class CheckLoopTest {
  /** Each report takes the agent's lock, and an agent may have a check in each of many groups. */
  @Test
  void aCheckThatKeepsPassingIsNotReportedAtEachRun() throws InterruptedException {
    CheckSettings settings = CheckSettings.DEFAULT.every(Duration.ofMillis(1)).thresholds(1, 1);
    CountDownLatch reported = new CountDownLatch(1);
    CountDownLatch runs = new CountDownLatch(50);
    AtomicInteger reports = new AtomicInteger();
    Check check =
        () -> {
          if (runs.getCount() < 50) {
            reported.await();
          }
          runs.countDown();
        };
    try (SharedRuntime runtime = new SharedRuntime(1)) {
      Runnable onResult =
          () -> {
            reports.incrementAndGet();
            reported.countDown();
          };
      CheckLoop loop = new CheckLoop("db", check, settings, runtime, onResult);
      loop.start();
      runs.await();
      loop.close();
    }

    assertThat(reports).hasValueLessThan(25);
  }
}
