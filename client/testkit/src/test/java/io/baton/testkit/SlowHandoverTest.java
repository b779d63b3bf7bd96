package io.baton.testkit;

import static io.baton.testkit.SlowWork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.AsyncRoleListener;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests handovers in which stopping takes several times the TTL, with real agents and a real
 * coordinator.
 */
@Timeout(120)
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
final class SlowHandoverTest {
  private static final String GROUP = "reports";
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final Duration THREE_TTLS = TTL.multipliedBy(3);
  private static final Duration DEMOTE = TTL.multipliedBy(5);
  private static final TestGroup SLOW = slow(TestGroup.activePassive());

  private final TestCluster cluster = TestCluster.start();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final SlowWork work = new SlowWork();

  @AfterEach
  void stop() {
    work.finish();
    cluster.close();
    threads.shutdownNow();
  }

  private static TestGroup slow(TestGroup group) {
    return group.ttl(TTL).deadlines(TTL, DEMOTE);
  }

  private AgentBuilder holder() {
    return cluster.agent(GROUP, "a");
  }

  /** Starts the holder "a" and the standby "b", and returns the holder. */
  private Agent start(TestGroup group, AgentBuilder holder) {
    cluster.createGroup(GROUP, group);
    Agent agent = holder.start();
    cluster.awaitActive(GROUP, "a");
    cluster.agent(GROUP, "b").start();
    cluster.awaitReady(GROUP, "b");
    return agent;
  }

  private Lease beginTask(Agent agent) {
    var _ = threads.submit(() -> agent.group().runIfActive(work));
    return work.awaitStarted();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(condition);
  }

  private void assertTheSuccessorWaitsForTheWork() {
    cluster.advanceTime(THREE_TTLS);
    assertThat(cluster.active(GROUP)).isEmpty();
    assertThat(work.awaitStarted().remainingToStop()).isPositive();
    work.finish();
    cluster.awaitActive(GROUP, "b");
    assertThat(work.wasInterrupted()).isFalse();
  }

  @Test
  void aSwitchoverWaitsForOnPassive() {
    start(SLOW, holder().listener(work));

    cluster.switchover(GROUP, "b");

    assertThat(work.awaitStarted().isValid()).isFalse();
    assertTheSuccessorWaitsForTheWork();
  }

  @Test
  void aSwitchoverWaitsForTheStageOfAnAsyncOnPassive() {
    AsyncRoleListener listener =
        new AsyncRoleListener() {
          @Override
          public CompletionStage<?> onActive(Lease lease) {
            return CompletableFuture.completedStage(null);
          }

          @Override
          public CompletionStage<?> onPassive(Lease lease, Cause cause) {
            return CompletableFuture.runAsync(() -> work.run(lease), threads);
          }
        };
    start(SLOW, holder().listener(listener));

    cluster.switchover(GROUP, "b");

    work.awaitStarted();
    assertTheSuccessorWaitsForTheWork();
  }

  @Test
  void aSwitchoverWaitsForATaskWhoseLeaseStaysValid() {
    Agent a = start(SLOW, holder());
    Lease lease = beginTask(a);

    cluster.switchover(GROUP, "b");

    eventually(() -> a.group().role() == Role.PASSIVE);
    cluster.advanceTime(TTL);
    assertThat(lease.isValid()).isTrue();
    assertThat(lease.isReleaseRequested()).isTrue();
    assertThat(a.group().runIfActive(Lease::assertValid)).isFalse();
    assertTheSuccessorWaitsForTheWork();
  }

  @Test
  void anEndlessTaskIsInterruptedAtOnceAndMayTakeLongToReturn() {
    Agent a = start(SLOW, holder());
    CountDownLatch running = new CountDownLatch(1);
    var _ =
        threads.submit(() -> {
          a.group()
              .runWhileActive(lease -> {
                try {
                  running.countDown();
                  new CountDownLatch(1).await();
                } finally {
                  work.run(lease);
                }
              });
          return null;
        });
    eventually(() -> running.getCount() == 0);

    cluster.switchover(GROUP, "b");

    work.awaitStarted();
    assertTheSuccessorWaitsForTheWork();
  }

  @Test
  void onPassiveCanWaitForALoopThatPollsTheLease() {
    CompletableFuture<Future<?>> loop = new CompletableFuture<>();
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            loop.complete(threads.submit(() -> eventually(() -> !lease.isValid())));
          }

          @Override
          public void onPassive(Cause cause) throws Exception {
            loop.join().get();
          }
        };
    start(SLOW, holder().listener(listener));

    cluster.switchover(GROUP, "b");

    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void aSlotThatIsSlowToStopLeavesTheOtherSlotActive() {
    cluster.createGroup(GROUP, slow(TestGroup.sharded(2)));
    Agent a = holder().shards(work).start();
    eventually(() -> cluster.active(GROUP).size() == 2);
    SlowWork quick = new SlowWork();
    quick.finish();

    cluster.agent(GROUP, "b").shards(quick).start();

    work.awaitStarted();
    cluster.advanceTime(THREE_TTLS);
    assertThat(cluster.active(GROUP)).containsExactly("a");
    assertThat(a.group().leases()).hasSize(1);
    work.finish();
    cluster.awaitActive(GROUP, "b");
    assertThat(work.wasInterrupted()).isFalse();
  }

  @Test
  void anAbortBeforeOnPassiveResumesAllWorkUnderTheSameEpoch() {
    Agent a = start(SLOW, holder());
    List<Long> endlessRuns = new CopyOnWriteArrayList<>();
    var _ =
        threads.submit(() -> {
          a.group()
              .runWhileActive(lease -> {
                endlessRuns.add(lease.epoch());
                new CountDownLatch(1).await();
              });
          return null;
        });
    eventually(() -> endlessRuns.size() == 1);
    Lease lease = beginTask(a);
    cluster.switchover(GROUP, "b");
    eventually(() -> a.group().role() == Role.PASSIVE);

    cluster.abortHandover(GROUP, "a");

    eventually(() -> endlessRuns.size() == 2);
    assertThat(endlessRuns).containsOnly(lease.epoch());
    assertThat(a.group().lease()).containsSame(lease);
    assertThat(cluster.active(GROUP)).containsExactly("a");
    assertThat(work.wasInterrupted()).isFalse();
  }

  @Test
  void anAbortDuringOnPassiveGivesTheFormerHolderANewEpoch() {
    Agent a = start(SLOW, holder().listener(work));
    cluster.switchover(GROUP, "b");
    Lease first = work.awaitStarted();

    cluster.abortHandover(GROUP, "a");
    cluster.advanceTime(THREE_TTLS);
    assertThat(a.group().role()).isEqualTo(Role.PASSIVE);
    work.finish();

    eventually(() -> a.group().role() == Role.ACTIVE);
    assertThat(a.group().lease().orElseThrow().epoch()).isGreaterThan(first.epoch());
    assertThat(first.isValid()).isFalse();
    assertThat(work.wasInterrupted()).isFalse();
  }

  @Test
  void theAbortPolicyKeepsTheRoleAtTheDemoteDeadline() {
    Agent a = start(SLOW.abortAtDemoteDeadline(), holder());
    Lease lease = beginTask(a);
    cluster.switchover(GROUP, "b");
    eventually(() -> a.group().role() == Role.PASSIVE);

    cluster.advanceTime(DEMOTE.plus(TTL));

    eventually(() -> a.group().role() == Role.ACTIVE);
    assertThat(a.group().lease()).containsSame(lease);
    assertThat(work.wasInterrupted()).isFalse();
  }

  @Test
  void anOperatorsForceInterruptsOnPassive() {
    start(SLOW, holder().listener(work));
    cluster.switchover(GROUP, "b");
    work.awaitStarted();

    cluster.forceHandover(GROUP, "a");

    cluster.awaitActive(GROUP, "b");
    assertThat(work.wasInterrupted()).isTrue();
  }

  @Test
  void theDemoteDeadlineInterruptsATask() {
    Agent a = start(SLOW, holder());
    beginTask(a);
    cluster.switchover(GROUP, "b");

    cluster.advanceTime(DEMOTE.plusSeconds(5));

    cluster.awaitActive(GROUP, "b");
    assertThat(work.wasInterrupted()).isTrue();
  }

  @Test
  void aStopThatIsCutOffIsInterruptedBeforeTheSuccessorStarts() {
    Agent a = start(SLOW, holder().listener(work));
    cluster.switchover(GROUP, "b");
    Lease lease = work.awaitStarted();
    cluster.advanceTime(THREE_TTLS);

    cluster.partition("a");
    cluster.advanceTime(lease.remainingToStop());
    a.group().ready(); // any call makes the agent read its clock
    cluster.advanceTime(TTL.dividedBy(25)); // two fifths of the margin

    eventually(work::wasInterrupted);
    assertThat(cluster.active(GROUP)).isEmpty();
    cluster.advanceTime(TTL.dividedBy(5));
    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void aResignationWaitsForOnPassive() {
    Agent a = start(SLOW, holder().listener(work));

    a.group().resign();

    eventually(() -> work.hasStarted() && cluster.active(GROUP).isEmpty());
    assertTheSuccessorWaitsForTheWork();
  }

  @Test
  void closeWaitsForATask() throws Exception {
    Agent a = start(SLOW, holder());
    beginTask(a);

    Future<?> closed = threads.submit(a::close);

    eventually(() -> cluster.active(GROUP).isEmpty());
    assertTheSuccessorWaitsForTheWork();
    closed.get();
  }

  @Test
  void closeKeepsRenewingALockAndTakesNoNewOne() throws Exception {
    Agent a = start(SLOW, holder());
    Agent c = cluster.agent(GROUP, "c").start();
    HeldLock lock = a.group().locks().tryLock("job").orElseThrow();

    Future<?> closed = threads.submit(a::close);

    cluster.awaitActive(GROUP, "b");
    cluster.advanceTime(THREE_TTLS);
    assertThat(lock.isValid()).isTrue();
    assertThat(c.group().locks().tryLock("job")).isEmpty();
    assertThatThrownBy(() -> a.group().locks().tryLock("other"))
        .isInstanceOf(LocksUnavailableException.class);
    lock.close();
    closed.get();
    c.group().locks().tryLock("job").orElseThrow().close();
  }

  @Test
  void workThatOutlastsCloseKeepsItsLockAndItsStateDirectory(@TempDir Path state) {
    Agent a = start(SLOW, holder().stateDirectory(state).closeTimeout(Duration.ofMillis(100)));
    Agent c = cluster.agent(GROUP, "c").start();
    HeldLock lock = a.group().locks().tryLock("job").orElseThrow();

    a.close();
    cluster.advanceTime(Duration.ofMinutes(5));

    assertThat(c.group().locks().tryLock("job")).isEmpty();
    assertThat(lock.isValid()).isTrue();
    assertThatThrownBy(() -> holder().stateDirectory(state).start())
        .isInstanceOf(IllegalStateException.class);
    lock.close();
    c.group().locks().tryLock("job").orElseThrow().close();
    assertThat(a.closeAsync(Duration.ZERO)).succeedsWithin(Duration.ofMinutes(1));
    holder().stateDirectory(state).start().close();
  }
}
