package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Role;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LocksUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class FakeLocksTest {
  private final FakeAgent agent = new FakeAgent("jobs", "a");

  @Test
  void aPassiveAgentsLockExcludesOthersUntilItIsReleased() {
    try (agent) {
      HeldLock first = agent.locks().tryLock("report").orElseThrow();
      assertThat(agent.locks().tryLock("report")).isEmpty();

      first.close();

      try (HeldLock second = agent.locks().tryLock("report").orElseThrow()) {
        assertThat(second.epoch()).isGreaterThan(first.epoch());
      }
    }
  }

  @Test
  void closeAsyncEndsTheLeaseAndWaitsForHeldLocks() {
    agent.activate();
    HeldLock lock = agent.locks().tryLock("report").orElseThrow();

    CompletableFuture<Void> closed = agent.closeAsync(Duration.ZERO);

    assertThat(agent.role()).isEqualTo(Role.PASSIVE);
    assertThat(lock.isHeld()).isTrue();
    assertThat(closed).isNotDone();
    lock.close();
    assertThat(closed).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void aClosedAgentRefusesLocks() {
    agent.close();

    assertThatThrownBy(() -> agent.locks().tryLock("report"))
        .isInstanceOf(LocksUnavailableException.class);
  }
}
