package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Grant;
import io.baton.agent.Readiness;
import io.baton.agent.lock.HeldLock;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a lease, a lock and a run are admitted, limited, lost, awaited and taken over by the
 * same rules, with real agents and a real coordinator.
 */
@Tag(Tier.GATE)
@Tag(Area.JOBS)
@ExtendWith(BatonExtension.class)
@Timeout(180)
final class GrantContractTest {
  private static final String GROUP = "g";
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final Duration DEMOTE_DEADLINE = Duration.ofMinutes(2);
  private static final Duration STEP = Duration.ofMillis(100);
  private static final TestGroup KIND =
      TestGroup.activePassive().ttl(TTL).deadlines(TTL, DEMOTE_DEADLINE);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch mayFinish = new CountDownLatch(1);

  /** What the work of all members has done, in order. */
  private final List<String> events = new CopyOnWriteArrayList<>();

  private TestCluster cluster;

  @BeforeEach
  void start(TestCluster started) {
    cluster = started;
  }

  @AfterEach
  void stop() {
    mayFinish.countDown();
    threads.shutdownNow();
  }

  private Agent join(String member, Readiness readiness) {
    if (!cluster.hasGroup(GROUP)) {
      cluster.createGroup(GROUP, KIND);
    }
    Agent agent = cluster.agent(GROUP, member).readiness(readiness).start();
    cluster
        .coordinator()
        .await(member + " to join", state -> state.group(GROUP).member(member) != null);
    return agent;
  }

  /** Asks for the grant, and returns it once the work has begun. The work lasts until the end. */
  private CompletableFuture<Grant> work(
      GrantKind kind, Agent agent, String member, Duration limit) {
    CompletableFuture<Grant> begun = new CompletableFuture<>();
    var _ =
        threads.submit(() -> {
          kind.runGuarded(agent.group(GROUP), limit, grant -> runOnce(member, grant, begun));
          return null;
        });
    return begun;
  }

  private CompletableFuture<Grant> work(GrantKind kind, String member) {
    return work(kind, join(member, Readiness.READY), member, GrantKind.NO_LIMIT);
  }

  private void runOnce(String member, Grant grant, CompletableFuture<Grant> begun)
      throws InterruptedException {
    if (begun.isDone()) {
      return;
    }
    events.add(member + " begins");
    begun.complete(grant);
    try {
      mayFinish.await();
      events.add(member + " finishes");
    } catch (InterruptedException e) {
      events.add(member + (grant.isValid() ? " is interrupted while valid" : " is interrupted"));
      throw e;
    }
  }

  private void advanceUntil(BooleanSupplier condition) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          cluster.advanceTime(STEP);
          return condition.getAsBoolean();
        });
  }

  @ParameterizedTest
  @EnumSource
  void aDrainedMemberLeavesTheWorkToAnother(GrantKind kind) throws Exception {
    Agent drained = join("a", Readiness.SYNCING);
    cluster.coordinator().submit(new OperatorCommand.DrainMember(GROUP, "a", true, 0));
    drained.group(GROUP).ready();
    cluster.awaitReady(GROUP, "a");
    var _ = work(kind, drained, "a", GrantKind.NO_LIMIT);

    work(kind, "b").get();

    assertThat(events).containsExactly("b begins");
  }

  /** A lock is asked for by its caller, whatever the member's readiness. */
  @ParameterizedTest
  @EnumSource(names = {"LEASE", "RUN"})
  void anUnhealthyMemberLeavesTheWorkToAFitOne(GrantKind kind) throws Exception {
    Agent fit = join("b", Readiness.READY);
    var _ = work(kind, join("a", Readiness.UNHEALTHY), "a", GrantKind.NO_LIMIT);
    if (kind == GrantKind.RUN) {
      cluster.coordinator().await("the job's record", state -> state.jobs().size() == 1);
    }
    cluster.advanceTime(TTL);

    work(kind, fit, "b", GrantKind.NO_LIMIT).get();

    assertThat(events).containsExactly("b begins");
  }

  /** A lease has no maximum time. */
  @ParameterizedTest
  @EnumSource(names = {"LOCK", "RUN"})
  void workIsInterruptedAfterItsMaximumTimeAndBeforeItsSuccessorBegins(GrantKind kind)
      throws Exception {
    Duration limit = Duration.ofMinutes(2);
    Agent agent = join("a", Readiness.READY);
    Grant first = work(kind, agent, "a", limit).get();
    cluster.advanceTime(limit.minus(TTL));
    assertThat(first.isValid()).isTrue();
    var _ = agent.closeAsync(GrantKind.NO_LIMIT);
    CompletableFuture<Grant> second = work(kind, "b");

    cluster.advanceTime(TTL);
    await().atMost(TTL).until(() -> events.size() > 1);

    assertThat(second.get().epoch()).isGreaterThan(first.epoch());
    assertThat(events).containsExactly("a begins", "a is interrupted", "b begins");
  }

  @ParameterizedTest
  @EnumSource
  void lostWorkBecomesInvalidAndIsInterruptedBeforeItsSuccessorBegins(GrantKind kind)
      throws Exception {
    Grant first = work(kind, "a").get();
    CompletableFuture<Grant> second = work(kind, "b");

    cluster.partition("a");
    cluster.advanceTime(first.remaining().minusSeconds(5));
    advanceUntil(() -> !first.isValid());
    await().atMost(TTL).until(() -> events.size() > 1);
    assertThat(first.isReleaseRequested()).isTrue();
    cluster.advanceTime(TTL);

    assertThat(second.get().epoch()).isGreaterThan(first.epoch());
    assertThat(events).containsExactly("a begins", "a is interrupted", "b begins");
  }

  @Test
  void theOwnerOfABareLockIsNotInterrupted() {
    HeldLock lock = join("a", Readiness.READY).group(GROUP).locks().tryLock("bare").orElseThrow();

    cluster.expire("a");
    cluster.awaitReady(GROUP, "a");
    cluster.advanceTime(TTL);

    assertThat(lock.isValid()).isFalse();
    assertThat(Thread.interrupted()).isFalse();
  }

  /** The member has no lease in the other cases, and still knows the group's deadline. */
  @ParameterizedTest
  @EnumSource
  void aShutdownWaitsForTheWorkUpToTheDemoteDeadline(GrantKind kind) throws Exception {
    Agent agent = join("a", kind == GrantKind.LEASE ? Readiness.READY : Readiness.SYNCING);
    Grant first = work(kind, agent, "a", GrantKind.NO_LIMIT).get();
    CompletableFuture<Grant> second = work(kind, "b");

    CompletableFuture<Void> closed = CompletableFuture.runAsync(agent::close, threads);
    await().atMost(TTL).until(first::isReleaseRequested);
    cluster.advanceTime(DEMOTE_DEADLINE.multipliedBy(3).dividedBy(4));
    assertThat(first.isValid()).isTrue();
    mayFinish.countDown();
    closed.get();
    second.get();

    assertThat(events).startsWith("a begins", "a finishes", "b begins");
  }

  @ParameterizedTest
  @EnumSource
  void aProofOfDeathMovesTheGrantWithoutWaitingForTheTtl(GrantKind kind) throws Exception {
    Grant first = work(kind, "a").get();
    CompletableFuture<Grant> second = work(kind, "b");

    proveDead("a");

    assertThat(second.get().epoch()).isGreaterThan(first.epoch());
    assertThat(first.remaining()).isPositive();
  }

  @ParameterizedTest
  @EnumSource
  void aDelayFollowsTheProofOfDeathIfTheGroupAsksForIt(GrantKind kind) throws Exception {
    FailoverPolicy policy = KIND.spec().failover();
    FailoverPolicy delayed =
        new FailoverPolicy(
            policy.kind(),
            0,
            TTL.toMillis(),
            0,
            policy.flapBudget(),
            policy.flapWindowMillis(),
            policy.failback(),
            policy.onCoordinatorLoss());
    Map<GroupSetting, Long> settings =
        Map.of(GroupSetting.GATHER, 0L, GroupSetting.LOCK_DELAY_SCOPE, 2L);
    cluster
        .coordinator()
        .submit(
            new GroupCommand.CreateGroup(
                GROUP, KIND.spec().withFailover(delayed).withSettings(settings)));
    work(kind, "a").get();
    CompletableFuture<Grant> second = work(kind, "b");

    proveDead("a");
    cluster.advanceTime(TTL.dividedBy(2));
    assertThat(second).isNotDone();
    cluster.advanceTime(TTL);

    assertThat(second.get().isValid()).isTrue();
  }

  private void proveDead(String member) {
    cluster.partition(member);
    String agent =
        cluster
            .coordinator()
            .read(state -> state.session(state.group(GROUP).member(member).session()).agent());
    cluster.coordinator().submit(new AgentCommand.ReportCrash(agent));
  }
}
