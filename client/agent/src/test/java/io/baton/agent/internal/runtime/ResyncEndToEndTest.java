package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.proto.v1.AgentMessage;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member resyncs before it becomes ready, both at startup and after it has lost its
 * membership.
 */
@Tag(Tier.SLOW)
final class ResyncEndToEndTest extends AgentWithCoordinator {
  @Test
  void aMemberCatchesUpAtItsStartAndAgainAfterItHasLostItsMembership() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    CountDownLatch first = new CountDownLatch(1);
    CountDownLatch second = new CountDownLatch(1);
    AgentBuilder builder =
        builder()
            .onResync(progress -> {
              progress.done(0.25);
              progress.position(7);
              (runs.incrementAndGet() == 1 ? first : second).await();
            });
    try (Agent agent = builder.start()) {
      await().until(() -> hasReceivedProgress(250, 7));
      assertThat(coordinator.lastReadiness()).startsWith("SYNCING");
      first.countDown();
      awaitReadiness("READY");
      assertThat(runs.get()).isEqualTo(1);

      coordinator.endSession();

      await().until(() -> runs.get() == 2);
      assertThat(joins()).containsExactly("SYNCING", "SYNCING");
      second.countDown();
      awaitReadiness("READY");
      assertThat(agent.isConnected()).isTrue();
    }
  }

  @Test
  void aResyncThatWasUnderWayWhenTheMembershipEndedIsFollowedByAnother() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    CountDownLatch first = new CountDownLatch(1);
    CountDownLatch second = new CountDownLatch(1);
    AgentBuilder builder =
        builder().onResync(progress -> (runs.incrementAndGet() == 1 ? first : second).await());
    try (Agent agent = builder.start()) {
      await().until(() -> runs.get() == 1 && joins().size() == 1);

      coordinator.endSession();
      await().until(() -> joins().size() == 2);
      first.countDown();

      await().until(() -> runs.get() == 2);
      assertThat(coordinator.lastReadiness()).startsWith("SYNCING");
      second.countDown();
      awaitReadiness("READY");
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  @Test
  void aResyncThatFailsIsTriedAgain() {
    AtomicInteger runs = new AtomicInteger();
    AgentBuilder builder =
        builder()
            .onResync(progress -> {
              if (runs.incrementAndGet() == 1) {
                throw new IOException("no source");
              }
            });
    try (Agent agent = builder.start()) {
      awaitReadiness("READY");
      assertThat(runs.get()).isEqualTo(2);
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  private boolean hasReceivedProgress(int permille, long position) {
    return coordinator.received().stream()
        .filter(AgentMessage::hasKeepAlive)
        .flatMap(message -> message.getKeepAlive().getProgressMap().values().stream())
        .anyMatch(progress ->
            progress.getResyncPermille() == permille && progress.getPosition() == position);
  }
}
