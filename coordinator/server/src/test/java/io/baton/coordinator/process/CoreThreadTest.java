package io.baton.coordinator.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.CoreQueue.Lane;
import io.baton.coordinator.service.Ticker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CoreThreadTest {
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final CoreThread core = new CoreThread(2, System::nanoTime, errors::add);

  @AfterEach
  void stop() {
    core.stop();
  }

  @Test
  void boundsClientTasksButNotLogTasks() {
    CountDownLatch busy = new CountDownLatch(1);
    AtomicInteger done = new AtomicInteger();
    core.execute(() -> awaitQuietly(busy));

    assertThat(core.offer(done::incrementAndGet)).isTrue();
    assertThat(core.offer(done::incrementAndGet)).isTrue();
    assertThat(core.offer(done::incrementAndGet)).as("the third task exceeds the limit").isFalse();
    core.execute(done::incrementAndGet);
    busy.countDown();

    await().until(() -> done.get() == 3);
    assertThat(core.completedClientTasks())
        .as("completed client tasks, which distinguish a busy thread from a stuck one")
        .isEqualTo(2);
    assertThat(core.offer(done::incrementAndGet)).as("the queue has room again").isTrue();
  }

  @Test
  void aFullLaneKeepsNoWorkOutOfAnother() {
    CountDownLatch busy = new CountDownLatch(1);
    core.execute(() -> awaitQuietly(busy));
    await().until(() -> !core.lane(Lane.READS).offer(() -> {}));

    assertThat(core.offer(() -> {})).isTrue();
    busy.countDown();
  }

  @Test
  void sessionsComeFirstButLeaveAQuarterOfTheTime() {
    assertThat(orderOfTasks(Map.of(Lane.READS, 1, Lane.SESSIONS, 1))).startsWith("SSSSRSSSRSSSR");
  }

  @Test
  void theOtherLanesShareTheirTimeEqually() {
    assertThat(orderOfTasks(Map.of(Lane.READS, 4, Lane.WATCHES, 1))).startsWith("WRWWWWRWWWWR");
  }

  /** Queues 12 tasks in each lane, which take the given milliseconds. Returns their initials. */
  private String orderOfTasks(Map<Lane, Integer> millis) {
    AtomicLong nanos = new AtomicLong();
    CoreThread timed = new CoreThread(2, nanos::get, errors::add);
    List<String> order = new CopyOnWriteArrayList<>();
    timed.execute(() ->
        millis.forEach((lane, each) -> {
          for (int i = 0; i < 12; i++) {
            timed
                .lane(lane)
                .execute(() -> {
                  nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(each));
                  order.add(lane.name().substring(0, 1));
                });
          }
        }));
    await().until(() -> order.size() == 12 * millis.size());
    timed.stop();
    return String.join("", order);
  }

  @Test
  void runsTasksInOrderOnOneThread() {
    List<String> done = new CopyOnWriteArrayList<>();
    for (int i = 0; i < 100; i++) {
      String name = Integer.toString(i);
      core.execute(() -> done.add(Thread.currentThread().getName() + name));
    }
    await().until(() -> done.size() == 100);
    for (int i = 0; i < 100; i++) {
      assertThat(done.get(i)).isEqualTo("baton-core" + i);
    }
  }

  @Test
  void ticksWhileIdleAndWhenATickIsDue() {
    AtomicInteger ticks = new AtomicInteger();
    AtomicLong due = new AtomicLong(Long.MAX_VALUE);
    core.scheduleTicks(ticks::incrementAndGet, due::get);
    await().until(() -> ticks.get() >= 3);

    due.set(System.nanoTime());
    core.execute(() -> {});
    int before = ticks.get();
    await().until(() -> ticks.get() > before + 50);
  }

  /** Uses a clock that advances by one microsecond on every read. */
  @Test
  void aDueTickDoesNotWaitForTheRegularInterval() {
    AtomicLong nanos = new AtomicLong();
    Ticker clock = () -> nanos.addAndGet(1_000);
    CoreThread ticking = new CoreThread(2, clock, errors::add);
    List<Long> ticks = new CopyOnWriteArrayList<>();
    ticking.scheduleTicks(() -> ticks.add(nanos.get()), clock::nanos);

    await().until(() -> ticks.size() >= 3);

    assertThat(ticks.get(2) - ticks.get(1)).isLessThan(TimeUnit.MILLISECONDS.toNanos(10));
    ticking.stop();
  }

  /**
   * No tick is scheduled during startup, and the thread must not spin while startup needs the CPU.
   */
  @Test
  void doesNotSpinBeforeTicksAreScheduled() {
    AtomicInteger clockReads = new AtomicInteger();
    CoreThread idle =
        new CoreThread(
            2,
            () -> {
              clockReads.incrementAndGet();
              return System.nanoTime();
            },
            errors::add);
    long startNanos = System.nanoTime();

    await().until(() -> System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(300));

    assertThat(clockReads.get()).isLessThan(200);
    idle.stop();
  }

  @Test
  void passesATaskExceptionToTheErrorHandler() {
    core.execute(() -> {
      throw new IllegalStateException("impossible");
    });
    await().until(() -> errors.size() == 1);
    assertThat(errors.get(0)).hasMessage("impossible");
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
