package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.CoordinatorAddress;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.LeaderHint;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real agent against a scripted coordinator. */
@Timeout(120)
class AgentEndToEndTest {
  private static final long TTL_MILLIS = 60_000;

  private final PausedClock clock = new PausedClock();
  private final AgentRuntime runtime = AgentRuntime.forTests(clock::nanos);
  private FakeCoordinator coordinator;
  private final RecordingListener listener = new RecordingListener();

  @BeforeEach
  void start() throws Exception {
    coordinator = new FakeCoordinator(TTL_MILLIS);
  }

  @AfterEach
  void stop() throws Exception {
    clock.start();
    runtime.close();
    coordinator.close();
  }

  private AgentBuilder builder() {
    return Agent.builder()
        .endpoints(coordinator.address())
        .group("orders")
        .member("a")
        .listener(listener)
        .readiness(Readiness.READY)
        .closeTimeout(Duration.ofSeconds(30));
  }

  /** Replaces the coordinator by one whose leases last a second, once the clock has started. */
  private AgentBuilder withShortLeases() throws Exception {
    coordinator.close();
    coordinator = new FakeCoordinator(1_000);
    return builder().runtime(runtime).closeTimeout(Duration.ofSeconds(3));
  }

  private void awaitJoined() {
    await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
  }

  @Test
  void startsOnAGrantStopsOnARevocationAndReportsBoth() throws Exception {
    try (Agent agent = builder().start()) {
      awaitJoined();
      long epoch = coordinator.grant("orders");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();
      assertThat(lease.epoch()).isEqualTo(epoch);
      lease.assertValid();
      assertThat(agent.group().role()).isEqualTo(Role.ACTIVE);
      await().until(() -> coordinator.hasReceivedStarted(epoch));

      coordinator.revoke("orders", Cause.CAUSE_SWITCHOVER);

      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(listener.calls()).containsExactly("active " + epoch, "passive SWITCHOVER");
      assertThatThrownBy(lease::assertValid).isInstanceOf(NotActiveException.class);
      assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
    }
  }

  @Test
  void aResignationReportsItsReason() throws Exception {
    try (Agent agent = builder().start()) {
      awaitJoined();
      long epoch = coordinator.grant("orders");
      assertThat(agent.group().awaitActive(Duration.ofSeconds(60))).isPresent();

      agent.group("orders").resign("exit code 137: out of memory");

      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(
              coordinator.received().stream()
                  .flatMap(m -> m.getReport().getReleasingList().stream()))
          .allSatisfy(lapse -> {
            assertThat(lapse.getCause()).isEqualTo(LapseCause.LAPSE_CAUSE_RESIGNED);
            assertThat(lapse.getDetail()).isEqualTo("exit code 137: out of memory");
          })
          .isNotEmpty();
    }
  }

  @Test
  void theWatchdogEndsTheLeaseAtItsDeadlineIfNoCoordinatorResponds() throws Exception {
    AgentBuilder builder = withShortLeases();
    try (Agent agent = builder.start()) {
      awaitJoined();
      long epoch = coordinator.grant("orders");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();

      coordinator.stopResponding();
      clock.start();

      await().until(() -> listener.calls().contains("passive DEADLINE"));
      assertThat(lease.isValid()).isFalse();
      coordinator.resumeResponding();
      await().until(() -> coordinator.hasReceivedStopped(epoch));
    }
  }

  @Test
  @Tag(Tier.SLOW)
  void theLeaseIsHeldUnconfirmedUnderHoldIfFenced() throws Exception {
    AgentBuilder builder = withShortLeases();
    coordinator.onCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
    try (Agent agent = builder.start()) {
      awaitJoined();
      coordinator.grant("orders");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();

      coordinator.stopResponding();
      clock.start();
      await().until(() -> !lease.isValid());

      lease.assertHeld();
      assertThat(agent.group().role()).isEqualTo(Role.ACTIVE);
      assertThat(agent.group().leases()).isEmpty();
      assertThat(agent.group().owns(0)).isFalse();
      assertThatThrownBy(() -> agent.group().assertOwns(0))
          .hasMessageContaining("epoch " + lease.epoch())
          .isInstanceOfSatisfying(
              NotActiveException.class, e -> assertThat(e.isUnconfirmed()).isTrue());
      assertThatThrownBy(lease::assertValid)
          .isInstanceOfSatisfying(
              NotActiveException.class, e -> assertThat(e.isUnconfirmed()).isTrue());
      assertThat(listener.calls()).hasSize(1);

      coordinator.resumeResponding();
      await().until(lease::isValid);
      coordinator.stopResponding();
      await().until(() -> !lease.isValid());
      coordinator.endSession();
      coordinator.resumeResponding();

      await().until(() -> listener.calls().contains("passive LOST"));
      assertThatThrownBy(lease::assertHeld)
          .isInstanceOfSatisfying(
              NotActiveException.class, e -> assertThat(e.isUnconfirmed()).isFalse());
      assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
    }
  }

  /**
   * The coordinator stops responding during {@code onActive}, and resumes after it has returned.
   */
  @Test
  void aTaskRunsUnderALeaseThatWasUnconfirmedWhenItBegan() throws Exception {
    AgentBuilder builder = withShortLeases();
    coordinator.onCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
    RecordingListener slow =
        new RecordingListener() {
          @Override
          public void onActive(Lease granted) throws Exception {
            coordinator.stopResponding();
            clock.start();
            await().until(() -> !granted.isValid());
            super.onActive(granted);
          }
        };
    try (Agent agent = builder.listener(slow).start()) {
      runWhileActive(
          agent,
          lease -> {
            slow.record("task " + lease.epoch());
            new CountDownLatch(1).await();
          });
      awaitJoined();
      long epoch = coordinator.grant("orders");

      await().until(() -> slow.calls().contains("task " + epoch));

      assertThat(agent.group().awaitActive(Duration.ofSeconds(60))).isPresent();
      coordinator.resumeResponding();
    }
  }

  @Test
  void aClosingAgentBecomesPassiveBeforeItLeaves() throws Exception {
    Agent agent = builder().start();
    awaitJoined();
    long epoch = coordinator.grant("orders");
    assertThat(agent.group().awaitActive(Duration.ofSeconds(60))).isPresent();

    agent.close();

    assertThat(listener.calls()).containsExactly("active " + epoch, "passive CLOSING");
    assertThat(coordinator.hasReceivedStopped(epoch)).isTrue();
    assertThat(coordinator.received().get(coordinator.received().size() - 1).hasClose()).isTrue();
  }

  @Test
  void anAgentClosedFromItsCallbackReleasesItsStateDirectoryAfterwards(@TempDir Path state)
      throws Exception {
    AtomicReference<Agent> self = new AtomicReference<>();
    RecordingListener closing =
        new RecordingListener() {
          @Override
          public void onActive(Lease granted) throws Exception {
            super.onActive(granted);
            Objects.requireNonNull(self.get()).close();
            record("closed");
          }
        };
    self.set(builder().listener(closing).stateDirectory(state).start());
    awaitJoined();
    coordinator.grant("orders");
    await().until(() -> closing.calls().contains("passive CLOSING"));
    assertThat(closing.calls()).element(1).isEqualTo("closed");
    await().until(() -> canBeOpened(state));
  }

  private static boolean canBeOpened(Path state) {
    try (StateDirectory directory = StateDirectory.open(state, true, "")) {
      return !directory.incarnation().isEmpty();
    } catch (IllegalStateException e) {
      return false;
    }
  }

  @Test
  void theLeaseSurvivesABrokenStream() throws Exception {
    try (Agent agent = builder().start()) {
      awaitJoined();
      coordinator.grant("orders");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();
      long deadlineNanos = lease.remaining().toNanos() + System.nanoTime();

      coordinator.breakStream();

      await()
          .until(() ->
              coordinator.received().stream()
                  .anyMatch(m -> m.hasOpen() && m.getOpen().getSession() != 0));
      await().until(() -> System.nanoTime() + lease.remaining().toNanos() > deadlineNanos);
      lease.assertValid();
      assertThat(listener.calls()).hasSize(1);
    }
  }

  @Test
  void aTaskIsInterruptedWhenItsLeaseEndsAndRunsAgainUnderTheNext() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    try (Agent agent = builder().start()) {
      Thread worker =
          new Thread(() -> {
            try {
              agent
                  .group()
                  .runWhileActive(lease -> {
                    listener.record("task " + lease.epoch());
                    new CountDownLatch(1).await();
                  });
            } catch (InterruptedException e) {
              listener.record("interrupted from outside");
            }
            ended.countDown();
          });
      worker.start();
      awaitJoined();
      long first = coordinator.grant("orders");
      await().until(() -> listener.calls().contains("task " + first));
      coordinator.revoke("orders", Cause.CAUSE_SWITCHOVER);
      await().until(() -> coordinator.hasReceivedStopped(first));
      long second = coordinator.grant("orders");
      await().until(() -> listener.calls().contains("task " + second));
    }
    ended.await();
    assertThat(listener.calls()).doesNotContain("interrupted from outside");
    assertThat(listener.calls()).endsWith("passive CLOSING");
  }

  /**
   * The lease is revoked and granted again after the task has failed, but before the agent handles
   * the failure.
   */
  @Test
  void aTaskFailureUnderALostLeaseDoesNotEndTheNextLease() throws Exception {
    AtomicLong second = new AtomicLong();
    try (Agent agent = builder().start()) {
      RuntimeException slow =
          new IllegalStateException() {
            @Override
            public StackTraceElement[] getStackTrace() {
              if (second.get() == 0) {
                long first = agent.group().lease().orElseThrow().epoch();
                coordinator.revoke("orders", Cause.CAUSE_SWITCHOVER);
                await().until(() -> coordinator.hasReceivedStopped(first));
                second.set(coordinator.grant("orders"));
                await().until(() -> agent.group().lease().isPresent());
              }
              return super.getStackTrace();
            }
          };
      runWhileActive(
          agent,
          lease -> {
            listener.record("task " + lease.epoch());
            if (second.get() == 0) {
              throw slow;
            }
            new CountDownLatch(1).await();
          });
      awaitJoined();
      coordinator.grant("orders");
      await().until(() -> listener.calls().contains("task " + second));
      agent.group().lease().orElseThrow().assertValid();
    }
  }

  static void runWhileActive(Agent agent, ActiveTask task) {
    new Thread(
            () -> {
              try {
                agent.group().runWhileActive(task);
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            })
        .start();
  }

  @Test
  @Tag(Tier.SLOW)
  void aBlockedOnActiveIsInterruptedWhenItTakesTooLong() throws Exception {
    AgentBuilder builder = withShortLeases();
    RecordingListener blocked =
        new RecordingListener() {
          @Override
          public void onActive(Lease lease) throws Exception {
            super.onActive(lease);
            clock.start();
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException e) {
              record("interrupted");
              throw e;
            }
          }
        };
    try (Agent agent = builder.listener(blocked).start()) {
      awaitJoined();
      long epoch = coordinator.grant("orders");
      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(blocked.calls())
          .containsExactly("active " + epoch, "interrupted", "passive PROMOTION_TIMEOUT");
      assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
    }
  }

  @Test
  void theEmergencyHookRunsWhileACallbackIsBlocked() throws Exception {
    AgentBuilder builder = withShortLeases();
    CountDownLatch stuck = new CountDownLatch(1);
    CountDownLatch emergency = new CountDownLatch(1);
    RecordingListener uninterruptible =
        new RecordingListener() {
          @Override
          public void onPassive(io.baton.agent.Cause cause) throws Exception {
            super.onPassive(cause);
            while (stuck.getCount() > 0) {
              try {
                stuck.await();
              } catch (InterruptedException e) {
                record("interrupted");
              }
            }
          }
        };
    try (Agent agent =
        builder.listener(uninterruptible).emergencyHook(lease -> emergency.countDown()).start()) {
      awaitJoined();
      coordinator.grant("orders");
      assertThat(agent.group().awaitActive(Duration.ofSeconds(60))).isPresent();

      coordinator.stopResponding();
      clock.start();

      emergency.await();
      assertThat(uninterruptible.calls()).endsWith("passive DEADLINE", "interrupted");
      stuck.countDown();
    }
  }

  @Test
  void aHintFromAnotherCoordinatorMovesTheStream() throws Exception {
    try (FakeCoordinator other = new FakeCoordinator(TTL_MILLIS);
        Agent agent = builder().endpoints(other.address()).start()) {
      await().until(() -> coordinator.watchers() == 1 && other.watchers() == 1);
      await().until(agent::isConnected);
      FakeCoordinator from = coordinator.received().isEmpty() ? other : coordinator;
      FakeCoordinator to = from == other ? coordinator : other;

      to.hint(LeaderHint.newBuilder().setTerm(9).setLeaderAddress(to.address()).build());

      await().until(() -> to.received().stream().anyMatch(AgentMessage::hasOpen));
    }
  }

  /** Blocks more observers than an agent with one group has callback threads. */
  @Test
  void blockedObserversDelayNeitherCallbacksNorOtherObservers() throws Exception {
    CountDownLatch stuck = new CountDownLatch(1);
    CountDownLatch notified = new CountDownLatch(1);
    try (Agent agent = builder().start()) {
      awaitJoined();
      for (int i = 0; i < 8; i++) {
        agent.observe((group, active) -> {
          try {
            stuck.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });
      }
      agent.observe((group, active) -> notified.countDown());
      notified.await();

      coordinator.grant("orders");

      assertThat(agent.group().awaitActive(Duration.ofSeconds(60))).isPresent();
      stuck.countDown();
    }
  }

  /** The cluster ID of a {@link FakeCoordinator} is "fake". */
  @Test
  void ignoresAHintFromAnotherCluster() throws Exception {
    try (FakeCoordinator foreign = new FakeCoordinator(TTL_MILLIS);
        FakeCoordinator other = new FakeCoordinator(TTL_MILLIS);
        Agent agent = builder().start()) {
      await().until(() -> agent.isConnected() && coordinator.watchers() == 1);
      coordinator.hint(leaderHint(9, foreign).toBuilder().setClusterId("another cluster").build());

      coordinator.hint(leaderHint(5, other).toBuilder().setClusterId("fake").build());

      await().until(() -> other.received().stream().anyMatch(AgentMessage::hasOpen));
      assertThat(foreign.received()).isEmpty();
    }
  }

  @Test
  void aCoordinatorThatLeftTheListLosesItsConnection() throws Exception {
    try (FakeCoordinator other = new FakeCoordinator(TTL_MILLIS);
        Agent agent = builder().start()) {
      await().until(() -> agent.isConnected() && coordinator.watchers() == 1);
      coordinator.hint(leaderHint(5, coordinator, coordinator, other));
      await().until(() -> other.watchers() == 1);

      coordinator.hint(leaderHint(6, coordinator, coordinator));

      await().until(() -> other.connections() == 0);
      assertThat(coordinator.connections()).isEqualTo(1);
    }
  }

  /** A leader's advertised address may be missing from the coordinator list. */
  @Test
  void aLeaderThatIsInNoListKeepsItsConnectionWhileItLeads() throws Exception {
    try (FakeCoordinator other = new FakeCoordinator(TTL_MILLIS);
        Agent agent = builder().start()) {
      await().until(() -> agent.isConnected() && coordinator.watchers() == 1);
      coordinator.hint(leaderHint(5, other));
      await().until(() -> other.watchers() == 1);
      await().until(() -> other.received().stream().anyMatch(AgentMessage::hasKeepAlive));

      coordinator.hint(leaderHint(6, coordinator));

      await().until(() -> other.connections() == 0);
    }
  }

  private static LeaderHint leaderHint(long term, FakeCoordinator leader, FakeCoordinator... all) {
    LeaderHint.Builder hint =
        LeaderHint.newBuilder().setTerm(term).setLeaderAddress(leader.address());
    for (FakeCoordinator each : all) {
      hint.addCoordinators(CoordinatorAddress.newBuilder().setAddress(each.address()));
    }
    return hint.build();
  }
}
