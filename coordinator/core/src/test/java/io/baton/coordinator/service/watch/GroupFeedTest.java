package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.GroupViewReader;
import io.baton.coordinator.service.GroupViewReader.View;
import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.service.MemoryCoordinator;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.PresentMember;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests group watches. A watch delivers a view of the group and then its changes. It can resume
 * from any revision, and fails with COMPACTED if that revision is no longer in the history.
 */
final class GroupFeedTest {
  private final Cluster cluster = new Cluster(2);
  private final MemoryCoordinator leader = cluster.servers.get(0);
  private final MemoryCoordinator follower = cluster.servers.get(1);
  private final GroupViewReader reader = new GroupViewReader();

  private CoordinatorApi.Subscription watch(long from) {
    return leader.node.watchGroup(Cluster.GROUP, from, "", reader);
  }

  private long revision() {
    return leader.state().revision();
  }

  private View currentView() {
    return View.of(leader.state(), Cluster.GROUP);
  }

  /** Opens sessions. Each one produces a single event that belongs to no group. */
  private void openSessions(int sessions) {
    for (int i = 0; i < sessions; i++) {
      cluster.accept(TestCommands.openSession("agent"));
    }
  }

  private long join(String group, String member, String host) {
    return join(group, member, host, Map.of());
  }

  private long join(String group, String member, String host, Map<String, String> metadata) {
    long session = cluster.accept(TestCommands.openSession("agent-" + member)).revision();
    cluster.accept(
        JoinBuilder.of(session, group, member)
            .as("i-" + session)
            .at(member + ":80")
            .with(metadata)
            .on(new MemberLocation(host, "", 1, ""))
            .build());
    return session;
  }

  @Test
  void aWatchDeliversTheFullViewAndThenChanges() {
    join(Cluster.GROUP, "a", "");
    watch(0);
    assertThat(reader.updates).hasSize(1);
    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.latest().active(0).member()).isEqualTo("a");

    join(Cluster.GROUP, "b", "");
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "b", 0));

    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.updates.subList(1, reader.updates.size()))
        .allMatch(GroupViewUpdate.Update.class::isInstance);
    assertThat(reader.latest().active(0).isRevoked()).isTrue();
  }

  @Test
  void theChangesOfOneRoundArriveInOneUpdate() {
    long session = join(Cluster.GROUP, "a", "");
    join(Cluster.GROUP, "b", "");
    watch(0);
    Lease lease = cluster.requireLease();

    cluster.accept(
        new AgentCommand.Lapsed(
            session, Cluster.GROUP, 0, lease.epoch(), ChangeCause.RESIGNED, ""));
    cluster.accept(new AgentCommand.Stopped(session, Cluster.GROUP, 0, lease.epoch(), null));

    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.latest().active(0).member()).isEqualTo("b");
    assertThat(reader.views).noneMatch(picture -> picture.actives().isEmpty());
  }

  @Test
  void aResumedWatchDeliversOnlyTheChangesSinceItsRevision() {
    join(Cluster.GROUP, "a", "");
    watch(0).cancel();
    long seen = reader.latest().revision();
    join(Cluster.GROUP, "b", "");
    openSessions(3);

    GroupViewReader later = GroupViewReader.resumingFrom(reader);
    leader.node.watchGroup(Cluster.GROUP, seen + 1, Cluster.ID, later);

    assertThat(later.updates).hasSize(1);
    GroupViewUpdate.Update changes = (GroupViewUpdate.Update) later.updates.get(0);
    assertThat(changes.contents().members()).extracting(m -> m.member().id()).containsExactly("b");
    assertThat(changes.contents().actives()).isEmpty();
    assertThat(later.latest()).isEqualTo(currentView());
  }

  @Test
  void changesThatASlowReaderMissedAreCoalesced() {
    long session = join(Cluster.GROUP, "a", "");
    CoordinatorApi.Subscription subscription = watch(0);
    long joined = reader.latest().member("a").member().joinRevision();
    reader.capacity = 0;
    for (int i = 0; i < 600; i++) {
      MemberReadiness next = i % 2 == 0 ? MemberReadiness.UNHEALTHY : MemberReadiness.READY;
      cluster.accept(
          new AgentCommand.SetReadiness(session, Cluster.GROUP, joined, next, "number " + i, null));
    }
    assertThat(reader.updates).as("nothing is delivered while the reader is not ready").hasSize(1);

    reader.capacity = Integer.MAX_VALUE;
    subscription.resume();

    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.updates.size()).as("600 changes, read in batches of 200").isBetween(2, 6);
  }

  @Test
  void aReaderBehindTheHistoryReceivesCompactedAndNothingElse() {
    CoordinatorApi.Subscription slow = watch(0);
    reader.capacity = 0;
    long from = revision();
    openSessions(10_050);
    long floor = leader.state().cluster().compactedRevision();

    GroupViewReader late = new GroupViewReader();
    leader.node.watchGroup(Cluster.GROUP, from, "", late);
    reader.capacity = Integer.MAX_VALUE;
    slow.resume();
    slow.resume();
    openSessions(1);

    assertThat(late.compacted).containsExactly(floor);
    assertThat(late.updates).isEmpty();
    assertThat(reader.compacted).containsExactly(floor);
  }

  @Test
  @Tag(Tier.SLOW)
  void aLargeViewArrivesInChunksAndIsConsistentAfterTheLast() {
    cluster.accept(
        new GroupCommand.CreateGroup(
            "s",
            GroupSpec.of(GroupMode.SHARDED, 16_384).withSettings(Map.of(GroupSetting.GATHER, 0L))));
    long session = join("s", "a", "");
    join("s", "b", "");
    Lease ofSlotOne = Objects.requireNonNull(cluster.lease("s", 1));

    CoordinatorApi.Subscription subscription = leader.node.watchGroup("s", 0, "", reader);
    assertThat(reader.updates)
        .as("the feed yields the core thread between chunks")
        .hasSizeLessThan(20);
    reader.capacity = 3;
    subscription.resume();
    cluster.accept(new AgentCommand.Started(session, "s", 1, ofSlotOne.epoch(), false));
    reader.capacity = Integer.MAX_VALUE;
    cluster.run(1_000);

    assertThat(reader.latest()).isEqualTo(View.of(leader.state(), "s"));
    assertThat(reader.latest().actives()).hasSize(16_384);
    assertThat(reader.latest().active(1).started())
        .as("a slot that changed after it was sent")
        .isTrue();
    assertThat(reader.updates).hasSizeGreaterThan(16_384 / 200);
    assertThat(reader.views)
        .as("intermediate states are not marked as complete")
        .hasSizeLessThan(5);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.COORDINATORS)
  void aChunkStaysBelowFourMegabytesRegardlessOfMemberMetadata() {
    Map<String, String> tiny = new TreeMap<>();
    for (char c = 0; c < 4_096 - 16; c++) {
      tiny.put(String.valueOf((char) (0x4e00 + c)), "");
    }
    cluster.accept(new GroupCommand.CreateGroup("all", GroupSpec.of(GroupMode.ALL_ACTIVE, 0)));
    GroupViewReader incremental = new GroupViewReader();
    CoordinatorApi.Subscription later = leader.node.watchGroup("all", 0, "", incremental);
    incremental.capacity = 0;
    for (int i = 0; i < 210; i++) {
      join("all", "m-" + i, "", tiny);
    }
    leader.node.watchGroup("all", 0, "", reader);
    incremental.capacity = Integer.MAX_VALUE;
    later.resume();
    cluster.run(1_000);

    for (GroupViewReader each : List.of(reader, incremental)) {
      assertThat(each.latest()).isEqualTo(View.of(leader.state(), "all"));
      assertThat(each.updates).allSatisfy(update -> assertThat(bytes(update)).isLessThan(4 << 20));
      assertThat(each.updates).as("the chunks are not needlessly small").hasSizeLessThan(20);
    }
  }

  /** Returns the serialized size of the members' metadata, which makes up most of the update. */
  private static int bytes(GroupViewUpdate update) {
    GroupViewUpdate.Contents present =
        update instanceof GroupViewUpdate.Snapshot snapshot
            ? snapshot.contents()
            : update instanceof GroupViewUpdate.Update changes
                ? changes.contents()
                : new GroupViewUpdate.Contents(null, List.of(), List.of());
    return present.members().stream()
        .map(each -> PresentMember.newBuilder().putAllMetadata(each.member().metadata()).build())
        .mapToInt(PresentMember::getSerializedSize)
        .sum();
  }

  @Test
  void anIdleGroupGetsOneBookmarkPerSecondDespiteUnrelatedEvents() {
    watch(0);
    openSessions(2);
    cluster.run(3_050);
    assertThat(reader.bookmarks)
        .hasSize(3)
        .allMatch(GroupViewUpdate.Bookmark::leaderKnown)
        .extracting(GroupViewUpdate.Bookmark::revision)
        .containsOnly(revision());
  }

  @Test
  void aBookmarkReportsThatNoLeaderIsKnown() {
    follower.node.watchGroup(Cluster.GROUP, 0, "", reader);
    follower.node.leaderChanged(cluster.term() + 1, "");
    cluster.run(1_100);
    assertThat(reader.bookmarks).isNotEmpty().noneMatch(GroupViewUpdate.Bookmark::leaderKnown);
  }

  @Test
  void aViewThatMayBeOldIsPrecededByABookmark() {
    follower.node.leaderChanged(cluster.term() + 1, "");
    follower.node.watchGroup(Cluster.GROUP, 0, "", reader);

    assertThat(reader.updates.get(0)).isEqualTo(new GroupViewUpdate.Bookmark(0, false));
  }

  @Test
  void aLaggingCoordinatorSendsOnlyBookmarksUntilItCatchesUp() {
    follower.cutOff = true;
    join(Cluster.GROUP, "a", "");
    long ahead = revision();
    follower.node.watchGroup(Cluster.GROUP, ahead + 1, "", reader);
    assertThat(reader.bookmarks).hasSize(1).allMatch(b -> b.revision() < ahead);

    follower.cutOff = false;
    cluster.deliver();
    assertThat(reader.bookmarks).hasSize(1);
    join(Cluster.GROUP, "b", "");

    GroupViewUpdate.Update changes = (GroupViewUpdate.Update) reader.updates.get(1);
    assertThat(changes.contents().members()).extracting(m -> m.member().id()).containsExactly("b");
  }

  @Test
  void aWatchReportsTheDeletionAndRecreationOfItsGroup() {
    long session = join(Cluster.GROUP, "a", "");
    watch(0);
    Lease lease = cluster.requireLease();
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    assertThat(reader.latest().members()).isEmpty();
    assertThat(reader.latest().active(0).isRevoked()).isTrue();

    cluster.accept(new AgentCommand.Stopped(session, Cluster.GROUP, 0, lease.epoch(), null));

    assertThat(reader.updates.get(reader.updates.size() - 1))
        .isInstanceOfSatisfying(
            GroupViewUpdate.Update.class, changes -> assertThat(changes.deleted()).isTrue());
    assertThat(reader.latest()).isEqualTo(currentView());
    cluster.accept(new GroupCommand.CreateGroup(Cluster.GROUP, GroupSpec.DEFAULT));
    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.latest().outline()).isNotNull();
  }

  @Test
  void theViewIsEmptyUntilTheGroupIsCreated() {
    leader.node.watchGroup("later", 0, "", reader);
    assertThat(reader.latest().outline()).isNull();
    cluster.accept(new GroupCommand.CreateGroup("later", GroupSpec.DEFAULT));
    assertThat(reader.latest()).isEqualTo(View.of(leader.state(), "later"));
  }

  @Test
  void aHostDrainMarksOnlyTheMembersOnThatHost() {
    join(Cluster.GROUP, "a", "h1");
    join(Cluster.GROUP, "b", "h2");
    watch(0);
    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    assertThat(reader.latest()).isEqualTo(currentView());
    assertThat(reader.latest().member("a").drained()).isTrue();
    assertThat(reader.latest().member("b").drained()).isFalse();
    cluster.accept(new OperatorCommand.DrainHost("h1", false, 0, 0));
    assertThat(reader.latest().member("a").drained()).isFalse();
  }

  @Test
  void aWatchWithAnotherClusterIdIsRefused() {
    leader.node.watchGroup(Cluster.GROUP, 7, "other", reader);
    assertThat(reader.refused).containsExactly(new RequestFailure.WrongCluster(Cluster.ID));
    openSessions(1);
    assertThat(reader.updates).isEmpty();
  }

  @Test
  void aCoordinatorThatIsNotBootstrappedSendsNoView() {
    MemoryCoordinator alone = new MemoryCoordinator("c");
    alone.node.watchGroup(Cluster.GROUP, 0, Cluster.ID, reader);
    alone.node.tick();
    assertThat(reader.updates).allMatch(GroupViewUpdate.Bookmark.class::isInstance);
    cluster.install(leader, alone);
    assertThat(reader.updates.get(reader.updates.size() - 1))
        .isInstanceOf(GroupViewUpdate.Snapshot.class);
    assertThat(reader.latest()).isEqualTo(currentView());
  }

  @Test
  void aWatchThatResumedBeforeAnotherClusterWasBootstrappedIsRefused() {
    MemoryCoordinator empty = new MemoryCoordinator("c");
    empty.node.watchGroup(Cluster.GROUP, revision() + 1, "former", reader);

    cluster.install(leader, empty);
    empty.node.tick();

    assertThat(reader.refused).containsExactly(new RequestFailure.WrongCluster(Cluster.ID));
  }

  @Test
  void aCancelledWatchGetsNothing() {
    CoordinatorApi.Subscription subscription = watch(0);
    subscription.cancel();
    join(Cluster.GROUP, "a", "");
    cluster.run(1_500);
    subscription.resume();
    assertThat(reader.updates).hasSize(1);
  }
}
