package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.ShardListener;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the slots of a sharded group start, fail and stop independently. */
@Tag(Tier.SLOW)
@Timeout(180)
final class SlotIsolationTest {
  private static final String GROUP = "orders";
  private static final int SLOTS = 48;
  private static final int BAD = 7;
  private static final Duration PROMOTE_DEADLINE = Duration.ofSeconds(5);

  private final TestCluster cluster = TestCluster.start();

  /** The member that serves each slot. */
  private final Map<Integer, String> served = new ConcurrentHashMap<>();

  private final List<Integer> starts = new CopyOnWriteArrayList<>();
  private final List<Integer> overlaps = new CopyOnWriteArrayList<>();
  private final List<Integer> callSizes = new CopyOnWriteArrayList<>();
  private volatile boolean repaired;

  private interface Opening {
    void open(int slot) throws Exception;
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(overlaps).as("slots that were served twice").isEmpty();
  }

  private void createGroup(int slots) {
    cluster.createGroup(
        GROUP, TestGroup.sharded(slots).deadlines(PROMOTE_DEADLINE, Duration.ofMinutes(5)));
  }

  private void failAtTheBadSlot(int slot) {
    if (slot == BAD && !repaired) {
      throw new IllegalStateException("corrupt");
    }
  }

  private void serve(int slot, String member) {
    starts.add(slot);
    if (served.put(slot, member) != null) {
      overlaps.add(slot);
    }
  }

  private Agent withListener(String member, Opening opening) {
    return cluster
        .agent(GROUP, member)
        .shards(
            new ShardListener() {
              @Override
              public void onAssigned(List<Lease> leases) throws Exception {
                callSizes.add(leases.size());
                for (Lease lease : leases) {
                  opening.open(lease.slot());
                  serve(lease.slot(), member);
                }
              }

              @Override
              public void onRevoked(List<Lease> leases, Cause cause) {
                leases.forEach(lease -> served.remove(lease.slot(), member));
              }
            })
        .start();
  }

  private Agent withTask(String member, Opening opening, Runnable closing) {
    ActiveTask task =
        lease -> {
          opening.open(lease.slot());
          serve(lease.slot(), member);
          try {
            new CountDownLatch(1).await();
          } finally {
            closing.run();
            served.remove(lease.slot(), member);
          }
        };
    return cluster.agent(GROUP, member).runPerSlot(task).start();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(2))
        .atMost(Duration.ofMinutes(1))
        .until(condition);
  }

  /** Lets backoffs pass, for at most a minute of the cluster's time. */
  private void advanceUntilServed(int slots, List<Agent> members) {
    for (int second = 0; second < 60 && !isSettled(slots, members); second++) {
      cluster.advanceTime(Duration.ofSeconds(1));
    }
    assertThat(served).hasSize(slots);
  }

  private boolean isSettled(int slots, List<Agent> members) {
    return served.size() == slots
        && members.stream().mapToInt(each -> each.group().leases().size()).sum() == slots;
  }

  @Test
  void oneBadSlotLeavesAllOthersServedWhileTheMembersAreReplaced() {
    createGroup(SLOTS);
    List<Agent> members = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      if (members.size() == 3) {
        members.remove(0).close();
      }
      members.add(withListener("m" + i, this::failAtTheBadSlot));
      cluster.advanceTime(Duration.ofSeconds(20));
      await(() -> isSettled(SLOTS - 1, members));
      assertThat(served).doesNotContainKey(BAD);
    }

    repaired = true;
    advanceUntilServed(SLOTS, members);
  }

  @Test
  void aCallThatFailsOnceIsRepeatedAsOneCall() {
    createGroup(SLOTS);

    Agent a =
        withListener(
            "a",
            slot -> {
              if (callSizes.size() == 1) {
                throw new IllegalStateException("the database is restarting");
              }
            });

    await(() -> !callSizes.isEmpty());
    await(() -> {
      cluster.advanceTime(Duration.ofMillis(100));
      return isSettled(SLOTS, List.of(a));
    });
    assertThat(callSizes).containsExactly(SLOTS, SLOTS);
  }

  @Test
  void slotsThatOpenSlowlyInOneCallEachStartOnce() {
    createGroup(SLOTS);
    Semaphore opening = new Semaphore(0);
    Semaphore opened = new Semaphore(0);
    Agent a =
        withListener(
            "a",
            slot -> {
              opening.release();
              opened.acquire();
            });

    for (int slot = 0; slot < SLOTS; slot++) {
      await(opening::tryAcquire);
      cluster.advanceTime(Duration.ofSeconds(2));
      opened.release();
    }

    await(() -> a.group().leases().size() == SLOTS);
    assertThat(starts).containsExactlyElementsOf(IntStream.range(0, SLOTS).boxed().toList());
  }

  @Test
  void aTaskThatFailsCostsItsMemberNoOtherSlot() {
    createGroup(SLOTS);
    Agent a = withTask("a", this::failAtTheBadSlot, () -> {});
    await(() -> served.size() == SLOTS - 1);

    cluster.advanceTime(Duration.ofMinutes(2));

    assertThat(starts).hasSize(SLOTS - 1).doesNotHaveDuplicates();
    repaired = true;
    advanceUntilServed(SLOTS, List.of(a));
    assertThat(starts).hasSize(SLOTS);
  }

  @Test
  void aHandoverWaitsForTheTaskOfItsOwnSlotOnly() {
    createGroup(4);
    Semaphore mayClose = new Semaphore(0);
    Agent a = withTask("a", slot -> {}, mayClose::acquireUninterruptibly);
    await(() -> served.size() == 4);
    var closed = a.closeAsync(Duration.ofHours(1));
    withTask("b", slot -> {}, () -> {});
    await(() -> mayClose.getQueueLength() == 4);

    mayClose.release(3);
    await(() -> served.values().stream().filter("b"::equals).count() == 3);
    cluster.advanceTime(Duration.ofMinutes(2));

    assertThat(served).containsValue("a");
    assertThat(closed).isNotDone();
    mayClose.release();
    await(() -> served.values().stream().filter("b"::equals).count() == 4);
  }

  @Test
  void aGroupWithOtherSlotsThanDeclaredIsReportedAndKeysStillFindTheirSlots() {
    createGroup(4);
    Agent a =
        cluster
            .agent(GROUP, "a")
            .createGroup(Map.of("mode", "sharded", "slots", "48"))
            .runPerSlot(lease -> new CountDownLatch(1).await())
            .start();

    await(() ->
        IntStream.range(0, 100)
            .allMatch(key -> a.group().runIfOwned("k" + key, Lease::assertValid)));

    assertThat(a.problems())
        .singleElement()
        .asString()
        .contains("expects 48 slots, but the group has 4");
  }
}
