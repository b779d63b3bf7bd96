package io.baton.jepsen.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClosedLoopLoadTest {
  @Test
  void eachClientHasOneRequestAtATimeAndFailuresDoNotCount() throws InterruptedException {
    Set<Integer> waiting = ConcurrentHashMap.newKeySet();
    AtomicBoolean overlapped = new AtomicBoolean();
    AtomicInteger requests = new AtomicInteger();
    AtomicInteger failed = new AtomicInteger();

    Latencies latencies =
        ClosedLoopLoad.run(
            client -> {
              overlapped.compareAndSet(false, !waiting.add(client));
              int number = requests.incrementAndGet();
              return CompletableFuture.runAsync(
                  () -> {
                    waiting.remove(client);
                    if (number % 5 == 0) {
                      failed.incrementAndGet();
                      throw new IllegalStateException("simulated failure");
                    }
                  },
                  CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS));
            },
            3,
            Duration.ofMillis(300));

    assertThat(overlapped)
        .as("a client sent a request before it received the previous response")
        .isFalse();
    assertThat(latencies.samples())
        .isNotEmpty()
        .hasSizeLessThanOrEqualTo(requests.get() - failed.get());
    assertThat(latencies.medianMillis()).isGreaterThanOrEqualTo(1);
  }

  @Test
  void countsResponsesInTheSecondInWhichTheyArrive() {
    Latencies latencies =
        new Latencies(List.of(at(100), at(900), at(1_500), at(2_900), at(3_100)), 3.2);

    assertThat(latencies.countsPerSecond()).containsExactly(2, 1, 1);
  }

  private static Latencies.Sample at(long millis) {
    return new Latencies.Sample(TimeUnit.MILLISECONDS.toNanos(millis), 1);
  }
}
