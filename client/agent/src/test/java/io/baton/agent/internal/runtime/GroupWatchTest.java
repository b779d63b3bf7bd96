package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static io.baton.agent.internal.runtime.FakeWatchServer.bookmark;
import static io.baton.agent.internal.runtime.FakeWatchServer.changes;
import static io.baton.agent.internal.runtime.FakeWatchServer.compacted;
import static io.baton.agent.internal.runtime.FakeWatchServer.held;
import static io.baton.agent.internal.runtime.FakeWatchServer.member;
import static io.baton.agent.internal.runtime.FakeWatchServer.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.Slots;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.clock.SuspendAwareClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.watch.KnownCluster;
import io.baton.agent.internal.watch.RunningGroupWatch;
import io.baton.agent.internal.watch.WatchSettings;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a group watch survives coordinator failures and never goes back to an older revision.
 */
@Timeout(60)
@Tag(Tier.SLOW)
class GroupWatchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final List<GroupSnapshot> delivered = new CopyOnWriteArrayList<>();
  private FakeWatchServer one;
  private FakeWatchServer two;

  @BeforeEach
  void start() throws Exception {
    one = new FakeWatchServer();
    two = new FakeWatchServer();
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
    assertThat(delivered).extracting(GroupSnapshot::revision).isSorted().doesNotHaveDuplicates();
  }

  private GroupWatch watch(String... endpoints) {
    return GroupWatch.builder().endpoints(endpoints).group("g").listener(delivered::add).open();
  }

  private GroupWatch watchBoth() {
    return watch(one.address(), two.address());
  }

  private List<WatchGroupRequest> requests() {
    List<WatchGroupRequest> all = new CopyOnWriteArrayList<>(one.requests);
    all.addAll(two.requests);
    return all;
  }

  /**
   * Waits for the first request, and swaps the servers if necessary so that {@code one} is the
   * server that the watch chose.
   */
  private void awaitFirstRequest() {
    await().atMost(TIMEOUT).until(() -> !requests().isEmpty());
    if (one.requests.isEmpty()) {
      FakeWatchServer chosen = two;
      two = one;
      one = chosen;
    }
  }

  private void awaitRevision(GroupWatch watch, long revision) {
    await().atMost(TIMEOUT).until(() -> watch.latest().revision() == revision);
  }

  @Test
  void awaitAcceptsAnUnlimitedTimeout() throws Exception {
    one.onWatch((request, stream) -> {});
    try (GroupWatch watch = watch(one.address())) {
      awaitFirstRequest();
      one.send(snapshot(10, 4, held(0, "a", 5)).build());

      assertThat(watch.await(ChronoUnit.FOREVER.getDuration())).isPresent();
    }
  }

  @Test
  void publishesOnlyACompleteSnapshotAndThenAppliesChanges() throws Exception {
    one.onWatch((request, stream) -> {});
    try (GroupWatch watch = watch(one.address())) {
      awaitFirstRequest();
      assertThat(watch.latest()).isEqualTo(GroupSnapshot.unknown("g"));
      one.send(snapshot(10, 4, held(0, "a", 5)).setMore(true).build());
      one.send(changes(11, held(1, "b", 11)).build());

      GroupSnapshot first = watch.await(TIMEOUT).orElseThrow();
      assertThat(first.revision()).isEqualTo(11);
      assertThat(first.members().keySet()).containsExactly("a", "b");
      assertThat(first.ownerOf(1).map(ActiveMember::address)).contains("b:80");
      assertThat(first.ownerOf(0).orElseThrow().metadata()).containsEntry("zone", "z-a");

      awaitDelivered(11);
      one.send(
          WatchGroupResponse.newBuilder()
              .setRevision(12)
              .setChanges(GroupChanges.newBuilder().addFreeSlots(0).addGoneMembers("a"))
              .build());
      awaitRevision(watch, 12);
      assertThat(watch.latest().actives().keySet()).containsExactly(1);
      assertThat(watch.latest().members().keySet()).containsExactly("b");
      await().untilAsserted(() -> assertThat(delivered).hasSize(2));
      assertThat(watch.isConnected()).isTrue();
    }
    assertThat(one.requests.get(0).getFromRevision()).isZero();
  }

  @Test
  void retriesDeliveryIfNoThreadWasAvailable() {
    one.onWatch((request, stream) -> {
      if (request.getFromRevision() == 0) { // no changes follow
        stream.onNext(snapshot(10, 4, held(0, "a", 5)).build());
      }
    });
    RuntimeThreads own = RuntimeThreads.start(1);
    ManualThreads observers = new ManualThreads();
    observers.behavior(ManualThreads.Behavior.EXHAUSTED);
    RuntimeThreads threads =
        new RuntimeThreads(own.io(), own.callbacks(), own.urgent(), own.blocking(), observers);
    AgentClock clock = SuspendAwareClock.ofThisMachine(line -> {});
    AsyncLog log = new AsyncLog(Thread::new);
    DeadlineWatchdog watchdog = new DeadlineWatchdog(clock, log);
    try (SharedRuntime runtime =
            new SharedRuntime(clock, log, watchdog, threads, null, (end, millis) -> {});
        GroupWatch watch =
            RunningGroupWatch.open(
                new WatchSettings(List.of(one.address()), "g", delivered::add, runtime))) {
      awaitRevision(watch, 10);
      observers.behavior(ManualThreads.Behavior.NORMAL);
      await().atMost(TIMEOUT).until(observers::runAll);
      assertThat(delivered).hasSize(1);
    }
  }

  @Test
  void aKeyMapsToTheMemberThatServesItsSlot() throws Exception {
    int slot = Slots.of("customer-7", 64);
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 64, held(slot, "b", 9)).build()));
    try (GroupWatch watch = watch(one.address())) {
      watch.await(TIMEOUT);
      assertThat(watch.ownerOf("customer-7").map(ActiveMember::member)).contains("b");
      assertThat(watch.ownerOf((slot + 1) % 64)).isEmpty();

      one.send(changes(11, held(slot, "b", 9).toBuilder().setRevoked(true).build()).build());
      awaitRevision(watch, 11);
      assertThat(watch.ownerOf("customer-7")).as("owner of a revoked slot").isEmpty();

      one.send(changes(12, held(slot, "a", 12).toBuilder().setStarted(false).build()).build());
      awaitRevision(watch, 12);
      assertThat(watch.ownerOf("customer-7"))
          .as("owner of a slot that has not started yet")
          .isEmpty();
      assertThat(watch.latest().actives()).containsKey(slot);
    }
  }

  @Test
  void aRestartedMemberDoesNotOwnTheSlotOfItsPredecessor() throws Exception {
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 1, held(0, "a", 5)).build()));
    try (GroupWatch watch = watch(one.address())) {
      watch.await(TIMEOUT);
      one.send(
          WatchGroupResponse.newBuilder()
              .setRevision(11)
              .setChanges(GroupChanges.newBuilder().addMembers(member("a", 11)))
              .build());
      awaitRevision(watch, 11);
      assertThat(watch.ownerOf(0)).isEmpty();
    }
  }

  @Test
  void resumesOnAnotherCoordinatorAfterAFailure() throws Exception {
    try (GroupWatch watch = watchBoth()) {
      awaitFirstRequest();
      one.send(snapshot(10, 1, held(0, "a", 5)).build());
      awaitRevision(watch, 10);
      one.send(bookmark(30, true));
      one.send(changes(35, held(0, "b", 35)).setMore(true).build());
      two.onWatch((request, stream) -> stream.onNext(changes(40, held(0, "b", 40)).build()));

      await().until(watch::isConnected);
      one.streams.get(0).onError(Status.UNAVAILABLE.asRuntimeException());

      awaitRevision(watch, 40);
      assertThat(two.requests.get(0).getFromRevision())
          .as("the revision after the last complete update")
          .isEqualTo(31);
      assertThat(two.requests.get(0).getClusterId()).isEqualTo("c");
      assertThat(watch.ownerOf(0).map(ActiveMember::epoch)).contains(40L);
      assertThat(watch.latest().members()).as("unchanged members").hasSize(2);
    }
  }

  @Test
  void staysConnectedWhileAnUpdateArrivesInParts() throws Exception {
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 4, held(0, "a", 5)).build()));
    try (GroupWatch watch = watch(one.address())) {
      watch.await(TIMEOUT);
      await().until(watch::isConnected);
      one.send(changes(11, held(1, "b", 11)).setMore(true).build());
      one.send(bookmark(9, false));
      await().until(() -> watch.problem().isPresent());

      assertThat(watch.isConnected()).isTrue();
    }
  }

  @Test
  void switchesCoordinatorIfTheStreamStalls() {
    try (GroupWatch watch = watchBoth()) {
      awaitFirstRequest();
      one.send(snapshot(10, 1, held(0, "a", 5)).build());
      awaitRevision(watch, 10);
      two.onWatch((request, stream) -> stream.onNext(bookmark(12, true)));

      await().atMost(TIMEOUT).until(() -> two.requests.size() == 1);

      assertThat(two.requests.get(0).getFromRevision()).isEqualTo(11);
      await().until(watch::isConnected);
    }
  }

  @Test
  void switchesAwayFromAResponsiveCoordinatorWithoutALeader() {
    try (GroupWatch watch = watchBoth()) {
      awaitFirstRequest();
      one.send(snapshot(10, 1, held(0, "a", 5)).build());
      awaitRevision(watch, 10);
      two.onWatch((request, stream) -> stream.onNext(bookmark(12, true)));

      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(200))
          .until(() -> {
            one.send(bookmark(10, false));
            return !two.requests.isEmpty();
          });

      await().until(watch::isConnected);
    }
  }

  @Test
  void ignoresALaggingCoordinatorAndSwitchesAway() {
    try (GroupWatch watch = watchBoth()) {
      awaitFirstRequest();
      one.send(snapshot(50, 1, held(0, "a", 45)).build());
      awaitRevision(watch, 50);
      two.onWatch((request, stream) -> stream.onNext(bookmark(20, true)));
      one.onWatch((request, stream) -> stream.onNext(changes(60, held(0, "b", 60)).build()));

      one.streams.get(0).onError(Status.UNAVAILABLE.asRuntimeException());

      awaitRevision(watch, 60);
      assertThat(two.requests).hasSize(1);
      assertThat(one.requests.get(1).getFromRevision()).isEqualTo(51);
    }
  }

  @Test
  void requestsASnapshotAfterCompactionButNeverPublishesAnOlderOne() {
    try (GroupWatch watch = watchBoth()) {
      awaitFirstRequest();
      one.send(snapshot(50, 1, held(0, "a", 45)).build());
      awaitDelivered(50);
      two.onWatch((request, stream) -> {
        if (request.getFromRevision() == 0) {
          stream.onNext(snapshot(40, 1, held(0, "b", 30)).build());
        } else {
          stream.onError(compacted());
        }
      });
      one.onWatch((request, stream) -> stream.onError(compacted()));

      one.streams.get(0).onError(compacted());
      await().atMost(TIMEOUT).until(() -> two.requests.size() == 1);
      assertThat(two.requests.get(0).getFromRevision()).isZero();
      two.send(changes(45, held(0, "a", 45)).build());
      two.send(changes(70, held(0, "b", 70)).build());

      awaitRevision(watch, 70);
      await().untilAsserted(() -> assertThat(delivered).hasSize(2));
      assertThat(delivered).extracting(GroupSnapshot::revision).containsExactly(50L, 70L);
    }
  }

  /**
   * Waits until the listener has received the revision. A listener that lags behind receives only
   * the latest snapshot, so a test must wait before it sends the next one.
   */
  private void awaitDelivered(long revision) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(delivered).last().extracting(GroupSnapshot::revision).isEqualTo(revision));
  }

  @Test
  void watchesBoundToOneClusterIgnoreAnother() {
    WatchGroupResponse.Builder foreign = snapshot(900, 1, held(0, "b", 800));
    foreign.getSnapshotBuilder().setClusterId("another");
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 1, held(0, "a", 5)).build()));
    two.onWatch((request, stream) -> stream.onNext(foreign.build()));
    KnownCluster cluster = new KnownCluster();
    try (GroupWatch first = watchWithin(cluster, one)) {
      awaitRevision(first, 10);
      try (GroupWatch second = watchWithin(cluster, two)) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(second.problem())
                    .contains(two.address() + " belongs to another cluster"));
        assertThat(second.latest()).isEqualTo(GroupSnapshot.unknown("g"));
      }
    }
  }

  private GroupWatch watchWithin(KnownCluster cluster, FakeWatchServer server) {
    return RunningGroupWatch.open(
        new WatchSettings(List.of(server.address()), "g", delivered::add, null), cluster);
  }

  @Test
  void publishesASnapshotWhenTheGroupIsDeleted() throws Exception {
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 1, held(0, "a", 5)).build()));
    try (GroupWatch watch = watch(one.address())) {
      watch.await(TIMEOUT);
      one.send(
          WatchGroupResponse.newBuilder()
              .setRevision(11)
              .setChanges(GroupChanges.newBuilder().setDeleted(true))
              .build());
      awaitRevision(watch, 11);
      assertThat(watch.latest().exists()).isFalse();
      assertThat(watch.latest().members()).isEmpty();
      assertThat(watch.problem()).contains("there is no group g");
    }
  }

  @Test
  void aBlockedListenerDoesNotStallTheWatchAndGetsTheLatestSnapshot() throws Exception {
    CountDownLatch proceed = new CountDownLatch(1);
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 1, held(0, "a", 5)).build()));
    try (GroupWatch watch =
        GroupWatch.builder()
            .endpoints(one.address())
            .group("g")
            .listener(snapshot -> {
              delivered.add(snapshot);
              awaitLatch(proceed);
            })
            .open()) {
      await().until(() -> delivered.size() == 1);
      for (long revision = 11; revision <= 200; revision++) {
        one.send(changes(revision, held(0, "a", revision)).build());
      }
      awaitRevision(watch, 200);
      proceed.countDown();
      await().until(() -> delivered.size() == 2);
      assertThat(delivered.get(1).revision()).isEqualTo(200);
    }
  }

  private static void awaitLatch(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void aClosedWatchEndsItsStreamAndKeepsItsLastSnapshot() throws Exception {
    one.onWatch((request, stream) -> stream.onNext(snapshot(10, 1, held(0, "a", 5)).build()));
    GroupWatch watch = watch(one.address());
    watch.await(TIMEOUT);
    watch.close();
    watch.close();
    assertThat(watch.isConnected()).isFalse();
    assertThat(watch.latest().revision()).isEqualTo(10);
    assertThat(one.requests).hasSize(1);
  }

  @Test
  void aMissingSettingIsNamedInTheError() {
    assertThatThrownBy(() -> GroupWatch.builder().group("g").open())
        .hasMessageContaining("endpoints");
    assertThatThrownBy(() -> GroupWatch.builder().endpoints("a:1").open())
        .hasMessageContaining("group");
  }
}
