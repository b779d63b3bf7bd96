package io.baton.coordinator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.SpecWords;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.storage.RocksStore;
import io.baton.files.internal.fitness.TrackRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoordinatorMetersTest {
  @TempDir Path directory;
  private final List<RocksStore> stores = new ArrayList<>();
  private MeasuredNode node;

  @BeforeEach
  void startLeader() throws IOException {
    node = newNode();
    node.becomeLeader(1);
    node.accept(new GroupCommand.CreateGroup("g", GroupSpec.DEFAULT));
  }

  @AfterEach
  void close() {
    stores.forEach(RocksStore::close);
  }

  private MeasuredNode newNode() throws IOException {
    Path storeDirectory = Files.createTempDirectory(directory, "store");
    stores.add(0, new RocksStore(storeDirectory, Disks.UNLIMITED, IllegalStateException::new));
    return new MeasuredNode(stores.get(0));
  }

  /**
   * Simulates a failover in which the holder does not renew for 5.1 s and its successor takes 0.3 s
   * to start.
   */
  private void failOver(String group) {
    long session = node.join(group, "first", MemberReadiness.READY);
    node.start(group, 0);
    node.join(group, "second", MemberReadiness.READY);
    long renewal = Objects.requireNonNull(node.state().session(session)).renewalNumber();
    long spec = Objects.requireNonNull(node.state().group(group)).info().specRevision();
    node.accept(new LeaderCommand.Expire(session, group, renewal, spec, 5_100));
    node.millis += 300;
    node.start(group, 0);
  }

  @Test
  void aSlotThatMustCrossZonesIsCounted() {
    node.becomeLeader(1);
    node.accept(
        new GroupCommand.CreateGroup(
            "db", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.CROSS_ZONE_FAILOVER, 2L))));
    node.join("db", "a", MemberReadiness.READY);
    node.join("db", "b", MemberReadiness.READY);
    assertThat(node.scrape()).containsEntry("baton_group_cross_zone_waits{group=db}", 0.0);

    node.accept(new OperatorCommand.DrainMember("db", "a", true, 0));

    assertThat(node.scrape()).containsEntry("baton_group_cross_zone_waits{group=db}", 1.0);
  }

  @Test
  void aGroupDoesNotWorkIfItsHolderHangsButDoesIfItOnlyFailsACheck() {
    node.join("g", "a", MemberReadiness.READY);
    node.start("g", 0);

    reportUnhealthy("check db: refused");
    assertThat(groupsNotWorking()).isZero();

    reportUnhealthy("stuck: Job.run");
    assertThat(groupsNotWorking()).isOne();
    assertThat(node.scrape()).containsEntry("baton_groups_without_active", 0.0);
  }

  @Test
  void aGroupDoesNotWorkWhileItsHolderFailsAtEveryStart() {
    node.join("g", "a", MemberReadiness.READY);
    startUnconfirmed();
    assertThat(groupsNotWorking()).as("a first start that is settling").isZero();

    crash();
    startUnconfirmed();
    assertThat(groupsNotWorking()).as("a restart after one crash").isZero();

    for (int i = 0; i < TrackRecord.TOLERATED_FAILURES; i++) {
      crash();
      startUnconfirmed();
    }
    assertThat(groupsNotWorking()).as("a restart in a crash loop").isOne();

    node.start("g", 0);
    assertThat(groupsNotWorking()).as("a confirmed start").isZero();

    PendingDelay proof =
        node.state()
            .pendingDelay(PendingDelay.keyOf("g", PendingDelay.Kind.PROOF, lease().session()));
    node.accept(new LeaderCommand.WaitOver("g", proof.kind(), proof.number(), proof.revision()));
    crash();
    startUnconfirmed();
    assertThat(groupsNotWorking()).as("a restart after the service has worked").isZero();
  }

  private int groupsNotWorking() {
    return node.scrape().get("baton_groups_not_working").intValue();
  }

  private Lease lease() {
    return node.state().requireGroup("g").lease(0);
  }

  private void startUnconfirmed() {
    node.accept(new AgentCommand.Started(lease().session(), "g", 0, lease().epoch(), true));
  }

  private void crash() {
    Lease lease = lease();
    node.accept(
        new AgentCommand.Lapsed(
            lease.session(), "g", 0, lease.epoch(), ChangeCause.SERVICE_FAILED, "exit 1"));
    node.accept(new AgentCommand.Stopped(lease.session(), "g", 0, lease.epoch(), null));
  }

  private void reportUnhealthy(String detail) {
    long joined = node.state().requireGroup("g").holder(lease()).joinRevision();
    node.accept(
        new AgentCommand.SetReadiness(
            lease().session(), "g", joined, MemberReadiness.UNHEALTHY, detail, null));
  }

  @Test
  void aSlotCountsAsActiveOnceItsHolderHasStarted() {
    node.join("g", "a", MemberReadiness.READY);
    node.join("g", "b", MemberReadiness.SYNCING);
    assertThat(node.scrape())
        .containsEntry("baton_groups_without_active", 1.0)
        .containsEntry("baton_group_active_slots{group=g}", 0.0);

    Lease lease = node.start("g", 0);
    assertThat(node.scrape())
        .containsEntry("baton_groups_without_active", 0.0)
        .containsEntry("baton_groups_without_standby", 1.0)
        .containsEntry("baton_group_active_slots{group=g}", 1.0)
        .containsEntry("baton_group_epoch{group=g}", (double) lease.epoch())
        .containsEntry("baton_group_members{group=g,readiness=syncing}", 1.0)
        .containsEntry("baton_sessions", 2.0);

    node.join("g", "c", MemberReadiness.READY);
    node.accept(new OperatorCommand.Pause("", 0));
    assertThat(node.scrape())
        .containsEntry("baton_group_standbys{group=g}", 1.0)
        .containsEntry("baton_group_paused{group=g}", 1.0);
  }

  @Test
  void allButOneMemberCountAsStandbysInAllActiveAndShardedGroups() {
    node.accept(new GroupCommand.CreateGroup("all", GroupSpec.of(GroupMode.ALL_ACTIVE, 0)));
    node.accept(new GroupCommand.CreateGroup("shards", GroupSpec.of(GroupMode.SHARDED, 8)));
    for (String member : List.of("a", "b", "c")) {
      node.join("all", member, MemberReadiness.READY);
      node.join("shards", member, MemberReadiness.READY);
    }
    assertThat(node.scrape())
        .containsEntry("baton_group_slots{group=all}", 3.0)
        .containsEntry("baton_group_standbys{group=all}", 2.0)
        .containsEntry("baton_group_slots{group=shards}", 8.0)
        .containsEntry("baton_group_standbys{group=shards}", 2.0);
  }

  @Test
  void aFailoverIsCountedWithItsPhases() {
    failOver("g");
    assertThat(node.scrape())
        .containsEntry("baton_failovers_total{cause=session_expired}", 1.0)
        .containsEntry("baton_failovers_total{cause=lapsed}", 0.0)
        .containsEntry("baton_group_failovers_total{group=g}", 1.0)
        .containsEntry("baton_failover_seconds_sum{phase=silent}", 5.1)
        .containsEntry("baton_failover_seconds_sum{phase=granted}", 0.0)
        .containsEntry("baton_failover_seconds_sum{phase=active}", 0.3)
        .containsEntry("baton_failover_seconds_sum{phase=total}", 5.4)
        .containsEntry("baton_failover_seconds_bucket{phase=total,le=5.0}", 0.0)
        .containsEntry("baton_failover_seconds_bucket{phase=total,le=6.0}", 1.0);
  }

  @Test
  void theLatestIncidentHasItsCauseAndTheBoundsOfItsDowntime() {
    assertThat(node.scrape().keySet()).noneMatch(series -> series.contains("incident"));

    failOver("g");
    assertThat(node.scrape())
        .containsEntry("baton_group_last_incident_info{cause=member_lost,group=g}", 1.0)
        .containsEntry("baton_group_last_incident_min_downtime_seconds{group=g}", 0.0)
        .containsEntry("baton_group_last_incident_max_downtime_seconds{group=g}", 0.3)
        .containsEntry("baton_group_last_incident_timestamp_seconds{group=g}", 1_000.0)
        .containsEntry("baton_group_incident_ongoing{group=g}", 0.0);

    node.accept(new OperatorCommand.Pause("g", 0));
    Lease lease = Objects.requireNonNull(Objects.requireNonNull(node.state().group("g")).lease(0));
    node.accept(new AgentCommand.Stopped(lease.session(), "g", 0, lease.epoch(), null));
    node.millis += 61_000;
    node.accept(new OperatorCommand.Resume("g"));
    assertThat(node.scrape())
        .containsEntry("baton_group_incident_ongoing{group=g}", 1.0)
        .doesNotContainKey("baton_group_last_incident_info{cause=member_lost,group=g}");
  }

  @Test
  void aSwitchoverIsNotCountedAsAFailover() {
    node.join("g", "a", MemberReadiness.READY);
    Lease lease = node.start("g", 0);
    node.join("g", "b", MemberReadiness.READY);
    node.accept(new OperatorCommand.Switchover("g", 0, "", "b", 0));
    node.millis += 40;
    node.accept(new AgentCommand.Stopped(lease.session(), "g", 0, lease.epoch(), null));
    node.start("g", 0);

    assertThat(node.scrape())
        .containsEntry("baton_planned_handovers_total{cause=switchover}", 1.0)
        .containsEntry("baton_planned_handover_seconds_sum{phase=freed}", 0.04)
        .containsEntry("baton_planned_handover_seconds_count{phase=silent}", 0.0)
        .containsEntry("baton_failover_seconds_count{phase=total}", 0.0)
        .containsEntry("baton_group_last_failover_timestamp_seconds{group=g}", 0.0);
  }

  @Test
  void aReportedCrashIsCountedAsAFailover() {
    node.join("g", "a", MemberReadiness.READY);
    node.start("g", 0);
    node.join("g", "b", MemberReadiness.READY);
    node.accept(new AgentCommand.ReportCrash("a"));
    node.start("g", 0);
    assertThat(node.scrape()).containsEntry("baton_failovers_total{cause=crashed}", 1.0);
  }

  @Test
  void waitingAbortedAndForcedHandoversAreCounted() {
    node.join("g", "a", MemberReadiness.READY);
    Lease lease = node.start("g", 0);
    node.join("g", "b", MemberReadiness.READY);
    node.accept(new AgentCommand.EnableReleaseRequests(lease.session(), "g", lease.joinRevision()));
    node.accept(new OperatorCommand.Switchover("g", 0, "", "b", 0));
    assertThat(node.scrape())
        .containsEntry("baton_handovers_waiting", 1.0)
        .containsEntry("baton_group_handovers_waiting{group=g}", 1.0);

    node.accept(new OperatorCommand.AbortHandover(new HandoverSelector.OfSlot("g", 0)));
    node.accept(
        new AgentCommand.Stopped(
            lease.session(), "g", 0, lease.epoch(), StopRecord.forcedBecause("killed")));
    assertThat(node.scrape())
        .containsEntry("baton_handovers_waiting", 0.0)
        .containsEntry("baton_handovers_aborted_total{reason=operator}", 1.0)
        .containsEntry("baton_stops_total{kind=forced}", 1.0)
        .containsEntry("baton_stops_total{kind=clean}", 0.0);
  }

  @Test
  void aResumedLeaseIsCountedButNotAsAFailover() {
    ScenarioWords words = new ScenarioWords("create held on-loss=hold-if-peers-agree set.GATHER=0");
    node.accept(new GroupCommand.CreateGroup("held", SpecWords.spec(words, GroupSpec.DEFAULT)));
    node.accept(joinWithPeerPort("a"));
    Lease lease = node.start("held", 0);
    node.accept(joinWithPeerPort("b"));
    PeerList peers = node.state().agreement("held").offered();
    node.accept(
        new AgentCommand.AcknowledgePeers(
            lease.session(), "held", lease.epoch(), peers.revision()));
    long renewal = node.state().requireSession(lease.session()).renewalNumber();
    long spec = node.state().requireGroup("held").info().specRevision();
    node.accept(new LeaderCommand.Expire(lease.session(), "held", renewal, spec, 5_100));

    node.accept(
        new AgentCommand.ClaimLease(
            joinWithPeerPort("a"), new LeaseClaim(lease.epoch(), peers.peers(), 0, null)));

    assertThat(node.scrape())
        .containsEntry("baton_leases_resumed_total", 1.0)
        .containsEntry("baton_failovers_total{cause=session_expired}", 0.0);
  }

  private AgentCommand.Join joinWithPeerPort(String member) {
    long session = ((Outcome.Opened) node.accept(TestCommands.openSession(member))).session();
    return JoinBuilder.of(session, "held", member)
        .on(new MemberLocation("", "", 1, member + ":1"))
        .build();
  }

  @Test
  void aServiceFailureIsCountedAsAFailover() {
    node.join("g", "a", MemberReadiness.READY);
    Lease lease = node.start("g", 0);
    node.join("g", "b", MemberReadiness.READY);
    node.accept(
        new AgentCommand.Lapsed(
            lease.session(), "g", 0, lease.epoch(), ChangeCause.SERVICE_FAILED, ""));
    node.accept(new AgentCommand.Stopped(lease.session(), "g", 0, lease.epoch(), StopRecord.CLEAN));
    node.start("g", 0);

    assertThat(node.scrape())
        .containsEntry("baton_failovers_total{cause=service_failed}", 1.0)
        .containsEntry("baton_stops_total{kind=clean}", 0.0);
  }

  @Test
  void silenceAfterTheDetectionIsNotCountedTwice() {
    HandoverRecord revokedAndSilent =
        new HandoverRecord(
            "a",
            1,
            1,
            ChangeCause.UNHEALTHY,
            "",
            null,
            0,
            5_000,
            1_000,
            1_000,
            ChangeCause.SESSION_EXPIRED,
            4_000,
            0,
            4_000,
            4_200,
            null);
    assertThat(HandoverPhase.TOTAL.millisOf(revokedAndSilent)).isEqualTo(5_200);
  }

  @Test
  void aFollowerDoesNotCountAFailoverButReportsItsTimeOnceLeader() throws IOException {
    failOver("g");
    MeasuredNode follower = newNode();
    follower.entries.addAll(node.entries);
    follower.commit();
    assertThat(follower.scrape().keySet()).noneMatch(series -> series.startsWith("baton_group"));

    follower.becomeLeader(2);
    assertThat(follower.scrape())
        .containsEntry("baton_failovers_total{cause=session_expired}", 0.0)
        .containsEntry("baton_group_failovers_total{group=g}", 0.0)
        .containsEntry("baton_group_last_failover_timestamp_seconds{group=g}", 1_000.3);
  }

  @Test
  void eventsReplayedAtStartupAreNotCounted() throws IOException {
    failOver("g");
    MeasuredNode restarted = newNode();
    restarted.entries.addAll(node.entries);
    restarted.committedIndex = node.entries.size();
    restarted.commit();
    restarted.becomeLeader(2);
    assertThat(restarted.scrape())
        .containsEntry("baton_rounds_total{result=applied}", 0.0)
        .containsEntry("baton_failovers_total{cause=session_expired}", 0.0)
        .containsEntry("baton_group_last_failover_timestamp_seconds{group=g}", 0.0);
  }

  @Test
  void removesGroupSeriesOnDeletionAndOnLossOfLeadership() {
    node.accept(new GroupCommand.CreateGroup("short", GroupSpec.DEFAULT));
    assertThat(node.scrape()).containsKey("baton_group_slots{group=short}");
    node.accept(new GroupCommand.DeleteGroup("short", 0));
    assertThat(node.scrape().keySet()).noneMatch(series -> series.contains("short"));

    node.listener.notLeader();
    assertThat(node.scrape().keySet()).noneMatch(series -> series.startsWith("baton_group"));
  }

  @Test
  void roundsAndElectionsAreCounted() {
    double before = Objects.requireNonNull(node.scrape().get("baton_rounds_total{result=applied}"));
    var unused = node.submit(new OperatorCommand.Pause("g", 0));
    node.millis += 7;
    node.commit();
    unused = node.submit(new OperatorCommand.Resume("g"));
    node.listener.notLeader();
    node.listener.leaderChanged(2, "");
    node.listener.leaderChanged(3, "b");
    node.listener.leaderChanged(3, "b");

    assertThat(node.scrape())
        .containsEntry("baton_rounds_total{result=applied}", before + 1)
        .containsEntry("baton_rounds_total{result=failed}", 1.0)
        .containsEntry("baton_round_commit_seconds_sum", 0.007)
        .containsEntry("baton_raft_elections_total", 1.0);
  }

  @Test
  void countsAllGroupsButLimitsSeriesToTheMostUrgent() {
    int idleGroups = GroupStatsCollector.PAGE_SIZE + 1;
    for (int i = 0; i < idleGroups; i++) {
      var unused = node.submit(new GroupCommand.CreateGroup("idle-" + i, GroupSpec.DEFAULT));
      unused = node.submit(new OperatorCommand.Pause("idle-" + i, 0));
    }
    node.accept(new GroupCommand.CreateGroup("y-empty", GroupSpec.DEFAULT));
    node.accept(new GroupCommand.CreateGroup("z-failed", GroupSpec.DEFAULT));
    failOver("z-failed");

    Map<String, Double> page = node.scrape();
    assertThat(page)
        .containsEntry("baton_groups", idleGroups + 3.0)
        .containsEntry("baton_groups_paused", (double) idleGroups)
        .containsEntry("baton_groups_omitted", idleGroups + 3.0 - GroupMeters.MAX_GROUPS)
        .containsKeys("baton_group_slots{group=y-empty}", "baton_group_slots{group=z-failed}");
    assertThat(page.keySet())
        .filteredOn(series -> series.startsWith("baton_group_slots{"))
        .hasSize(GroupMeters.MAX_GROUPS);

    // The reads of the node statistics and of the first page of groups succeed. The read of the
    // second page fails.
    node.readsLeft = 2;
    assertThat(node.scrape())
        .containsEntry("baton_core_responsive", 0.0)
        .doesNotContainKey("baton_groups");
  }

  @Test
  void scrapesOfALargeClusterShareOneReadingOfItsGroups() {
    node.problems = Optional.of(List.of());
    assertThat(node.scrape()).containsEntry("baton_groups", 1.0);
    node.accept(new GroupCommand.CreateGroup("large", GroupSpec.of(GroupMode.SHARDED, 4_000)));
    assertThat(node.scrape()).containsEntry("baton_groups", 2.0);

    node.accept(new GroupCommand.CreateGroup("later", GroupSpec.DEFAULT));
    node.join("g", "a", MemberReadiness.READY);
    node.readsLeft = 1;
    assertThat(node.scrape())
        .containsEntry("baton_core_responsive", 1.0)
        .containsEntry("baton_sessions", 1.0)
        .containsEntry("baton_groups", 2.0);

    node.readsLeft = Integer.MAX_VALUE;
    node.millis += 10_000;
    assertThat(node.scrape()).containsEntry("baton_groups", 3.0);
    node.listener.notLeader();
    assertThat(node.scrape()).doesNotContainKey("baton_groups");
    node.becomeLeader(2);
    assertThat(node.scrape()).containsEntry("baton_groups", 3.0);
  }

  @Test
  void omitsStaleValuesIfTheCoreThreadDoesNotRespond() {
    assertThat(node.scrape()).containsEntry("baton_core_responsive", 1.0);
    assertThat(node.scrape().get("baton_rocksdb_memtables_bytes")).isPositive();
    node.readsLeft = 0;
    assertThat(node.scrape())
        .containsEntry("baton_core_responsive", 0.0)
        .containsEntry("baton_raft_is_leader", 1.0)
        .doesNotContainKeys("baton_sessions", "baton_groups", "baton_rocksdb_memtables_bytes");
  }

  @Test
  void exportsTheWaitsForAFollowerBeforeAFailoverHasWaited() {
    node.peers = List.of(new LogStatus.PeerStatus("b", "b:7002", true, 1, 5, false));

    assertThat(node.scrape()).containsEntry("baton_failovers_waiting{peer=b,vote=silent}", 0.0);
  }

  @Test
  void reportsLaggingFollowersAndDifferentStates() {
    node.peers = List.of(new LogStatus.PeerStatus("b", "b:7002", true, 1, 5, true));
    node.verdicts = Map.of("c", new StateVerdict(StateVerdict.Kind.DISPUTED, 7, 0));

    assertThat(node.scrape())
        .containsEntry("baton_raft_peer_lagging{peer=b}", 1.0)
        .containsEntry("baton_state_mismatch{peer=c}", 1.0)
        .containsEntry("baton_state_compared_index{peer=c}", 7.0);
  }
}
