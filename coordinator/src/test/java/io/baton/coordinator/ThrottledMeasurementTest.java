package io.baton.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ThrottledMeasurementTest {
  private final AtomicLong seconds = new AtomicLong();
  private final AtomicInteger measured = new AtomicInteger();
  private final List<Runnable> begun = new ArrayList<>();
  private final ThrottledMeasurement<Integer> shared =
      new ThrottledMeasurement<>(
          Duration.ofSeconds(5), () -> TimeUnit.SECONDS.toNanos(seconds.get()), begun::add);

  private CompletableFuture<Integer> ask() {
    return shared.of(measured::incrementAndGet);
  }

  @Test
  void oneThatHangsIsNotJoinedByAnotherThoughItsCallerGivesUp() {
    ask().complete(-1);
    seconds.addAndGet(60);
    CompletableFuture<Integer> second = ask();

    assertThat(begun).hasSize(1);
    begun.get(0).run();
    assertThat(second).isCompletedWithValue(1);
  }

  @Test
  void theRestCountsFromTheEnd() {
    var unused = ask();
    seconds.addAndGet(60);
    begun.get(0).run();

    seconds.addAndGet(4);
    assertThat(ask()).isCompletedWithValue(1);
    seconds.addAndGet(1);
    assertThat(ask()).isNotDone();
    assertThat(begun).hasSize(2);
  }
}
