package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.agent.runtime.AgentRuntime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Tests a try-lock while no coordinator responds. The agent's clock advances only when the test
 * moves it.
 */
final class LockOutageTest extends AgentWithCoordinator {
  private final AtomicLong nanos = new AtomicLong();

  private void beginLongOutage(Agent agent) {
    await().until(agent::isConnected);
    coordinator.close();
    await().until(() -> !agent.isConnected());
    nanos.addAndGet(Duration.ofSeconds(5).toNanos());
  }

  @Test
  void aTryLockFailsAtOnceAfterFiveSecondsOfOutage() {
    try (AgentRuntime runtime = AgentRuntime.forTests(nanos::get)) {
      Agent agent = builder().runtime(runtime).closeTimeout(Duration.ZERO).start();
      beginLongOutage(agent);

      long startNanos = System.nanoTime();
      assertThatThrownBy(() -> agent.group().locks().tryLock("report"))
          .isInstanceOf(LocksUnavailableException.class)
          .hasMessageContaining("no coordinator");

      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(2));
    }
  }
}
