package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.definition.ListenerAdapter;
import io.baton.agent.internal.protocol.AgentInstant;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that every validity check of a lease reads the clock, and does not depend on a background
 * thread.
 */
@Timeout(120)
class HeldLeaseTest {
  /** A clock that advances only when the test moves it. */
  private static final class ManualClock implements AgentClock {
    private final AtomicLong nanos = new AtomicLong(1_000_000_000L);

    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public AgentInstant reading() {
      return new AgentInstant(nanos.get(), 0);
    }
  }

  @Test
  void assertActiveThrowsAfterTheDeadlineWithoutAnyThreadRunning() throws Exception {
    ManualClock clock = new ManualClock();
    RecordingListener listener = new RecordingListener();
    try (FakeCoordinator coordinator = new FakeCoordinator(1_000);
        SharedRuntime runtime = new SharedRuntime(4, clock);
        Agent agent =
            RunningAgent.start(
                AgentSettings.of(
                    coordinator.address(),
                    "g",
                    ListenerAdapter.of(listener),
                    false,
                    Duration.ofSeconds(15),
                    runtime))) {
      await().until(() -> coordinator.received().stream().anyMatch(m -> m.hasJoin()));
      coordinator.grant("g");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();
      lease.assertValid();
      assertThat(lease.remaining()).isEqualTo(Duration.ofMillis(740));
      runtime.watchdog().close();

      clock.nanos.addAndGet(739_999_999);
      lease.assertValid();
      clock.nanos.addAndGet(1);

      assertThatThrownBy(lease::assertValid).isInstanceOf(NotActiveException.class);
      assertThat(lease.remaining()).isZero();
      assertThat(listener.calls()).hasSize(1);
    }
  }
}
