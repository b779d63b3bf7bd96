package io.baton.agent.internal.concurrent;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class OnDemandPoolTest {
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> unblock = new CompletableFuture<>();
  private volatile boolean threadsAvailable = true;
  private ExecutorService pool = pool(Duration.ofHours(1));

  @AfterEach
  void stop() throws InterruptedException {
    unblock.complete(null);
    pool.shutdown();
    assertThat(pool.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void anIdleThreadIsUsedAgain() throws Exception {
    Thread first = pool.submit(Thread::currentThread).get();
    await().until(() -> first.getState() == Thread.State.TIMED_WAITING);

    assertThat(pool.submit(Thread::currentThread).get()).isSameAs(first);
    assertThat(threads).hasSize(1);
  }

  @Test
  void aBlockedTaskDelaysOthersOnlyAtTheLimit() throws Exception {
    pool.execute(unblock::join);
    assertThat(pool.submit(() -> "ran").get()).isEqualTo("ran");
    pool.execute(unblock::join);

    Future<Boolean> third = pool.submit(unblock::isDone);
    unblock.complete(null);

    assertThat(third.get()).isTrue();
    assertThat(threads).hasSize(2);
  }

  @Test
  void noTaskIsLostToAThreadThatIsExiting() throws Exception {
    pool = pool(Duration.ZERO);
    pool.execute(unblock::join);
    for (int i = 0; i < 200; i++) {
      assertThat(pool.submit(() -> "ran").get()).isEqualTo("ran");
    }
  }

  @Test
  void aTaskThatGetsNoThreadIsRejected() throws Exception {
    threadsAvailable = false;
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> pool.execute(() -> unblock.complete(null)))
          .isInstanceOf(OutOfMemoryError.class);
    }
    threadsAvailable = true;

    assertThat(pool.submit(unblock::isDone).get()).isFalse();
  }

  @Test
  void aTaskThatGetsNoThreadWaitsForASpareOne() throws Exception {
    pool = pool(Duration.ZERO).withSpareThreads(1);
    threadsAvailable = false;
    pool.execute(unblock::join);

    Future<Boolean> second = pool.submit(unblock::isDone);
    unblock.complete(null);

    assertThat(second.get()).isTrue();
  }

  @Test
  void theCallerOfManyTasksStartsOnlyOneThread() throws Exception {
    Thread caller = Thread.currentThread();
    CompletableFuture<Void> submitted = new CompletableFuture<>();
    pool =
        new OnDemandPool(
            100,
            Duration.ZERO,
            task -> {
              threads.add(Thread.currentThread());
              return new Thread(() -> {
                submitted.join();
                task.run();
              });
            });
    CountDownLatch running = new CountDownLatch(20);

    for (int i = 0; i < 20; i++) {
      pool.execute(() -> {
        running.countDown();
        unblock.join();
      });
    }
    submitted.complete(null);

    running.await();
    assertThat(threads).hasSize(20).containsOnlyOnce(caller);
  }

  private OnDemandPool pool(Duration idleTime) {
    return new OnDemandPool(
        2,
        idleTime,
        task -> {
          if (!threadsAvailable) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          Thread thread = new Thread(task);
          threads.add(thread);
          return thread;
        });
  }
}
