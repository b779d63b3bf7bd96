package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Role;
import io.baton.agent.ShardListener;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.definition.ListenerAdapter;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorLoss;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a batched callback includes every lease that has not ended, even if the process pauses
 * just before it calls the listener. The deadline is 740 ms away.
 */
@Timeout(120)
class BatchedListenerCallsTest {
  /**
   * A clock that jumps by one second when a callback thread reads it for the second time, and does
   * not advance otherwise.
   */
  private static final class JumpingClock implements AgentClock {
    private final AtomicLong nanos = new AtomicLong(1_000_000_000L);
    private final AtomicInteger readings = new AtomicInteger();
    private volatile boolean armed;

    @Override
    public long nanos() {
      boolean calling = Thread.currentThread().getName().startsWith("baton-callback");
      if (armed && calling && readings.incrementAndGet() == 2) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
      }
      return nanos.get();
    }

    @Override
    public AgentInstant reading() {
      return new AgentInstant(nanos.get(), 0);
    }
  }

  private static final class Shards implements ShardListener {
    final List<List<Integer>> assigned = new CopyOnWriteArrayList<>();
    final List<List<Integer>> revoked = new CopyOnWriteArrayList<>();

    @Override
    public void onAssigned(List<Lease> leases) {
      assigned.add(leases.stream().map(Lease::slot).toList());
    }

    @Override
    public void onRevoked(List<Lease> leases, Cause cause) {
      revoked.add(leases.stream().map(Lease::slot).toList());
    }
  }

  private final JumpingClock clock = new JumpingClock();
  private final Shards shards = new Shards();

  @Test
  void leasesHeldUnconfirmedAreAssignedWithTheRest() throws Exception {
    try (FakeCoordinator coordinator = new FakeCoordinator(1_000);
        SharedRuntime runtime = new SharedRuntime(4, clock);
        Agent agent = start(coordinator, runtime)) {
      coordinator.onCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
      long first = grantThree(coordinator);

      await().until(() -> coordinator.hasReceivedStarted(first + 2));

      assertThat(agent.group("g").role()).isEqualTo(Role.ACTIVE);
      assertThat(shards.assigned).containsExactly(List.of(0, 1, 2));
    }
  }

  @Test
  void aBatchThatExpiresDuringDispatchIsNotPartlyAssigned() throws Exception {
    try (FakeCoordinator coordinator = new FakeCoordinator(1_000);
        SharedRuntime runtime = new SharedRuntime(4, clock);
        Agent agent = start(coordinator, runtime)) {
      runtime.watchdog().close();
      long first = grantThree(coordinator);

      await().until(() -> coordinator.hasReceivedStopped(first + 2));

      assertThat(agent.group("g").leases()).isEmpty();
      assertThat(shards.assigned).isEmpty();
      assertThat(shards.revoked).isEmpty();
    }
  }

  private Agent start(FakeCoordinator coordinator, SharedRuntime runtime) {
    return RunningAgent.start(
        AgentSettings.of(
            coordinator.address(),
            "g",
            ListenerAdapter.of(shards),
            true,
            Duration.ofSeconds(1),
            runtime));
  }

  private long grantThree(FakeCoordinator coordinator) {
    await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
    clock.armed = true;
    return coordinator.grantSlots("g", 3);
  }
}
