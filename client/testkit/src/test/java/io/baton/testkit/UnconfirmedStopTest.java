package io.baton.testkit;

import static io.baton.testkit.SlowWork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests planned moves away from work that ignores interrupts, with real agents and a real
 * coordinator. Each test counts the batches that run at once.
 */
@Timeout(120)
@Tag(Tier.SLOW)
final class UnconfirmedStopTest {
  private static final String GROUP = "reports";
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final Duration DEMOTE = Duration.ofSeconds(20);

  /** Longer than two deadlines, the TTL after a revocation, and the verdict on overdue work. */
  private static final Duration LONG = Duration.ofSeconds(100);

  private final TestCluster cluster = TestCluster.start();
  private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger started = new AtomicInteger();

  @AfterEach
  void stop() {
    mayFinish.complete(null);
    cluster.close();
  }

  private void batch() {
    started.incrementAndGet();
    running.incrementAndGet();
    mayFinish.join();
    running.decrementAndGet();
  }

  private static void awaitInterrupt() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(condition);
  }

  private AgentBuilder member(TestGroup kind, String id) {
    if (!cluster.hasGroup(GROUP)) {
      cluster.createGroup(GROUP, kind.ttl(TTL).deadlines(TTL, DEMOTE));
    }
    return cluster.agent(GROUP, id);
  }

  private Agent startLoop(String id) {
    Agent agent = member(TestGroup.activePassive(), id).start();
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            agent
                .group()
                .runWhileActive(lease -> {
                  batch();
                  awaitInterrupt();
                });
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    return agent;
  }

  private Agent startTwoLoops() {
    Agent a = startLoop("a");
    eventually(() -> running.get() == 1);
    startLoop("b");
    cluster.awaitReady(GROUP, "b");
    return a;
  }

  private void assertTheSuccessorWaitsForTheBatch() {
    cluster.advanceTime(LONG);
    assertThat(cluster.active(GROUP)).isEmpty();
    assertThat(started).hasValue(1);

    mayFinish.complete(null);

    eventually(() -> started.get() == 2);
    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void aSwitchoverWaitsForATaskThatIgnoresItsInterrupt() {
    startTwoLoops();

    cluster.switchover(GROUP, "b");

    assertTheSuccessorWaitsForTheBatch();
  }

  @Test
  void forceStartsTheSuccessorBesideSuchATask() {
    startTwoLoops();
    cluster.switchover(GROUP, "b");
    cluster.advanceTime(DEMOTE.multipliedBy(3));

    cluster.forceHandover(GROUP, "a");
    cluster.advanceTime(TTL.plusSeconds(5));

    eventually(() -> running.get() == 2);
  }

  @Test
  void aSwitchoverWaitsWhileOnPassiveThrows() {
    AtomicInteger calls = new AtomicInteger();
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            Thread.ofPlatform().daemon().start(UnconfirmedStopTest.this::batch);
          }

          @Override
          public void onPassive(Cause cause) {
            calls.incrementAndGet();
            if (running.get() > 0) {
              throw new IllegalStateException("still running");
            }
          }
        };
    member(TestGroup.activePassive(), "a").listener(listener).start();
    eventually(() -> running.get() == 1);
    cluster.agent(GROUP, "b").listener(listener).start();
    cluster.awaitReady(GROUP, "b");

    cluster.switchover(GROUP, "b");

    eventually(() -> calls.get() > 1);
    assertTheSuccessorWaitsForTheBatch();
  }

  @Test
  void aRebalancingIsGivenUpAndTheSlotReturnsToItsHolder() {
    Agent a = startSlots("a");
    eventually(() -> running.get() == 2);
    startSlots("b");
    eventually(() -> a.group().leases().size() == 1);

    cluster.advanceTime(LONG);
    assertThat(started).hasValue(2);
    mayFinish.complete(null);

    eventually(() -> a.group().leases().size() == 2);
    eventually(() -> cluster.active(GROUP).size() == 2);
    assertThat(cluster.active(GROUP)).containsOnly("a");
  }

  private Agent startSlots(String id) {
    return member(TestGroup.sharded(2), id)
        .runPerSlot(lease -> {
          batch();
          if (lease.isValid()) {
            awaitInterrupt();
          }
        })
        .start();
  }
}
