package io.baton.testkit;

import static io.baton.testkit.Members.GROUP;
import static io.baton.testkit.Members.await;
import static io.baton.testkit.Members.runWhileActive;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import io.baton.agent.Slots;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what happens to a member whose work hangs. Silence is measured in real time. */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@Timeout(180)
final class HungWorkTest {
  private static final Duration MAX_SILENCE = Duration.ofSeconds(3);
  private static final Duration TTL = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.start();
  private final CompletableFuture<Void> response = new CompletableFuture<>();

  /** The member that last worked on each slot. */
  private final Map<Integer, String> workers = new ConcurrentHashMap<>();

  private volatile int hangingSlot = -1;

  @AfterEach
  void stop() {
    response.complete(null);
    cluster.close();
  }

  /** Ignores interrupts, as a socket does. */
  private void readWithoutTimeout() {
    response.join();
  }

  private ActiveTask work(String member, Runnable step) {
    return lease -> {
      while (lease.isValid()) {
        workers.put(lease.slot(), member);
        step.run();
        if (member.equals("a") && lease.slot() == hangingSlot) {
          readWithoutTimeout();
        }
        Thread.sleep(10);
      }
    };
  }

  private Agent start(String member) {
    return runWhileActive(cluster.agent(GROUP, member).start(), work(member, () -> {}));
  }

  private void startStandby() {
    await(() -> "a".equals(workers.get(0)));
    start("b");
    cluster.awaitReady(GROUP, "b");
  }

  private String state(String member) {
    return Members.state(cluster, member);
  }

  private void awaitWorker(int slot, String member) {
    await(() -> {
      cluster.advanceTime(Duration.ofSeconds(1));
      return member.equals(workers.get(slot));
    });
  }

  private static void lockInOrder(Object first, Object second, Phaser bothHold) {
    synchronized (first) {
      bothHold.arriveAndAwaitAdvance();
      synchronized (second) {
        throw new AssertionError("not a deadlock");
      }
    }
  }

  private static void deadlock() {
    Object one = new Object();
    Object other = new Object();
    Phaser bothHold = new Phaser(2);
    inBackground(() -> lockInOrder(other, one, bothHold));
    lockInOrder(one, other, bothHold);
  }

  private static void inBackground(Runnable task) {
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
  }

  private AgentBuilder impatient(String member) {
    return cluster.agent(GROUP, member).closeTimeout(Duration.ofMillis(100));
  }

  @Test
  void aDeadlockedTaskIsReplacedWithoutAnySettingAndItsMemberIsNoStandby() {
    cluster.createGroup(GROUP);
    Agent a = runWhileActive(impatient("a").start(), work("a", HungWorkTest::deadlock));
    startStandby();

    await(a::isBroken);
    awaitWorker(0, "b");
    cluster.advanceTime(TTL);

    assertThat(state("a")).matches("UNHEALTHY stuck: deadlock at HungWorkTest.lockInOrder:\\d+.*");
    assertThat(a.isBroken()).isTrue();
  }

  @Test
  void aSilentTaskIsReplacedAndItsMemberReturnsOnlyWhenTheTaskHas() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(MAX_SILENCE));
    Agent a = start("a");
    startStandby();

    hangingSlot = 0;
    await(a::isBroken);
    awaitWorker(0, "b");

    assertThat(state("a")).startsWith("UNHEALTHY stalled").contains("readWithoutTimeout");
    response.complete(null);
    cluster.awaitReady(GROUP, "a");
    await(() -> !a.isBroken());
  }

  @Test
  void aSilentTaskWithoutAStandbyKeepsItsRoleAndRecovers() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(MAX_SILENCE));
    hangingSlot = 0;
    Agent a = start("a");
    await(a::isBroken);
    long epoch = a.group().lease().orElseThrow().epoch();

    response.complete(null);

    await(() -> state("a").equals("READY "));
    assertThat(a.group().lease().orElseThrow().epoch()).isEqualTo(epoch);
  }

  @Test
  void aFailedProgressCheckNamesTheLineAndOutlastsTheLease() {
    cluster.createGroup(GROUP);
    Agent a =
        cluster.agent(GROUP, "a").checksWhileActive(true).progress("work", MAX_SILENCE).start();
    runWhileActive(a, work("a", () -> a.group().progress("work")));
    startStandby();

    hangingSlot = 0;
    await(() -> cluster.active(GROUP).isEmpty());
    cluster.advanceTime(TTL.dividedBy(2));

    assertThat(state("a")).startsWith("UNHEALTHY check work").contains("readWithoutTimeout");
    awaitWorker(0, "b");
    response.complete(null);
    cluster.awaitReady(GROUP, "a");
  }

  @Test
  void aMemberWhoseWorkNeverStopsIsNoStandby() {
    cluster.createGroup(GROUP);
    hangingSlot = 0;
    start("a");
    startStandby();

    cluster.switchover(GROUP, "b");
    cluster.forceHandover(GROUP, "a");
    awaitWorker(0, "b");
    cluster.advanceTime(TTL);

    await(() -> state("a").startsWith("UNHEALTHY stuck: still running after the end of its lease"));
    assertThat(state("a")).contains("readWithoutTimeout");
  }

  @Test
  void aHungSlotCostsOnlyThatSlot() {
    cluster.createGroup(GROUP, TestGroup.sharded(4).maxSilence(MAX_SILENCE));
    Agent a = cluster.agent(GROUP, "a").runPerSlot(work("a", () -> {})).start();
    cluster.agent(GROUP, "b").runPerSlot(work("b", () -> {})).start();
    await(() -> {
      cluster.advanceTime(Duration.ofSeconds(1));
      return a.group().leases().size() == 2 && cluster.active(GROUP).size() == 4;
    });
    List<Lease> before = a.group().leases();

    hangingSlot = before.get(0).slot();
    await(() -> !a.group().owns(hangingSlot));
    awaitWorker(hangingSlot, "b");
    cluster.advanceTime(TTL.multipliedBy(3));

    assertThat(before.get(1).isValid()).isTrue();
    assertThat(a.isBroken()).isFalse();
    assertThat(state("a")).contains("slot " + hangingSlot, "readWithoutTimeout");
    cluster.coordinator().submit(new OperatorCommand.DrainMember(GROUP, "a", true, 0));
    await(() -> "b".equals(workers.get(before.get(1).slot())));
  }

  @Test
  void aHungRequestCostsOnlyItsSlotWhoseListenerIsStillTold() {
    cluster.createGroup(GROUP, TestGroup.sharded(2).maxSilence(MAX_SILENCE));
    Set<Integer> open = ConcurrentHashMap.newKeySet();
    Agent a =
        cluster
            .agent(GROUP, "a")
            .shards(
                new ShardListener() {
                  @Override
                  public void onAssigned(List<Lease> leases) {
                    leases.forEach(lease -> open.add(lease.slot()));
                  }

                  @Override
                  public void onRevoked(List<Lease> leases, Cause cause) {
                    leases.forEach(lease -> open.remove(lease.slot()));
                  }
                })
            .start();
    await(() -> cluster.active(GROUP).size() == 2);
    int slot = Slots.of("key", 2);
    Lease other = a.group().lease(1 - slot).orElseThrow();

    inBackground(() -> a.group().runIfActive(slot, lease -> readWithoutTimeout()));
    await(() -> !a.group().owns(slot));
    cluster.advanceTime(TTL.multipliedBy(2));

    await(() -> open.equals(Set.of(1 - slot)));
    assertThat(other.isValid()).isTrue();
    a.group().resign();
    await(() -> !other.isValid());
    response.complete(null);
    await(() -> {
      cluster.advanceTime(Duration.ofSeconds(1));
      return open.size() == 2;
    });
  }

  @Test
  void aDeadlockedLockHolderIsReportedAndCostsNoRole() {
    cluster.createGroup(GROUP);
    Agent a = runWhileActive(impatient("a").start(), work("a", () -> {}));
    startStandby();

    inBackground(() -> {
      try {
        a.group().locks().tryLock("report").orElseThrow().supervise(this::deadlockedCall);
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    });

    await(() -> state("a").startsWith("READY stuck: a lock or job is deadlocked"));
    assertThat(cluster.active(GROUP)).containsExactly("a");
  }

  private String deadlockedCall() {
    deadlock();
    return "";
  }

  @Test
  void aMemberThatOnlyHasAListenerSaysThatItIsNotWatched() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(MAX_SILENCE));
    Agent a = cluster.agent(GROUP, "a").start();
    cluster.awaitActive(GROUP, "a");

    await(() -> state("a").startsWith("READY unwatched"));
    assertThat(a.group().runIfActive(lease -> {})).isTrue();
    await(() -> state("a").equals("READY "));
  }

  @Test
  void aStartThatTimesOutNamesTheLine() {
    cluster.createGroup(
        GROUP, TestGroup.activePassive().deadlines(Duration.ofSeconds(5), Duration.ofSeconds(5)));
    List<String> calls = new CopyOnWriteArrayList<>();
    Agent a =
        cluster
            .agent(GROUP, "a")
            .listener(
                new RoleListener() {
                  @Override
                  public void onActive(Lease lease) {
                    calls.add("onActive");
                    readWithoutTimeout();
                  }

                  @Override
                  public void onPassive(Cause cause) {}
                })
            .start();

    await(() -> !calls.isEmpty());
    start("b"); // Without a replacement, the start would go on for ten minutes.

    await(() -> state("a").startsWith("UNHEALTHY"));

    assertThat(a.problems().toString()).contains("did not return in time", "readWithoutTimeout");
  }
}
