package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.NamedLock;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests distributed locks with real agents and a real coordinator. */
@ExtendWith(BatonExtension.class)
@Timeout(60)
final class LocksEndToEndTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String NAME = "TaskScheduler_dailyReport/Ä";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Locks a;
  private Locks b;
  private int counted;

  @BeforeEach
  void twoMembers(TestCluster cluster) {
    cluster.createGroup("jobs", TestGroup.allActive());
    a = cluster.agent("jobs", "a").closeTimeout(Duration.ofSeconds(1)).start().group().locks();
    b = cluster.agent("jobs", "b").closeTimeout(Duration.ofSeconds(1)).start().group().locks();
    cluster.awaitActive("jobs", "a");
    cluster.awaitActive("jobs", "b");
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  private static HeldLock awaitFree(Locks locks) throws InterruptedException {
    return locks.acquire(LockRequest.of(NAME).waitTimeout(TIMEOUT)).orElseThrow();
  }

  @Test
  void aLockIsExclusiveAndTheNextHolderHasAGreaterEpoch() {
    HeldLock first = a.tryLock(NAME).orElseThrow();
    assertThat(b.tryLock(NAME)).isEmpty();
    assertThat(a.tryLock(NAME)).isEmpty();
    b.tryLock(NAME.toLowerCase(java.util.Locale.ROOT)).orElseThrow().close();

    first.close();

    assertThat(first.isValid()).isFalse();
    try (HeldLock second = b.tryLock(NAME).orElseThrow()) {
      assertThat(second.epoch()).isGreaterThan(first.epoch());
    }
  }

  @Test
  void anUnlockDoesNotWaitForTheCoordinators(TestCluster cluster) throws InterruptedException {
    try (Agent real = agentOnTheRealClock(cluster)) {
      HeldLock held = awaitFree(real.group().locks());
      long startNanos = System.nanoTime();
      cluster.partition("c");

      held.close();

      // A wait for the release would end after five seconds.
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(4));
      assertThat(held.isValid()).isFalse();
      assertThat(b.tryLock(NAME)).isEmpty();
      cluster.heal("c");
      awaitFree(b).close();
    }
  }

  @Test
  void anAgentsOwnUnlockNeverMakesItsNextRequestFail(TestCluster cluster)
      throws InterruptedException {
    try (Agent real = agentOnTheRealClock(cluster)) {
      HeldLock held = awaitFree(real.group().locks());
      for (int i = 0; i < 50; i++) {
        long epoch = held.epoch();
        held.close();
        held = real.group().locks().tryLock(NAME).orElseThrow();
        assertThat(held.epoch()).isGreaterThan(epoch);
      }
      held.close();
    }
    b.tryLock(NAME).orElseThrow().close();
  }

  /** The agents of a test cluster wait for their unlocks. */
  private static Agent agentOnTheRealClock(TestCluster cluster) {
    return Agent.builder().endpoints(cluster.endpoint()).group("jobs").member("c").start();
  }

  @Test
  void aLockOutlivesTheTtlWhileItsHolderRenews(TestCluster cluster) {
    try (HeldLock held = a.tryLock(NAME).orElseThrow()) {
      cluster.advanceTime(Duration.ofMinutes(3));

      assertThat(held.isValid()).isTrue();
      assertThat(b.tryLock(NAME)).isEmpty();
    }
  }

  @Test
  void aWaiterGetsTheLockWhenItsHolderExpires(TestCluster cluster) throws Exception {
    HeldLock lost = a.tryLock(NAME).orElseThrow();
    Future<HeldLock> waiting = threads.submit(() -> awaitFree(b));

    cluster.expire("a");

    assertThatThrownBy(lost::assertValid).isInstanceOf(LockLostException.class);
    try (HeldLock next = waiting.get()) {
      assertThat(next.epoch()).isGreaterThan(lost.epoch());
    }
  }

  @Test
  void aLockIsReleasedAfterItsMaximumHoldTime(TestCluster cluster) throws InterruptedException {
    HeldLock held = a.tryLock(NAME, Duration.ofMinutes(2), Duration.ZERO).orElseThrow();
    cluster.advanceTime(Duration.ofMinutes(1));
    assertThat(b.tryLock(NAME)).isEmpty();

    cluster.advanceTime(Duration.ofMinutes(1));

    assertThat(held.isValid()).isFalse();
    awaitFree(b).close();
  }

  @Test
  void aLockStaysTakenForItsMinimumHoldTime(TestCluster cluster) throws InterruptedException {
    a.tryLock(NAME, Duration.ofHours(1), Duration.ofMinutes(2)).orElseThrow().close();
    cluster.advanceTime(Duration.ofMinutes(1));
    assertThat(b.tryLock(NAME)).isEmpty();

    cluster.advanceTime(Duration.ofSeconds(65));

    awaitFree(b).close();
  }

  @Test
  void aSemaphoreAdmitsItsPermits() throws InterruptedException {
    LockRequest two = LockRequest.of(NAME).permits(2);
    List<Optional<HeldLock>> results = List.of(a.acquire(two), b.acquire(two), a.acquire(two));

    assertThat(results).map(Optional::isPresent).containsExactly(true, true, false);
    results.forEach(result -> result.ifPresent(HeldLock::close));
  }

  @Test
  void readersKeepAWriterOut() {
    assertThat(a.readLock(NAME).tryLock()).isTrue();
    assertThat(b.readLock(NAME).tryLock()).isTrue();
    assertThatThrownBy(() -> a.lock(NAME).tryLock())
        .isInstanceOf(IllegalMonitorStateException.class);
    a.readLock(NAME).unlock();
    assertThat(a.lock(NAME).tryLock()).isFalse();

    b.readLock(NAME).unlock();

    assertThat(a.lock(NAME).tryLock()).isTrue();
    a.lock(NAME).unlock();
  }

  @Test
  @Tag(Tier.SLOW)
  void threadsOfAllMembersTakeTurns() throws Exception {
    List<Callable<Void>> counters = new ArrayList<>();
    for (Locks locks : List.of(a, a, b, b)) {
      counters.add(() -> countTo50(locks.lock(NAME)));
    }

    for (Future<Void> each : threads.invokeAll(counters)) {
      each.get();
    }

    assertThat(counted).isEqualTo(200);
  }

  private Void countTo50(NamedLock lock) {
    for (int i = 0; i < 50; i++) {
      lock.lock();
      try {
        int before = counted;
        assertThat(b.tryLock(NAME)).isEmpty();
        counted = before + 1;
      } finally {
        lock.unlock();
      }
    }
    return null;
  }

  @Test
  @Tag(Tier.SLOW)
  void aThousandLocksSurviveABrokenStream(TestCluster cluster) {
    List<HeldLock> held =
        IntStream.range(0, 1_000).mapToObj(i -> a.tryLock("job-" + i).orElseThrow()).toList();

    cluster.partition("a");
    cluster.heal("a");
    cluster.advanceTime(Duration.ofMinutes(1));

    assertThat(held).allMatch(HeldLock::isValid);
    held.forEach(HeldLock::close);
    await().atMost(TIMEOUT).untilAsserted(() -> b.tryLock("job-999").orElseThrow().close());
  }

  @Test
  void aWriteLockCannotBeReleasedAsAReadLock() {
    assertThat(a.lock(NAME).tryLock()).isTrue();

    assertThatThrownBy(a.readLock(NAME)::unlock).isInstanceOf(IllegalMonitorStateException.class);

    assertThat(b.tryLock(NAME)).isEmpty();
    a.lock(NAME).unlock();
  }
}
