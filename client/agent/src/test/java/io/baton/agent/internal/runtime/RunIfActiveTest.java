package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.proto.v1.AgentMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that {@code runIfActive} runs a task only on the active member, and that no other member
 * runs one until it has finished.
 */
@Timeout(60)
@SuppressWarnings("ReferenceEquality") // Members are compared by identity.
final class RunIfActiveTest {
  private static final String GROUP = "orders";
  private static final io.baton.proto.v1.Cause SWITCHOVER =
      io.baton.proto.v1.Cause.CAUSE_SWITCHOVER;

  private FakeCoordinator coordinator;

  @BeforeEach
  void start() throws IOException {
    coordinator = new FakeCoordinator(30_000);
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  private static Agent agent(FakeCoordinator server, RoleListener listener) {
    return agent(Agent.builder(), server, listener);
  }

  private static Agent agent(AgentBuilder builder, FakeCoordinator server, RoleListener listener) {
    Agent agent =
        builder
            .endpoints(server.address())
            .group(GROUP)
            .member("a")
            .listener(listener)
            .readiness(Readiness.READY)
            .closeTimeout(Duration.ofSeconds(3))
            .start();
    await().until(() -> server.received().stream().anyMatch(AgentMessage::hasJoin));
    return agent;
  }

  private static long activate(FakeCoordinator server, Agent agent) throws InterruptedException {
    long epoch = server.grant(GROUP);
    assertThat(agent.group().awaitActive(Duration.ofSeconds(20))).isPresent();
    return epoch;
  }

  /** Two members each run the job on a timer, and the lease moves while a job is running. */
  @Test
  void aScheduledJobNeverOverlapsAcrossASwitchover() throws Exception {
    AtomicInteger running = new AtomicInteger();
    AtomicInteger maxConcurrent = new AtomicInteger();
    List<Agent> workers = new CopyOnWriteArrayList<>();
    CountDownLatch started = new CountDownLatch(1);
    ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
    try (FakeCoordinator others = new FakeCoordinator(30_000);
        Agent first = agent(coordinator, new RecordingListener());
        Agent second = agent(others, new RecordingListener())) {
      for (Agent member : List.of(first, second)) {
        Runnable job =
            () ->
                member
                    .group()
                    .runIfActive(lease -> {
                      maxConcurrent.accumulateAndGet(running.incrementAndGet(), Math::max);
                      workers.add(member);
                      started.countDown();
                      if (member == first) { // keep working after the lease is revoked
                        await().until(() -> member.group().role() == Role.PASSIVE);
                        long keepAlivesBefore = coordinator.keepAlives();
                        await().until(() -> coordinator.keepAlives() > keepAlivesBefore);
                      }
                      running.decrementAndGet();
                    });
        var _ = timers.scheduleWithFixedDelay(job, 0, 1, TimeUnit.MILLISECONDS);
      }
      long epoch = activate(coordinator, first);
      started.await();

      coordinator.revoke(GROUP, SWITCHOVER);
      await().until(() -> coordinator.hasReceivedStopped(epoch));
      activate(others, second); // a real coordinator also grants only after the stop

      await().until(() -> workers.size() > 5);
      assertThat(maxConcurrent).hasValue(1);
      assertThat(workers).startsWith(first, second).containsOnlyOnce(first);
    } finally {
      timers.shutdownNow();
    }
  }

  @Test
  void aPassiveMemberRunsNothing() {
    try (Agent agent = agent(coordinator, new RecordingListener())) {
      assertThat(agent.group().runIfActive(lease -> fail())).isFalse();
      assertThat(agent.group().runIfActive(0, lease -> fail())).isFalse();
    }
  }

  private static void fail() {
    throw new AssertionError("the task must not run");
  }

  @Test
  void anExceptionReachesTheCallerAndDoesNotChangeTheRole() throws Exception {
    try (Agent agent = agent(coordinator, new RecordingListener())) {
      long epoch = activate(coordinator, agent);
      assertThatThrownBy(() ->
              agent
                  .group()
                  .runIfActive(lease -> {
                    throw new IOException("epoch " + lease.epoch());
                  }))
          .isInstanceOf(IOException.class)
          .hasMessage("epoch " + epoch);
      assertThat(agent.group().role()).isEqualTo(Role.ACTIVE);
      assertThat(agent.group(GROUP).runIfActive(0, Lease::assertValid)).isTrue();
    }
  }

  /** Nested calls must not deadlock. */
  @Test
  void canBeNestedAndCalledFromCallbacks() throws Exception {
    List<String> ran = new CopyOnWriteArrayList<>();
    CompletableFuture<Agent> itself = new CompletableFuture<>();
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            ran.add("onActive " + itself.join().group().runIfActive(l -> {}));
          }

          @Override
          public void onPassive(Cause cause) {
            ran.add("onPassive " + itself.join().group().runIfActive(l -> {}));
          }
        };
    try (Agent agent = agent(coordinator, listener)) {
      assertThat(itself.complete(agent)).isTrue();
      long epoch = activate(coordinator, agent);
      boolean outer =
          agent
              .group()
              .runIfActive(lease -> {
                ran.add("inner " + agent.group().runIfActive(l -> {}));
                assertThatThrownBy(() -> agent.group().runWhileActive(l -> {}))
                    .isInstanceOf(IllegalStateException.class);
                coordinator.revoke(GROUP, SWITCHOVER);
                await().until(() -> agent.group().role() == Role.PASSIVE);
                ran.add("revoked " + agent.group().runIfActive(l -> {}));
              });
      assertThat(outer).isTrue();
      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(ran)
          .containsExactly("onActive false", "inner true", "revoked false", "onPassive false");
    }
  }

  @Test
  void aTaskThatOutlivesTheLeaseIsInterruptedAndTheFlagIsClearedAfterwards() throws Exception {
    PausedClock clock = new PausedClock();
    try (FakeCoordinator brief = new FakeCoordinator(1_000);
        AgentRuntime runtime = AgentRuntime.forTests(clock::nanos);
        Agent agent = agent(Agent.builder().runtime(runtime), brief, new RecordingListener())) {
      long epoch = activate(brief, agent);
      List<String> ended = new ArrayList<>();
      boolean ran =
          agent
              .group()
              .runIfActive(lease -> {
                brief.stopResponding();
                clock.start();
                try {
                  new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                  ended.add("interrupted, active: " + lease.isValid());
                  Thread.currentThread().interrupt();
                }
              });
      assertThat(ran).isTrue();
      assertThat(ended).containsExactly("interrupted, active: false");
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
      brief.resumeResponding();
      await().until(() -> brief.hasReceivedStopped(epoch));
    }
  }
}
