package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.testing.Size;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Stops real time for all clocks of a cluster, so that any wait for it would never end. */
final class SimulatedTimeTest {
  private final AdjustableClock realTime = new AdjustableClock(System::nanoTime);
  private final TestCluster cluster = new TestCluster(realTime::nanos);
  private Lease lease;

  @BeforeEach
  void startTwoMembersAndStopRealTime() {
    cluster.createGroup("reports");
    Agent a = cluster.agent("reports", "a").start();
    cluster.awaitActive("reports", "a");
    cluster.agent("reports", "b").start();
    cluster.awaitReady("reports", "b");
    lease = a.group().lease().orElseThrow();
    realTime.freeze();
  }

  @AfterEach
  void close() {
    realTime.resume();
    cluster.close();
  }

  @Test
  void timePassesWithoutRealTime() {
    cluster.advanceTime(Duration.ofMinutes(Size.of(5, 60)));

    assertThat(lease.isValid()).isTrue();
    assertThat(cluster.active("reports")).containsExactly("a");
  }

  @Test
  void everyStepEndsWithARenewedLeaseHoweverShortItIs() {
    cluster.advanceTime(Duration.ofSeconds(20));
    Duration whole = lease.remaining();

    for (long millis : new long[] {19_999, 1, 500, 7_000, 60_000}) {
      cluster.advanceTime(Duration.ofMillis(millis));
      assertThat(lease.remaining()).isEqualTo(whole);
    }
  }

  @Test
  void aCallbackThatIsAlreadyRunningGetsRealTimeBeforeItsDeadlinePasses() throws Exception {
    CompletableFuture<Lease> starting = new CompletableFuture<>();
    CompletableFuture<Long> interruptedAtNanos = new CompletableFuture<>();
    RoleListener blocking =
        new RoleListener() {
          @Override
          public void onActive(Lease granted) {
            starting.complete(granted);
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException e) {
              interruptedAtNanos.complete(System.nanoTime());
            }
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    realTime.resume();
    cluster.createGroup(
        "mail",
        TestGroup.activePassive().deadlines(Duration.ofSeconds(15), Duration.ofSeconds(15)));
    cluster.agent("mail", "c").listener(blocking).start();
    assertThat(starting).succeedsWithin(Duration.ofMinutes(1));
    cluster.agent("mail", "d").start(); // Without a replacement, the start would go on.
    cluster.awaitReady("mail", "d");
    long beganAtNanos = System.nanoTime();

    cluster.advanceTime(Duration.ofSeconds(19));

    assertThat(Duration.ofNanos(interruptedAtNanos.get(1, TimeUnit.MINUTES) - beganAtNanos))
        .isGreaterThanOrEqualTo(Duration.ofMillis(500));
  }

  @Test
  void aFailoverCompletesAlongTheWay() {
    cluster.partition("a");

    cluster.advanceTime(Duration.ofMinutes(5));

    assertThat(lease.isValid()).isFalse();
    assertThat(cluster.active("reports")).containsExactly("b");
  }
}
