package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.ShardListener;
import io.baton.agent.runtime.AgentRuntime;
import java.io.IOException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a stop begins although other callbacks, stops and interrupts are blocked. */
final class IndependentStopsTest extends AgentWithCoordinator {
  private static final int COUNT = 8;

  private final AgentRuntime runtime = new AgentRuntime(1);
  private final CompletableFuture<Void> unblock = new CompletableFuture<>();
  private final AtomicInteger working = new AtomicInteger();
  private final AtomicInteger stopping = new AtomicInteger();

  @AfterEach
  void closeTheAgents() {
    unblock.complete(null);
    runtime.close();
  }

  private Agent start(AgentBuilder builder) {
    Agent agent = builder.runtime(runtime).start();
    await().until(() -> coordinator.isFree("orders"));
    return agent;
  }

  private void joinAndGrant(Agent agent, String name, RecordingListener listener) {
    agent.join(name, group -> group.listener(listener).readiness(Readiness.READY));
    await().until(() -> coordinator.isFree(name));
    coordinator.grant(name);
    await().until(() -> listener.lease() != null);
  }

  private void stopSlowly() {
    stopping.incrementAndGet();
    unblock.join();
  }

  @Test
  void allGroupsStopAtOnceWhateverLimitsTheCallbackThreads() {
    Agent agent = start(builder());
    for (int i = 0; i < COUNT; i++) {
      joinAndGrant(
          agent,
          "tenant-" + i,
          new RecordingListener() {
            @Override
            public void onPassive(Cause cause) {
              stopSlowly();
            }
          });
    }

    coordinator.endSession();

    await().until(() -> stopping.get() == COUNT);
  }

  @Test
  void aTaskThatIgnoresItsInterruptDoesNotKeepTheListenersWorkRunning() {
    RecordingListener listener =
        new RecordingListener() {
          @Override
          public void onPassive(Cause cause) {
            stopping.incrementAndGet();
          }
        };
    Agent agent = start(builder());
    joinAndGrant(agent, "tenant", listener);
    GroupHandle tenant = agent.group("tenant");
    await().until(() -> tenant.owns(0));
    CompletableFuture<Boolean> task =
        CompletableFuture.supplyAsync(() ->
            tenant.runIfActive(lease -> {
              working.incrementAndGet();
              unblock.join();
            }));
    await().until(() -> working.get() == 1);

    coordinator.endSession();

    await().until(() -> stopping.get() == 1);
    CompletableFuture<Void> closed = agent.closeAsync(Duration.ofHours(1));
    assertThat(task).isNotDone();
    assertThat(closed).isNotDone();
    unblock.complete(null);
    await().until(closed::isDone);
  }

  @Test
  void aStopDoesNotWaitBehindAStartThatHasNoThread() {
    Set<Integer> served = ConcurrentHashMap.newKeySet();
    ShardListener shards =
        new ShardListener() {
          @Override
          public void onAssigned(List<Lease> leases) {
            leases.forEach(lease -> served.add(lease.slot()));
          }

          @Override
          public void onRevoked(List<Lease> leases, Cause cause) {
            leases.forEach(lease -> served.remove(lease.slot()));
          }
        };
    Agent agent = start(builder().shards(shards));
    long first = coordinator.grantSlots("orders", 1);
    await().until(() -> coordinator.hasReceivedStarted(first));
    joinAndGrant(
        agent,
        "slow",
        new RecordingListener() {
          @Override
          public void onActive(Lease lease) throws Exception {
            super.onActive(lease);
            unblock.join();
          }
        });
    coordinator.grantSlots("orders", 1);
    await().until(() -> agent.group("orders").owns(1));

    coordinator.revokeSlot("orders", 0);

    await().until(() -> coordinator.hasReceivedStopped(first) || !agent.group("orders").owns(1));
    assertThat(served).containsExactly(1);
    assertThat(agent.group("orders").owns(1)).isTrue();
  }

  /** Like a file on a stalled disk: an interrupt closes the channel, and waits for the write. */
  private final class StalledChannel extends AbstractInterruptibleChannel {
    void write() throws IOException {
      begin();
      working.incrementAndGet();
      unblock.join();
      end(true);
    }

    @Override
    protected void implCloseChannel() {
      stopSlowly();
    }
  }

  @Test
  void anInterruptThatBlocksDelaysNoOtherSlot() {
    start(builder().runPerSlot(lease -> new StalledChannel().write()));
    coordinator.grantSlots("orders", COUNT);
    await().until(() -> working.get() == COUNT);

    coordinator.endSession();

    await().until(() -> stopping.get() == COUNT);
  }
}
