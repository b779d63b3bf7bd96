package io.baton.coordinator.wiring;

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
  private final List<Runnable> started = new ArrayList<>();
  private final ThrottledMeasurement<Integer> measurement =
      new ThrottledMeasurement<>(
          Duration.ofSeconds(5), () -> TimeUnit.SECONDS.toNanos(seconds.get()), started::add);

  private CompletableFuture<Integer> request() {
    return measurement.get(measured::incrementAndGet);
  }

  @Test
  void startsNoSecondMeasurementWhileOneHangsEvenIfItsCallerGivesUp() {
    request().complete(-1);
    seconds.addAndGet(60);
    CompletableFuture<Integer> second = request();

    assertThat(started).hasSize(1);
    started.get(0).run();
    assertThat(second).isCompletedWithValue(1);
  }

  @Test
  void theMinimumIntervalStartsWhenAMeasurementCompletes() {
    var _ = request();
    seconds.addAndGet(60);
    started.get(0).run();

    seconds.addAndGet(4);
    assertThat(request()).isCompletedWithValue(1);
    seconds.addAndGet(1);
    assertThat(request()).isNotDone();
    assertThat(started).hasSize(2);
  }
}
