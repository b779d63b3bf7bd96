package io.baton.coordinator.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HangDetectorTest {
  private final List<Runnable> queue = new ArrayList<>();
  private Duration cpuTime = Duration.ZERO;

  @AutoClose
  private final HangDetector detector = new HangDetector(queue::add, () -> cpuTime.toNanos());

  @Test
  void aCoreThreadHangsOnlyIfItComputesWithoutResponding() {
    for (int i = 0; i < 20; i++) {
      assertThat(detector.check()).as("waiting for a disk").isEmpty();
    }

    cpuTime = Duration.ofMinutes(6);
    queue.remove(0).run();
    assertThat(detector.check()).as("busy").isEmpty();

    cpuTime = Duration.ofMinutes(12);
    assertThat(detector.check().orElseThrow()).contains("without responding");
  }

  @Test
  void aDeadlockIsAHang() throws InterruptedException {
    Lock one = new ReentrantLock();
    Lock other = new ReentrantLock();
    CountDownLatch holding = new CountDownLatch(2);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      threads.execute(() -> lockBoth(one, other, holding));
      threads.execute(() -> lockBoth(other, one, holding));

      assertThat(
              await()
                  .pollInterval(Duration.ofMillis(5))
                  .until(detector::check, Optional::isPresent)
                  .orElseThrow())
          .contains("deadlocked", "ReentrantLock");
    } finally {
      threads.shutdownNow();
      assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  private static void lockBoth(Lock first, Lock second, CountDownLatch holding) {
    first.lock();
    try {
      holding.countDown();
      holding.await();
      second.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      first.unlock();
    }
  }
}
