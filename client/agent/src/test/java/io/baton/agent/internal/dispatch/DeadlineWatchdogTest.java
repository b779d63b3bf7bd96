package io.baton.agent.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.clock.SuspendAwareClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.AgentInstant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an error thrown by an agent neither stops the watchdog nor causes a busy loop. */
@Timeout(60)
class DeadlineWatchdogTest {
  private static final long MILLI = 1_000_000L;

  private final AsyncLog log = new AsyncLog(Thread::new);
  private final List<String> woken = new ArrayList<>();

  @AfterEach
  void close() {
    log.close();
  }

  /** A clock that advances only when the test sets it. */
  private static class ManualClock implements AgentClock {
    final AtomicLong millis = new AtomicLong();
    final AtomicInteger suspensions = new AtomicInteger();

    @Override
    public long nanos() {
      return millis.get() * MILLI;
    }

    @Override
    public AgentInstant reading() {
      return new AgentInstant(nanos(), suspensions.get());
    }
  }

  @Test
  void anErrorInOneAlarmDoesNotAffectTheOthers() throws InterruptedException {
    SuspendAwareClock clock = SuspendAwareClock.ofThisMachine(line -> {});
    try (DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log).start()) {
      DeadlineWatchdog.Alarm failing =
          watchdog.alarm(() -> {
            throw new OutOfMemoryError("unable to create native thread");
          });
      failing.setTo(clock.nanos());
      CountDownLatch others = new CountDownLatch(1);
      watchdog.alarm(others::countDown).setTo(clock.nanos() + 100 * MILLI);
      assertThat(others.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  /**
   * Creates an alarm that reschedules itself to {@code next}, or throws while {@code fails[0]} is
   * set.
   */
  private DeadlineWatchdog.Alarm alarm(
      DeadlineWatchdog watchdog, String name, long next, boolean[] fails) {
    DeadlineWatchdog.Alarm[] itself = new DeadlineWatchdog.Alarm[1];
    itself[0] =
        watchdog.alarm(() -> {
          woken.add(name);
          if (fails[0] && woken.size() < 10) {
            throw new OutOfMemoryError("Java heap space");
          }
          itself[0].setTo(next);
        });
    return itself[0];
  }

  private List<String> wokenAt(DeadlineWatchdog watchdog, ManualClock clock, long millis) {
    clock.millis.set(millis);
    woken.clear();
    watchdog.wakeDue();
    return woken;
  }

  @Test
  void aFailedAlarmFiresAgainAfterADelay() {
    ManualClock clock = new ManualClock();
    DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log);
    boolean[] fails = {true};
    alarm(watchdog, "a", Long.MAX_VALUE, fails).setTo(10 * MILLI);
    assertThat(wokenAt(watchdog, clock, 9)).isEmpty();
    assertThat(wokenAt(watchdog, clock, 10)).containsExactly("a");
    assertThat(wokenAt(watchdog, clock, 11)).isEmpty();
    fails[0] = false;
    assertThat(wokenAt(watchdog, clock, 60)).containsExactly("a");
    assertThat(wokenAt(watchdog, clock, 1_000)).isEmpty();
  }

  @Test
  void firesAlarmsInDeadlineOrderAndAllOfThemAfterASuspension() {
    ManualClock clock = new ManualClock();
    DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log);
    boolean[] fails = {false};
    alarm(watchdog, "a", Long.MAX_VALUE, fails).setTo(30 * MILLI);
    DeadlineWatchdog.Alarm b = alarm(watchdog, "b", 200 * MILLI, fails);
    b.setTo(20 * MILLI);
    alarm(watchdog, "c", 400 * MILLI, fails).setTo(90 * MILLI);
    assertThat(wokenAt(watchdog, clock, 40)).containsExactly("b", "a");
    b.setTo(Long.MAX_VALUE);
    clock.suspensions.incrementAndGet();
    assertThat(wokenAt(watchdog, clock, 41)).containsExactly("c");
    assertThat(wokenAt(watchdog, clock, 399)).isEmpty();
  }

  private static void awaitLatch(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * The thread that fired the alarm may be borrowed indefinitely to run a callback for which no
   * other thread is available.
   */
  @Test
  void aRescheduledAlarmWhoseThreadIsBlockedFiresOnAnotherThread() throws Exception {
    ManualClock clock = new ManualClock();
    DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log);
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    AtomicInteger firings = new AtomicInteger();
    DeadlineWatchdog.Alarm[] itself = new DeadlineWatchdog.Alarm[1];
    itself[0] =
        watchdog.alarm(() -> {
          boolean first = firings.incrementAndGet() == 1;
          itself[0].setTo(first ? 20 * MILLI : Long.MAX_VALUE);
          if (first) {
            held.countDown();
            awaitLatch(released);
          }
        });
    itself[0].setTo(10 * MILLI);
    clock.millis.set(10);
    Thread firingThread = new Thread(watchdog::wakeDue);
    firingThread.start();
    try {
      held.await();
      clock.millis.set(20);
      watchdog.wakeDue();
      assertThat(firings).hasValue(2);
    } finally {
      released.countDown();
      firingThread.join();
    }
  }

  @Test
  void aSuspensionIsNoticedWhileOneThreadIsBlocked() throws InterruptedException {
    ManualClock clock = new ManualClock();
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch noticed = new CountDownLatch(1);
    try (DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log).start()) {
      watchdog.alarm(noticed::countDown).setTo(TimeUnit.DAYS.toNanos(1));
      Runnable block =
          () -> {
            blocked.countDown();
            awaitLatch(noticed);
          };
      watchdog.alarm(block).setTo(0);
      blocked.await();

      clock.suspensions.incrementAndGet();

      assertThat(noticed.await(20, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** Returns a clock that, once it is past 0, counts down the latch and throws on every reading. */
  private static ManualClock failing(CountDownLatch readings) {
    return new ManualClock() {
      @Override
      public AgentInstant reading() {
        if (millis.get() > 0) {
          readings.countDown();
          throw new StackOverflowError();
        }
        return super.reading();
      }
    };
  }

  /** Asserts only a lower bound on the elapsed time, so a slow machine cannot fail the test. */
  @Test
  void backsOffAfterItsOwnFailures() throws InterruptedException {
    CountDownLatch readings = new CountDownLatch(10);
    ManualClock failing = failing(readings);
    DeadlineWatchdog watchdog = new DeadlineWatchdog(failing, log);
    failing.millis.set(1);
    long start = System.nanoTime();
    watchdog.start();
    readings.await();
    watchdog.close();
    assertThat(System.nanoTime() - start).isGreaterThan(100 * MILLI);
  }

  @Test
  @SuppressWarnings("NullAway") // with a null log, logging fails, as it would without free memory
  void keepsRunningIfLoggingAFailureAlsoFails() throws InterruptedException {
    CountDownLatch readings = new CountDownLatch(5);
    ManualClock failing = failing(readings);
    try (DeadlineWatchdog watchdog = new DeadlineWatchdog(failing, null)) {
      failing.millis.set(1);
      watchdog.start();
      assertThat(readings.await(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
