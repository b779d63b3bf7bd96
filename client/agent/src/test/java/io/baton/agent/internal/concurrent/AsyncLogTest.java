package io.baton.agent.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a hanging log appender does not block the threads that log. */
@Timeout(120)
class AsyncLogTest {
  @Test
  void aLineIsWrittenOnTheLogsOwnThread() throws Exception {
    try (AsyncLog log = new AsyncLog(Thread::new)) {
      CompletableFuture<Thread> writer = new CompletableFuture<>();
      log.write(() -> writer.complete(Thread.currentThread()));
      assertThat(writer.get(60, TimeUnit.SECONDS)).isNotSameAs(Thread.currentThread());
    }
  }

  @Test
  void dropsAndCountsLinesWhenTheQueueIsFull() throws InterruptedException {
    CountDownLatch logHangs = new CountDownLatch(1);
    CountDownLatch logWorks = new CountDownLatch(1);
    try (AsyncLog log = new AsyncLog(Thread::new)) {
      log.write(() -> {
        logHangs.countDown();
        try {
          logWorks.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      });
      logHangs.await();
      for (int i = 0; i < 2_000; i++) {
        log.write(() -> {});
      }
      assertThat(log.dropped()).isEqualTo(1_000);
      logWorks.countDown();
    }
  }
}
