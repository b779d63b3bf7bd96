package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Grant;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult.Status;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the same tests of {@link Agent} against a cluster, local mode and the fake. {@link
 * FakeAgent} lists the differences.
 */
@Timeout(120)
final class AgentContractTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String GROUP = "reports";
  private static final String LOOP = "poll";
  private static final Job JOB = Job.named("report");

  @Nested
  @Tag(Tier.SLOW)
  final class InACluster extends Contract {
    private final TestCluster cluster = TestCluster.start();

    @Override
    Agent create() {
      cluster.createGroup(GROUP, TestGroup.activePassive().ttl(TIMEOUT));
      Agent started = start(cluster.agent(GROUP, "a"));
      // On a slow machine, connecting can take longer than a lock request waits.
      await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(started::isConnected);
      return started;
    }

    @Override
    void prepare(String group, TestGroup kind) {
      cluster.createGroup(group, kind);
    }

    @Override
    void close() {
      cluster.close();
    }

    @Test
    void aPassiveMemberKnowsTheDemoteDeadline() {
      cluster.createGroup(
          "slow", TestGroup.activePassive().deadlines(TIMEOUT, Duration.ofMinutes(2)));
      try (Agent passive = cluster.agent("slow", "a").readiness(Readiness.SYNCING).start()) {
        GroupHandle group = passive.group("slow");

        await().atMost(TIMEOUT).until(group::demoteDeadline, Duration.ofMinutes(2)::equals);
        assertThat(group.role()).isEqualTo(Role.PASSIVE);
      }
    }
  }

  @Nested
  final class InLocalMode extends Contract {
    @Override
    Agent create() {
      return start(Agent.builder().local(true).group(GROUP).member("a"));
    }
  }

  @Nested
  final class Faked extends Contract {
    @Override
    Agent create() {
      return new FakeAgent(GROUP, "a").listener(this).loops(LOOP);
    }

    @Override
    void grant() {
      ((FakeAgent) agent).activate();
    }

    @Override
    void grant(GroupHandle joined) {
      ((FakeAgent) agent).joined(joined.name()).activate();
    }
  }

  abstract static class Contract implements RoleListener {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch mayReturn = new CountDownLatch(1);
    private final Instant dueTime = Instant.now();
    private volatile Runnable onActive = () -> {};
    Agent agent;

    /** Returns a passive agent that has this listener and the loop. */
    abstract Agent create();

    /** Lets the agent become active. */
    void grant() {
      agent.group().ready();
    }

    void grant(GroupHandle joined) {
      joined.ready();
    }

    /** Creates a group that the agent is about to join. */
    void prepare(String group, TestGroup kind) {}

    void close() {
      agent.close();
    }

    final Agent start(AgentBuilder builder) {
      return builder
          .listener(this)
          .readiness(Readiness.SYNCING)
          .progress(LOOP, Duration.ofHours(1))
          .start();
    }

    @Override
    public void onActive(Lease lease) {
      onActive.run();
    }

    @Override
    public void onPassive(Cause cause) {
      events.add("passive " + cause);
    }

    @BeforeEach
    void createAgent() {
      agent = create();
      awaitThat(agent::isConnected);
    }

    @AfterEach
    void closeAgent() {
      mayReturn.countDown();
      close();
      threads.shutdownNow();
    }

    private static void awaitThat(Callable<Boolean> condition) {
      await().pollInterval(Duration.ofMillis(2)).atMost(TIMEOUT).until(condition);
    }

    private Lease activate() throws InterruptedException {
      grant();
      return agent.group().awaitActive(TIMEOUT).orElseThrow();
    }

    private void expect(String... expected) throws InterruptedException {
      for (String event : expected) {
        assertThat(events.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(event);
      }
    }

    private void work() {
      events.add("started");
      try {
        mayReturn.await();
        events.add("returned");
      } catch (InterruptedException e) {
        events.add("interrupted");
      }
    }

    private Lease startTask() throws InterruptedException {
      Lease lease = activate();
      threads.execute(() -> agent.group().runIfActive(held -> work()));
      expect("started");
      return lease;
    }

    private Future<?> runWhileActive(Runnable task) {
      return threads.submit(() -> {
        agent.group().runWhileActive(lease -> task.run());
        return null;
      });
    }

    private Status runJob(JobTask task) throws InterruptedException {
      return agent.group().jobs().runOnce(JOB, dueTime, task).status();
    }

    private void assertReleasing(Lease lease) {
      awaitThat(() -> lease.isReleaseRequested() && agent.group().role() == Role.PASSIVE);
      assertThat(lease.isValid()).isTrue();
      assertThat(agent.group().leases()).isEmpty();
      assertThat(agent.group().runIfActive(Lease::assertValid)).isFalse();
      assertThat(events).isEmpty();
    }

    @Test
    void tasksRunOnlyUnderALeaseAndTheirExceptionsDoNotEndIt() throws Exception {
      assertThat(agent.group().runIfActive(Lease::assertValid)).isFalse();
      assertThatThrownBy(() -> agent.group().assertOwns(0)).isInstanceOf(NotActiveException.class);

      Lease lease = activate();

      assertThatThrownBy(() ->
              agent
                  .group()
                  .runIfActive(held -> {
                    throw new IOException();
                  }))
          .isInstanceOf(IOException.class);
      assertThat(
              agent.group().runIfActive(0, outer -> agent.group().runIfActive(Lease::assertValid)))
          .isTrue();
      assertThat(agent.group().runIfActive(1, Lease::assertValid)).isFalse();
      assertThat(agent.group().leases()).containsExactly(lease);
      awaitThat(
          () -> agent.group().activeMember().filter(m -> m.epoch() == lease.epoch()).isPresent());
    }

    @Test
    void aSubscriberFollowsTheMemberAndItsRoleUntilItIsCancelled() throws Exception {
      List<GroupUpdate> updates = new CopyOnWriteArrayList<>();
      GroupWatch cancelled = agent.group().subscribe(updates::add);
      GroupWatch kept = agent.group().subscribe();
      awaitThat(() -> updates.stream().anyMatch(update -> !update.joined().isEmpty()));

      Lease lease = activate();

      awaitThat(() -> updates.get(updates.size() - 1).snapshot().ownerOf(0).isPresent());
      GroupUpdate last = updates.get(updates.size() - 1);
      assertThat(last.snapshot().ownerOf(0).orElseThrow().epoch()).isEqualTo(lease.epoch());
      assertThat(last.changedSlots()).containsExactly(0);
      assertThat(last.joinRevisionOf("a")).isPresent();
      assertThat(updates).flatMap(GroupUpdate::joined).map(GroupMember::id).containsExactly("a");

      cancelled.close();
      agent.group().unhealthy("no disk");

      awaitThat(() ->
          kept.latest().members().values().stream()
              .anyMatch(each -> each.readinessDetail().equals("no disk")));
      assertThat(updates)
          .flatMap(GroupUpdate::updated)
          .noneMatch(each -> each.readiness() == Readiness.UNHEALTHY);
      assertThat(cancelled.isConnected()).isFalse();
    }

    @Test
    void aGroupIsJoinedLeftAndJoinedAgainWithoutDisturbingTheRole() throws Exception {
      Lease kept = activate();
      prepare("tenant", TestGroup.activePassive());
      for (int round = 0; round < 2; round++) {
        GroupHandle tenant = agent.join("tenant", group -> group.listener(this));
        grant(tenant);
        Lease lease = tenant.awaitActive(TIMEOUT).orElseThrow();
        GroupWatch watch = tenant.subscribe();
        awaitThat(watch::isConnected);
        assertThat(agent.groups()).containsExactly(GROUP, "tenant");
        assertThat(agent.group("tenant").lease()).contains(lease);
        assertThatIllegalStateException().isThrownBy(() -> agent.join("tenant", group -> {}));

        tenant.leave();

        assertThat(events.poll()).isEqualTo("passive CLOSING");
        assertThat(lease.isHeld()).isFalse();
        assertThat(watch.isConnected()).isFalse();
        assertThat(tenant.activeMembers()).isEmpty();
        assertThat(tenant.awaitActive(Duration.ofDays(1))).isEmpty();
        assertThat(agent.groups()).containsExactly(GROUP);
        assertThatThrownBy(() -> tenant.locks().tryLock("any"))
            .isInstanceOf(LocksUnavailableException.class);
        tenant.leave();
      }
      assertThat(agent.group().lease()).contains(kept);
      agent.close();
      assertThatIllegalStateException().isThrownBy(() -> agent.join("tenant", group -> {}));
    }

    @Test
    void leavingWaitsForATaskAndALock() throws Exception {
      Lease lease = startTask();
      GroupHandle group = agent.group();
      HeldLock lock = group.locks().tryLock("export").orElseThrow();

      CompletableFuture<Void> left = group.leaveAsync(TIMEOUT);

      awaitThat(() -> lease.isReleaseRequested() && lock.isReleaseRequested());
      mayReturn.countDown();
      expect("returned", "passive CLOSING");
      assertThat(lock.isValid()).isTrue();
      assertThat(left).isNotDone();
      lock.close();
      left.get();
      assertThat(agent.groups()).isEmpty();
    }

    @Test
    void aTaskMayLeaveItsGroup() throws Exception {
      activate();
      GroupHandle group = agent.group();

      group.runIfActive(lease -> {
        group.leave();
        events.add("returned");
      });

      expect("returned", "passive CLOSING");
    }

    @Test
    void leavingInterruptsTheTaskOfASlotAndWaitsForIt() throws Exception {
      prepare("orders", TestGroup.sharded(1));
      GroupHandle orders =
          agent.join(
              "orders",
              group ->
                  group
                      .createGroup(Map.of("mode", "sharded", "slots", "1"))
                      .runPerSlot(lease -> work()));
      grant(orders);
      expect("started");

      orders.leave();

      assertThat(events).containsExactly("interrupted");
    }

    @Test
    void closingEndsTheSubscriptions() {
      GroupWatch watch = agent.group().subscribe();
      awaitThat(watch::isConnected);

      agent.close();

      assertThat(watch.isConnected()).isFalse();
      assertThatThrownBy(agent.group()::subscribe).hasMessage("the agent is closed");
    }

    @Test
    void aResignationWaitsForARunningTask() throws Exception {
      Lease lease = startTask();

      agent.group().resign();

      assertReleasing(lease);
      mayReturn.countDown();
      expect("returned", "passive RESIGNED");
      assertThat(lease.isHeld()).isFalse();
    }

    @Test
    void closeWaitsForARunningTask() throws Exception {
      Lease lease = startTask();

      Future<?> closed = threads.submit(agent::close);

      assertReleasing(lease);
      assertThat(closed).isNotDone();
      mayReturn.countDown();
      closed.get();
      assertThat(events).containsExactly("returned", "passive CLOSING");
    }

    @Test
    void aFailureEndsTheLeaseAtOnceButOnPassiveWaitsForARunningTask() throws Exception {
      activate();

      agent
          .group()
          .runIfActive(lease -> {
            agent.group(GROUP).fail("crashed");
            events.add("active " + lease.isValid());
          });

      expect("active false", "passive FAILED");
    }

    @Test
    void closeAsyncInterruptsATaskAtTheGivenTime() throws Exception {
      startTask();

      agent.closeAsync(Duration.ofMillis(10)).get();

      assertThat(events).containsExactly("interrupted", "passive CLOSING");
    }

    @Test
    void aTaskMayCloseItsAgent() throws Exception {
      activate();

      agent
          .group()
          .runIfActive(lease -> {
            agent.close();
            events.add("returned");
          });

      expect("returned", "passive CLOSING");
    }

    @Test
    void onActiveMayCloseItsAgent() throws Exception {
      onActive = agent::close;

      grant();

      expect("passive CLOSING");
      assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
    }

    @Test
    void closeInterruptsTheOnlyEndlessTaskBeforeOnPassive() throws Exception {
      activate();
      Future<?> loop = runWhileActive(this::work);
      expect("started");
      assertThatThrownBy(() -> runWhileActive(() -> {}).get(30, TimeUnit.SECONDS))
          .hasCauseInstanceOf(IllegalStateException.class);

      agent.close();

      assertThat(events).containsExactly("interrupted", "passive CLOSING");
      loop.get();
    }

    @Test
    void anEndlessTaskThatThrowsEndsTheLease() throws Exception {
      activate();

      var _ =
          runWhileActive(() -> {
            throw new IllegalStateException("broken");
          });

      expect(agent instanceof FakeAgent ? "passive PROMOTION_FAILED" : "passive RESIGNED");
    }

    @Test
    void aNotActiveExceptionOfAnEndlessTaskIsNoFailure() throws Exception {
      activate();

      var _ = runWhileActive(() -> agent.group().assertOwns(1));

      expect("passive RESIGNED");
    }

    @Test
    void aJobDoesNotRunWhileItsLockIsHeld() throws Exception {
      Job impatient = JOB.maxLateness(Duration.ofSeconds(1));
      try (HeldLock lock = agent.group().locks().tryLock(JOB.name()).orElseThrow()) {
        Instant due = Instant.now().minusMillis(800);
        assertThat(agent.group().jobs().runOnce(impatient, due, run -> {}).status())
            .isEqualTo(Status.MISSED);
        assertThat(lock.isValid()).isTrue();
      }
    }

    @Test
    void aJobRunsOnceAndHoldsItsLockMeanwhile() throws Exception {
      JobTask task = run -> assertThat(agent.group().locks().tryLock(JOB.name())).isEmpty();

      assertThat(runJob(task)).isEqualTo(Status.SUCCEEDED);
      assertThat(runJob(task)).isEqualTo(Status.ALREADY_RUN);
      agent.group().locks().tryLock(JOB.name()).orElseThrow().close();
    }

    @Test
    void handOverEndsTheRoleAndWaitsForEarlierWorkButStillGrantsLocks() throws Exception {
      activate();
      Future<Status> job = threads.submit(() -> runJob(run -> work()));
      expect("started");
      HeldLock earlier = agent.group().locks().tryLock("earlier").orElseThrow();

      CompletableFuture<Void> handedOver = agent.handOver(TIMEOUT);

      try (HeldLock later = agent.group().locks().tryLock("later").orElseThrow()) {
        assertThat(agent.group().awaitActive(Duration.ofDays(1))).isEmpty();
        assertThat(earlier.isReleaseRequested()).isTrue();
        earlier.close();
        assertThat(handedOver).isNotDone();
        mayReturn.countDown();
        handedOver.get();
        assertThat(job.get()).isEqualTo(Status.SUCCEEDED);
        assertThat(later.isReleaseRequested()).isFalse();
        assertThat(agent.isConnected()).isTrue();
      }
    }

    @Test
    void handOverLimitsTheWaitForALockThatIsTaken() throws InterruptedException {
      activate(); // A connected agent may not have joined yet.
      try (HeldLock taken = agent.group().locks().tryLock("taken").orElseThrow()) {
        var _ = agent.handOver(Duration.ZERO);

        assertThatThrownBy(agent.group().locks().lock(taken.name())::lock)
            .isInstanceOf(LocksUnavailableException.class);
      }
    }

    @Test
    void closeAsyncWaitsForARunningJobAndAdmitsNoNewWork() throws Exception {
      Future<Status> job = threads.submit(() -> runJob(run -> work()));
      expect("started");

      CompletableFuture<Void> closed = agent.closeAsync(TIMEOUT);

      assertThatThrownBy(() -> agent.group().locks().tryLock("other"))
          .isInstanceOf(LocksUnavailableException.class);
      assertThat(closed).isNotDone();
      mayReturn.countDown();
      closed.get();
      assertThat(job.get()).isEqualTo(Status.SUCCEEDED);
      assertThatThrownBy(() -> runJob(run -> {})).isInstanceOf(JobsUnavailableException.class);
      assertThat(agent.group().awaitActive(Duration.ofDays(1))).isEmpty();
    }

    @Test
    void aLeaseALockAndARunNameTheirFenceRowsAndSeeTheShutdown() throws Exception {
      GroupHandle group = agent.group();
      BlockingQueue<Grant> grants = new LinkedBlockingQueue<>();
      activate();
      Future<Boolean> task = threads.submit(() -> group.runIfActive(lease -> work(lease, grants)));
      expect("started");
      Future<Status> job = threads.submit(() -> runJob(run -> work(run, grants)));
      expect("started");
      HeldLock lock = group.locks().tryLock("export").orElseThrow();
      grants.add(lock);
      assertThat(grants)
          .noneMatch(Grant::isReleaseRequested)
          .extracting(Grant::resource)
          .containsExactly("reports", "reports/locks/report", "reports/locks/export");

      CompletableFuture<Void> closed = agent.closeAsync(TIMEOUT);

      awaitThat(() -> grants.stream().allMatch(Grant::isReleaseRequested));
      assertThat(grants).allMatch(Grant::isValid).allSatisfy(Grant::assertValid);
      mayReturn.countDown();
      lock.close();
      closed.get();
      assertThat(task.get()).isTrue();
      assertThat(job.get()).isEqualTo(Status.SUCCEEDED);
      for (Grant grant : grants) {
        assertThat(grant.isValid()).isFalse();
        assertThat(grant.isReleaseRequested()).isTrue();
        assertThat(grant.remaining()).isZero();
        assertThatThrownBy(grant::assertValid)
            .isInstanceOf(
                grant instanceof Lease ? NotActiveException.class : LockLostException.class);
      }
    }

    private void work(Grant grant, BlockingQueue<Grant> grants) throws Exception {
      grants.add(grant);
      work();
    }

    @Test
    void invalidCallsAreRejected() throws Exception {
      activate();
      agent.group().progress(LOOP);
      agent.group().position(0);
      agent.group().resyncing(1);

      assertThatIllegalArgumentException().isThrownBy(() -> agent.group().progress("unknown"));
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group().position(-1));
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group().resyncing(1.1));
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group().resyncing(Double.NaN));
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group("other").role());
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group("other").resign());
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group("other").locks());
      assertThatIllegalArgumentException().isThrownBy(() -> agent.group().locks().tryLock(""));
      assertThatIllegalStateException()
          .isThrownBy(
              () -> agent.group().runIfActive(lease -> agent.group().runWhileActive(inner -> {})));
    }
  }
}
