package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the subscribers of real agents learn about their group. */
final class SubscriptionsEndToEndTest {
  private static final String GROUP = "orders";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.start();
  private final BlockingQueue<GroupUpdate> updates = new LinkedBlockingQueue<>();
  private Agent a;

  @BeforeEach
  void startTheHolder() {
    cluster.createGroup(GROUP);
    a = cluster.agent(GROUP, "a").start();
    cluster.awaitActive(GROUP, "a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aSubscriberSeesAStandbyJoinWithItsDataAndLeave() throws InterruptedException {
    Agent b = cluster.agent(GROUP, "b").address("b:80").metadata("rack", "r1").start();
    a.group().subscribe(updates::add);

    GroupMember joined = next(update -> hasMember(update, "b")).snapshot().members().get("b");
    b.close();

    assertThat(joined.address()).isEqualTo("b:80");
    assertThat(joined.metadata()).isEqualTo(Map.of("rack", "r1"));
    assertThat(next(update -> !hasMember(update, "b")).left())
        .extracting(GroupMember::id)
        .containsExactly("b");
  }

  @Test
  void aBlockedSubscriberCostsNoLeaseAndMissesNoRestart() throws InterruptedException {
    Lease lease = a.group().awaitActive(TIMEOUT).orElseThrow();
    Agent b = cluster.agent(GROUP, "b").start();
    cluster.awaitReady(GROUP, "b");
    Semaphore mayReturn = new Semaphore(0);
    GroupWatch watch =
        a.group()
            .subscribe(update -> {
              updates.add(update);
              if (hasMember(update, "b")) {
                mayReturn.acquireUninterruptibly();
              }
            });
    long before = next(update -> hasMember(update, "b")).joinRevisionOf("b").orElseThrow();

    b.close();
    cluster.agent(GROUP, "b").start();
    cluster.awaitReady(GROUP, "b");
    cluster.agent(GROUP, "last").start();
    Awaitility.await().atMost(TIMEOUT).until(() -> watch.latest().members().containsKey("last"));
    cluster.advanceTime(Duration.ofMinutes(3));
    mayReturn.release(1_000);

    GroupUpdate merged = next(update -> true);
    assertThat(lease.isValid()).isTrue();
    assertThat(merged.left()).extracting(GroupMember::id).containsExactly("b");
    assertThat(merged.joined()).extracting(GroupMember::id).containsExactly("b", "last");
    assertThat(merged.joinRevisionOf("b").orElseThrow()).isGreaterThan(before);
  }

  @Test
  @Tag(Tier.SLOW)
  void aHolderThatIsCutOffLearnsThatItsViewIsStaleAndCatchesUpAfterwards()
      throws InterruptedException {
    a.group().subscribe(updates::add);
    cluster.agent(GROUP, "b").start();
    next(update -> update.isCurrent() && hasMember(update, "b"));

    cluster.partition("a");
    cluster.advanceTime(Duration.ofMinutes(2));
    cluster.awaitActive(GROUP, "b");

    assertThat(holderIn(next(update -> !update.isCurrent()))).isEqualTo("a");
    cluster.heal("a");
    assertThat(holderIn(next(GroupUpdate::isCurrent))).isEqualTo("b");
  }

  @Test
  @Tag(Tier.SLOW)
  void aSubscriberThatThrowsIsCalledAgainInAQuietGroup() throws InterruptedException {
    cluster.createGroup("quiet");
    GroupHandle quiet = a.join("quiet", group -> {});
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(quiet.subscribe()::latest, view -> !view.members().isEmpty());
    AtomicBoolean failed = new AtomicBoolean();

    quiet.subscribe(update -> {
      if (!failed.getAndSet(true)) {
        throw new IllegalStateException("cannot connect");
      }
      updates.add(update);
    });

    assertThat(next(update -> true).joined()).extracting(GroupMember::id).containsExactly("a");
  }

  @Test
  void aProcessThatIsNoMemberGetsTheSameUpdates() throws InterruptedException {
    try (GroupWatch watch =
        GroupWatch.builder()
            .endpoints(cluster.endpoint())
            .group(GROUP)
            .subscriber(updates::add)
            .open()) {
      GroupUpdate first = next(update -> hasMember(update, "a"));

      assertThat(first.joined()).extracting(GroupMember::id).containsExactly("a");
      assertThat(watch.latest().members()).containsOnlyKeys("a");
    }
  }

  private static boolean hasMember(GroupUpdate update, String id) {
    return update.snapshot().members().containsKey(id);
  }

  private static String holderIn(GroupUpdate update) {
    return update.snapshot().ownerOf(0).orElseThrow().member();
  }

  private GroupUpdate next(Predicate<GroupUpdate> wanted) throws InterruptedException {
    while (true) {
      GroupUpdate update = updates.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(update).as("the next update").isNotNull();
      if (wanted.test(update)) {
        return update;
      }
    }
  }
}
