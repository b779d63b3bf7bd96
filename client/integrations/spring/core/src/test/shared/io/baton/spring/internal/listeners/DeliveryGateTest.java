package io.baton.spring.internal.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupWatch;
import io.baton.fence.FencedException;
import io.baton.spring.CurrentGrant;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.TransactionFencing;
import io.baton.testing.Tier;
import io.baton.testkit.FakeAgent;
import io.baton.testkit.FakeLease;
import io.baton.testkit.TestCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;

/**
 * Tests which deliveries are returned to the broker. The test's thread acts as the container's
 * consumer.
 */
final class DeliveryGateTest {
  private static final String GROUP = "reports";

  private final FakeAgent agent = new FakeAgent(GROUP, "a");
  private final LeaseGuard guard =
      new LeaseGuard(() -> agent, any -> Optional.empty(), () -> TransactionFencing.DISABLED);
  private final GroupListeners group = new GroupListeners(guard);
  private final Container container = new Container();
  private final ManagedListener listener = new ManagedListener("orders", container);
  private final DeliveryGate gate = new DeliveryGate(listener, guard, any -> group);

  private static final class Container implements ListenerContainer {
    private volatile boolean running;
    private volatile boolean slowToStop;
    private @Nullable Hazard hazard;

    @Override
    public SmartLifecycle lifecycle() {
      return new SmartLifecycle() {
        @Override
        public void start() {
          running = true;
        }

        @Override
        public void stop() {
          running = false;
        }

        @Override
        public boolean isRunning() {
          return running;
        }
      };
    }

    @Override
    public BooleanSupplier stop() {
      running = false;
      return () -> !slowToStop;
    }

    @Override
    public Optional<Hazard> hazard() {
      return Optional.ofNullable(hazard);
    }
  }

  @AfterEach
  void stop() {
    agent.passivate(Cause.RESIGNED);
    group.stop();
  }

  private FakeLease activate() throws Exception {
    listener.assign(group);
    group.add(listener);
    FakeLease lease = agent.activate();
    group.start(lease);
    return lease;
  }

  private void assertRefused(DeliveryGate.Invocation invocation) {
    assertThatThrownBy(() -> gate.deliver(invocation)).isInstanceOf(DeliveryRefusedException.class);
    assertThat(container.running).isFalse();
  }

  private static void callRefusingMethod() {
    assertThat(MessageDelivery.current()).isPresent();
    MessageDelivery.onGuardedCall(GROUP);
    throw new NotActiveException(GROUP, 0, 0);
  }

  @Test
  @Tag(Tier.SLOW)
  void aListenerWhoseMessagesAllFailIsAWarningUntilOneSucceeds() throws Exception {
    try (TestCluster cluster = TestCluster.start()) {
      cluster.createGroup(GROUP);
      GroupHandle member = cluster.agent(GROUP, "a").start().group();
      listener.assign(group);
      group.add(listener);
      group.start(member.awaitActive(Duration.ofSeconds(30)).orElseThrow());
      GroupWatch watch = member.subscribe();
      Callable<@Nullable GroupMember> reported = () -> watch.latest().members().get("a");

      for (int i = 0; i < 4; i++) {
        assertThatThrownBy(() ->
                gate.deliver(() -> {
                  throw new IllegalArgumentException("card 4111");
                }))
            .isInstanceOf(IllegalArgumentException.class);
      }

      GroupMember warned =
          await().until(reported, a -> a != null && a.readinessDetail().contains("orders"));
      assertThat(warned.readiness()).isEqualTo(Readiness.READY);
      assertThat(warned.readinessDetail()).doesNotContain("card 4111");
      gate.deliver(() -> {});
      await().until(reported, a -> a.readinessDetail().isEmpty());
    }
  }

  @Test
  void aReleaseAcknowledgesTheCurrentMessageAndStopsTheContainer() throws Throwable {
    FakeLease lease = activate();

    gate.deliver(() -> {
      agent.requestRelease();
      assertThat(CurrentGrant.lease()).isSameAs(lease);
    });

    assertThat(container.running).isFalse();
    assertThat(MessageDelivery.current()).isEmpty();
  }

  @Test
  void anIdleContainerThatIsSlowToStopDoesNotDelayTheEndOfAnExpiredLease() throws Exception {
    activate();
    container.slowToStop = true;
    agent.passivate(Cause.DEADLINE);

    try {
      assertThat(CompletableFuture.runAsync(group::stop)).succeedsWithin(Duration.ofSeconds(30));
      assertRefused(() -> {});
    } finally {
      container.slowToStop = false;
    }

    activate();
    assertThat(container.running).isTrue();
  }

  @Test
  void anOrdinaryFailureIsLeftToTheContainer() throws Exception {
    activate();
    IllegalStateException failure = new IllegalStateException("a bad message");

    assertThatThrownBy(() ->
            gate.deliver(() -> {
              throw failure;
            }))
        .isSameAs(failure);

    assertThat(container.running).isTrue();
  }

  @Test
  void anyFailureUnderAnUnconfirmedLeaseIsARefusal() throws Exception {
    activate().confirmed(false);

    assertRefused(() -> {
      throw new IllegalStateException("the session was terminated");
    });
  }

  @Test
  void aMessageThatOutlivesTheLeaseIsRefused() throws Exception {
    assertRefused(activate()::end);
  }

  @Test
  void aFencedMessageStopsTheContainerForAWhile() throws Exception {
    activate();

    assertRefused(() -> {
      throw new IllegalStateException(new FencedException(GROUP, 1, 2));
    });

    await().atMost(Duration.ofSeconds(30)).until(() -> container.running);
  }

  @Test
  void aListenerWithoutAGroupJoinsTheGroupThatRefusedItsMessage() throws Exception {
    AtomicBoolean keptAlive = new AtomicBoolean();
    group.allowLateListeners(() -> keptAlive.set(true));
    container.running = true;

    assertRefused(DeliveryGateTest::callRefusingMethod);

    assertThat(keptAlive).isTrue();
    group.start(agent.activate());
    assertThat(container.running).isTrue();
  }

  @Test
  void aListenerThatCannotReturnItsMessageGetsTheException() {
    group.allowLateListeners(() -> {});
    container.hazard = new ListenerContainer.Hazard("it acknowledges early", "Do not.");
    container.running = true;

    assertThatThrownBy(() -> gate.deliver(DeliveryGateTest::callRefusingMethod))
        .isInstanceOf(NotActiveException.class);

    assertThat(container.running).isTrue();
  }
}
