package io.baton.testkit;

import static io.baton.testkit.SlowWork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a task that loops on {@code isValid()} can save its position, however it is stopped.
 */
@Timeout(120)
@Tag(Tier.SLOW)
final class GracePeriodTest {
  private static final String GROUP = "reports";
  private static final Duration DEMOTE = Duration.ofMinutes(2);

  private final TestCluster cluster = TestCluster.start();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Lease> lease = new CompletableFuture<>();
  private final CompletableFuture<String> outcome = new CompletableFuture<>();

  @AfterEach
  void stop() {
    threads.shutdownNow();
    cluster.close();
  }

  private Agent startLooping(Duration demoteDeadline) {
    cluster.createGroup(GROUP, TestGroup.activePassive().deadlines(TIMEOUT, demoteDeadline));
    Agent agent = cluster.agent(GROUP, "a").listener(new PassiveRecorder()).start();
    cluster.awaitActive(GROUP, "a");
    cluster.agent(GROUP, "b").start();
    cluster.awaitReady(GROUP, "b");
    threads.execute(() -> agent.group().runIfActive(this::loop));
    assertThat(lease).succeedsWithin(TIMEOUT);
    return agent;
  }

  /** Spoils the outcome if {@code onPassive} does not wait for the task. */
  private final class PassiveRecorder implements RoleListener {
    @Override
    public void onActive(Lease granted) {}

    @Override
    public void onPassive(Cause cause) {
      outcome.complete("onPassive ran before the task had ended");
    }
  }

  private void loop(Lease held) {
    lease.complete(held);
    try {
      while (held.isValid()) {
        blockingWrite();
      }
      blockingWrite();
      outcome.complete("saved");
    } catch (InterruptedException e) {
      outcome.complete("interrupted");
    }
  }

  private static void blockingWrite() throws InterruptedException {
    Thread.sleep(20);
  }

  private void assertSavedAndHandedOver() {
    assertThat(outcome).succeedsWithin(TIMEOUT).isEqualTo("saved");
    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void theLoopEndsAtTheDemoteDeadline() {
    startLooping(Duration.ofSeconds(1));

    cluster.switchover(GROUP, "b");

    assertSavedAndHandedOver();
  }

  @Test
  void theLoopContinuesAfterTheRequestAndEndsIfAnOperatorForcesTheHandover() {
    startLooping(DEMOTE);
    cluster.switchover(GROUP, "b");
    await().atMost(TIMEOUT).until(lease.join()::isReleaseRequested);
    assertThat(lease.join().isValid()).isTrue();

    cluster.forceHandover(GROUP, "a");

    assertSavedAndHandedOver();
  }

  @Test
  void theLoopEndsAfterAResignation() {
    startLooping(Duration.ofSeconds(2)).group().resign();

    assertSavedAndHandedOver();
  }

  @Test
  void theLoopEndsDuringAShutdown() {
    var _ = startLooping(DEMOTE).closeAsync(Duration.ofSeconds(2));

    assertSavedAndHandedOver();
  }

  @Test
  void theLoopEndsIfTheLeaseExpires() {
    startLooping(DEMOTE);

    cluster.partition("a");
    cluster.advanceTime(lease.join().remaining());

    assertThat(outcome).succeedsWithin(TIMEOUT).isEqualTo("saved");
    cluster.heal("a");
  }
}
