package io.baton.agent.internal.stuck;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.Work;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.stuck.Finding.Reason;
import io.baton.agent.internal.stuck.WatchedWork.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Samples real threads in simulated time. Threads in a deadlock stay behind, as daemons. */
@Timeout(60)
final class WorkWatcherTest {
  private final AsyncLog log = new AsyncLog(Thread::new);
  private final WorkWatcher watcher = new WorkWatcher(log);
  private final GroupWork group = new GroupWork(watcher, (now, found) -> findings = found);
  private final TestLease lease = new TestLease(group);
  private final List<Thread> threads = new ArrayList<>();
  private List<Finding> findings = List.of();
  private long nowNanos;

  private interface Body {
    void run() throws InterruptedException;
  }

  private interface Locking {
    void lock(Lock lock) throws InterruptedException;
  }

  @BeforeEach
  void sampleOnlyByHand() {
    watcher.close();
  }

  @AfterEach
  void stop() {
    threads.forEach(Thread::interrupt);
    log.close();
  }

  private Thread start(Body body) {
    Thread thread =
        new Thread(() -> {
          try {
            body.run();
          } catch (InterruptedException e) {
            // The test is over.
          }
        });
    thread.setDaemon(true);
    threads.add(thread);
    thread.start();
    return thread;
  }

  private Body as(Kind kind, Body body) {
    return () -> {
      try (WatchedWork work = kind == Kind.LOCK ? group.newLockWork() : lease.newWork(kind)) {
        work.begin();
        body.run();
      }
    };
  }

  private List<Reason> pass(int seconds, Runnable eachSecond) {
    for (int i = 0; i < seconds; i++) {
      eachSecond.run();
      nowNanos += TimeUnit.SECONDS.toNanos(1);
      watcher.sample(nowNanos);
    }
    return findings.stream().map(Finding::reason).toList();
  }

  private List<Reason> pass(int seconds) {
    return pass(seconds, () -> {});
  }

  private static void transfer(Object from, Object to, Phaser bothHold) {
    synchronized (from) {
      bothHold.arriveAndAwaitAdvance();
      synchronized (to) {
        throw new AssertionError("not a deadlock");
      }
    }
  }

  /** Returns one of the monitors, once the two threads are in a deadlock. */
  private Object deadlockOnMonitors(UnaryOperator<Body> first) {
    Object one = new Object();
    Object other = new Object();
    Phaser bothHold = new Phaser(2);
    List<Thread> pair =
        List.of(
            start(first.apply(() -> transfer(one, other, bothHold))),
            start(() -> transfer(other, one, bothHold)));
    await().until(() -> pair.stream().allMatch(each -> each.getState() == Thread.State.BLOCKED));
    return one;
  }

  private void crossLocks(Locking second) {
    ReentrantLock one = new ReentrantLock();
    ReentrantReadWriteLock other = new ReentrantReadWriteLock();
    Phaser bothHold = new Phaser(2);
    Thread task =
        start(
            as(
                Kind.TASK,
                () -> {
                  one.lock();
                  bothHold.arriveAndAwaitAdvance();
                  other.readLock().lock();
                }));
    Thread peer =
        start(() -> {
          other.writeLock().lock();
          bothHold.arriveAndAwaitAdvance();
          second.lock(one);
        });
    await().until(() -> one.hasQueuedThreads() && other.hasQueuedThreads());
    await().until(() -> isWaiting(task) && isWaiting(peer));
  }

  private static boolean isWaiting(Thread thread) {
    return thread.getState() == Thread.State.WAITING
        || thread.getState() == Thread.State.TIMED_WAITING;
  }

  private void waitForEver(Kind kind) {
    Thread thread = start(as(kind, () -> new CountDownLatch(1).await()));
    await().until(() -> isWaiting(thread));
  }

  private void checkOnAnotherThread() {
    Thread helper = start(lease::assertValid);
    await().until(() -> !helper.isAlive());
  }

  @Test
  void aDeadlockNeedsTwoSamplesAndNamesBothThreads() {
    deadlockOnMonitors(body -> as(Kind.TASK, body));

    assertThat(pass(1)).isEmpty();
    assertThat(pass(1)).containsExactly(Reason.DEADLOCK);
    assertThat(findings.get(0).detail())
        .matches(
            "stuck: deadlock at WorkWatcherTest.transfer:\\d+; the lock's owner is at .*transfer.*");
    assertThat(findings.get(0).stacks()).hasSize(2);
  }

  @Test
  void anUnrelatedDeadlockCountsOnlyOnceTheWorkWaitsForIt() {
    Object monitor = deadlockOnMonitors(body -> body);
    waitForEver(Kind.TASK);
    assertThat(pass(100)).isEmpty();

    Thread call = start(as(Kind.CALL, () -> transfer(monitor, monitor, new Phaser(1))));
    await().until(() -> call.getState() == Thread.State.BLOCKED);

    assertThat(pass(2)).containsExactly(Reason.DEADLOCK);
  }

  @Test
  void aThreadThatHasCheckedTheLeaseIsWatchedForDeadlocksEvenAfterTheLease() {
    deadlockOnMonitors(body ->
        () -> {
          lease.assertValid();
          body.run();
        });
    waitForEver(Kind.LOCK);

    assertThat(pass(2)).containsExactly(Reason.DEADLOCK);
    lease.ended = true;
    assertThat(pass(2)).containsExactly(Reason.DEADLOCK);
  }

  private void deadlockAfterCheckingTheLease() {
    deadlockOnMonitors(body ->
        () -> {
          lease.assertValid();
          body.run();
        });
  }

  @Test
  void aDeadlockBesideATaskThatGivesSignsIsNoFailureEvenAfterTheLease() {
    try (WatchedWork _ = lease.newWork(Kind.TASK).begin()) {
      deadlockAfterCheckingTheLease();
      pass(10, lease::assertValid);
      assertThat(findings).hasSize(1).noneMatch(Finding::isFailure);
      pass(20); // a long step of the task
      assertThat(findings).hasSize(1).noneMatch(Finding::isFailure);
    }
    lease.ended = true;
    pass(10);
    assertThat(findings).hasSize(1).noneMatch(Finding::isFailure);
  }

  @Test
  void aDeadlockBetweenGuardedCallsIsNoFailure() {
    lease.newWork(Kind.CALL).begin().close();
    deadlockAfterCheckingTheLease();

    pass(10);

    assertThat(findings).hasSize(1).noneMatch(Finding::isFailure);
  }

  @Test
  void aDeadlockOfTheThreadsThatASilentTaskWaitsForIsAFailure() {
    waitForEver(Kind.TASK);
    deadlockAfterCheckingTheLease();

    assertThat(pass(3)).containsExactly(Reason.DEADLOCK);
  }

  @Test
  void locksThatIgnoreInterruptsDeadlock() {
    crossLocks(Lock::lock);

    assertThat(pass(2)).containsExactly(Reason.DEADLOCK);
  }

  @Test
  void aCycleThatAnInterruptCanBreakIsANoteUntilMaxSilence() {
    group.maxSilence(Duration.ofSeconds(30));
    crossLocks(Lock::lockInterruptibly);

    assertThat(pass(29)).containsExactly(Reason.WAIT_CYCLE);
    assertThat(findings.get(0).isFailure()).isFalse();
    assertThat(pass(2)).containsExactly(Reason.SILENCE_EXCEEDED);
  }

  @Test
  void aCycleWithATimeoutIsNoDeadlock() {
    crossLocks(lock -> assertThat(lock.tryLock(1, TimeUnit.HOURS)).isFalse());

    assertThat(pass(100)).isEmpty();
  }

  @Test
  void locksAndJobsHaveTheirOwnTimeLimits() {
    group.maxSilence(Duration.ofSeconds(30));
    waitForEver(Kind.LOCK);
    assertThat(pass(100)).isEmpty();

    deadlockOnMonitors(body -> as(Kind.LOCK, body));

    assertThat(pass(2)).containsExactly(Reason.OTHER_DEADLOCK);
    assertThat(findings.get(0).lease()).isNull();
  }

  @Test
  void aTaskThatLeavesTheWorkToOtherThreadsIsJudgedByTheirChecks() {
    group.maxSilence(Duration.ofSeconds(30));
    waitForEver(Kind.TASK);

    assertThat(pass(40, lease::assertValid)).isEmpty();
    assertThat(pass(40, group::onProgress)).isEmpty();
    assertThat(pass(30)).containsExactly(Reason.SILENCE_EXCEEDED);
  }

  @Test
  void otherThreadsDoNotHideTheHangOfATaskThatChecksTheLeaseItself() {
    group.maxSilence(Duration.ofSeconds(3));
    try (WatchedWork task = lease.newWork(Kind.TASK)) {
      task.begin();
      Runnable both =
          () -> {
            lease.assertValid();
            checkOnAnotherThread();
          };
      assertThat(pass(10, both)).isEmpty();

      assertThat(pass(3, this::checkOnAnotherThread)).containsExactly(Reason.SILENCE_EXCEEDED);
      assertThat(pass(1, Work::progress)).isEmpty();
    }
  }

  @Test
  void aTaskMayCheckTheLeaseDuringALongStartAndThenHandOverItsWork() {
    group.maxSilence(Duration.ofSeconds(3));
    try (WatchedWork task = lease.newWork(Kind.TASK)) {
      task.begin();
      pass(20, lease::assertValid);

      assertThat(pass(5, this::checkOnAnotherThread)).isEmpty();
    }
  }

  @Test
  void aProducerThatWaitsBehindAWorkingConsumerIsNotSilent() {
    group.maxSilence(Duration.ofSeconds(3));
    BlockingQueue<Integer> queue = new SynchronousQueue<>();
    AtomicInteger checks = new AtomicInteger();
    Thread producer =
        start(
            as(
                Kind.TASK,
                () -> {
                  while (lease.isValid()) {
                    queue.put(checks.incrementAndGet());
                  }
                }));
    pass(
        5,
        () -> {
          int taken = await().until(queue::poll, item -> item != null);
          lease.assertValid();
          await().until(() -> checks.get() > taken && isWaiting(producer));
        });

    assertThat(pass(10, lease::assertValid)).isEmpty();
    assertThat(pass(3)).containsExactly(Reason.SILENCE_EXCEEDED);
  }

  @Test
  void oneHungCallIsFoundAmongCallsThatReturn() {
    group.maxSilence(Duration.ofSeconds(30));
    waitForEver(Kind.CALL);

    assertThat(pass(31, () -> Work.under(lease).close())).containsExactly(Reason.SILENCE_EXCEEDED);
    assertThat(findings.get(0).detail())
        .startsWith("stalled: no progress for 30 s at CountDownLatch.await < WorkWatcherTest.");
  }

  @Test
  void theReturnOfANestedCallIsASignAndAnIdleTaskIsNotSilent() {
    group.maxSilence(Duration.ofSeconds(30));
    try (WatchedWork task = lease.newWork(Kind.TASK)) {
      task.begin();
      assertThat(pass(100, () -> Work.under(lease).close())).isEmpty();
      Work.Scope idle = Work.idle();
      assertThat(pass(100)).isEmpty();
      idle.close();

      assertThat(pass(31)).containsExactly(Reason.SILENCE_EXCEEDED);
    }
    assertThat(pass(1)).isEmpty();
  }

  @Test
  void manyHangsAtOnceAreAllFoundButFewStopTheJvm() {
    group.maxSilence(Duration.ofSeconds(2));
    List<WatchedWork> all = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      all.add(0, lease.newWork(Kind.CALL).begin());
    }
    pass(3);
    all.forEach(WatchedWork::close);

    assertThat(findings).hasSize(100);
    assertThat(findings.stream().filter(each -> !each.stacks().isEmpty()).count())
        .isBetween(1L, 20L);
  }

  private static final class TestLease extends WatchedLease {
    volatile boolean ended;

    TestLease(GroupWork group) {
      super(group);
    }

    @Override
    public boolean hasEnded() {
      return ended;
    }

    @Override
    public boolean isOverdue() {
      return false;
    }

    @Override
    public String group() {
      return "g";
    }

    @Override
    public int slot() {
      return 0;
    }

    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public void assertValid() {
      onCheck();
    }

    @Override
    public void assertHeld() {
      onCheck();
    }

    @Override
    public boolean isValid() {
      return isHeld();
    }

    @Override
    public boolean isHeld() {
      onCheck();
      return !ended;
    }

    @Override
    public Duration remaining() {
      return Duration.ofSeconds(1);
    }
  }
}
