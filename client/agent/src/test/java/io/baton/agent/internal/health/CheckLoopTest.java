package io.baton.agent.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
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

  /** The interrupt ends the run with an exception, which must not pass for the check's response. */
  @Test
  void aRunThatIsInterruptedAtItsTimeoutHasTimedOut() throws InterruptedException {
    CheckSettings settings =
        CheckSettings.DEFAULT
            .every(Duration.ofMillis(1))
            .within(Duration.ofMillis(1))
            .thresholds(1, 1);
    CountDownLatch results = new CountDownLatch(200);
    Set<String> reasons = ConcurrentHashMap.newKeySet();
    AtomicReference<CheckLoop> loop = new AtomicReference<>();
    try (SharedRuntime runtime = new SharedRuntime(1)) {
      Runnable onResult =
          () -> {
            reasons.add(loop.get().isResponding() ? "a response" : loop.get().verdict().reason());
            results.countDown();
          };
      loop.set(
          new CheckLoop("db", () -> new CountDownLatch(1).await(), settings, runtime, onResult));
      loop.get().start();
      results.await();
      loop.get().close();
    }

    assertThat(reasons).containsExactly("check db: timed out after 1 ms");
  }
}
