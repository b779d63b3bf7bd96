package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.Replication;
import io.baton.proto.v1.SwitchoverResponse;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the subcommands on a synchronous group whose standby db2 is behind its primary db1. */
@Timeout(120)
@Tag(Tier.SLOW)
final class ReplicationCommandsTest {
  @AutoClose private final FakeCoordinator coordinator = new FakeCoordinator();
  private final GroupReplication.Builder replication =
      GroupReplication.newBuilder()
          .setMode(Replication.REPLICATION_SYNCHRONOUS)
          .setPrimary("db1")
          .setOffset(900)
          .addReplicas(
              Replica.newBuilder().setMember("db1").setOffset(900).setLag(0).setInSync(true))
          .addReplicas(
              Replica.newBuilder().setMember("db2").setPresent(true).setOffset(600).setLag(300));

  ReplicationCommandsTest() {
    coordinator.group = this::group;
  }

  @Test
  void explainSaysWhomTheGroupWaitsForAndHowToOverrideIt() {
    coordinator.replies(explanation().build());

    assertThat(run("explain db").out())
        .contains(
            "NOT_IN_SYNC",
            "waiting for db1 to return",
            "its lag of 300, and any writes since the last report of db1",
            "baton failover db --to db2 --accept-data-loss");
  }

  @Test
  void explainSuggestsNoLossWhileAnotherMemberCanTakeOver() {
    coordinator.replies(explanation().setChosen("db3").build());

    assertThat(run("explain db").out())
        .contains("in sync: db1")
        .doesNotContain("--accept-data-loss");
  }

  @Test
  void explainDoesNotTrustTheInSyncSetAfterARestore() {
    coordinator.replies(explanation().setHeldBack("DATA_UNVERIFIED").build());

    assertThat(run("explain db").out())
        .contains("may be stale", "--accept-data-loss")
        .doesNotContain("acknowledged write");
  }

  @Test
  void statusReportsTheProblemsOfTheData() {
    coordinator
        .replies(GetStatusResponse.newBuilder().addGroups(heldBy("db1")).build())
        .replies(GetStatusResponse.newBuilder().addGroups(group()).build());

    assertThat(run("status").out())
        .contains("in sync: db1\n", "no standby is in sync", "db2 does not replicate from db1");
    assertThat(run("status").out()).contains("no active member: waiting for db1 to return");
  }

  @Test
  void statusSuggestsRepeatingADrainThatDidNotMoveThePrimary() {
    Group.Builder group = heldBy("db1").toBuilder();
    coordinator.replies(GetStatusResponse.newBuilder().addGroups(group.addDrained("db1")).build());

    assertThat(run("status").out()).contains("still the primary. Try: baton drain db db1");
  }

  @Test
  void anUnknownLagIsNotShownAsZero() {
    coordinator.replies(
        ListMembersResponse.newBuilder()
            .addMembers(
                Member.newBuilder().setReplica(replication.getReplicasBuilder(1).clearLag()))
            .build());

    assertThat(run("members").out()).containsPattern("not following +unknown");
    assertThat(run("members -o json").out())
        .contains("\"inSync\": false")
        .doesNotContain("\"lag\": 0");
  }

  @Test
  void acceptingALossNeedsATargetAndSaysWhatIsLost() {
    coordinator
        .replies(GetStatusResponse.getDefaultInstance())
        .replies(explanation().build())
        .replies(FailoverResponse.getDefaultInstance())
        .replies(explanation().setLease(Lease.newBuilder().setRevokedAtRevision(50)).build())
        .replies(explanation().setEpoch(53).setLease(Lease.newBuilder().setEpoch(53)).build())
        .replies(ExplainResponse.newBuilder().setEvent(discardingGrant("db2", "300")).build());

    assertThat(run("failover db --accept-data-loss").code()).isEqualTo(2);
    assertThat(run("failover db --to db2 --accept-data-loss").out())
        .startsWith("Promoting db2 loses its lag of 300")
        .contains("The promotion of db2 in db discards at least 300 of");
    assertThat(coordinator.requests(FailoverRequest.class))
        .extracting(FailoverRequest::getAcceptDataLoss)
        .containsOnly(true);
  }

  @Test
  void aDrainSaysThatTheRoleReturnedBecauseNoStandbyCaughtUp() {
    replication.setFinalOffset(900).getReplicasBuilder(0).setPresent(true);
    coordinator.group = this::group;
    Event ended = event(51, "LEASE_ENDED", "db1", 7);
    coordinator
        .replies(DrainResponse.getDefaultInstance())
        .replies(SampleMoves.remaining(SampleMoves.in(MovePhase.MOVE_PHASE_VACANT, ended)))
        .replies(
            SampleMoves.remaining(
                SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_RETURNED, ended)
                    .setCatchUpTimedOut(true)));

    CommandRun run = run("drain db db1");

    assertThat(run.err())
        .contains(
            "to catch up to offset 900 (db2 is at 600)",
            "returned to db1, because no standby caught up");
    assertThat(run.code()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"db1, returned to the former holder", "db3, 'db3 is active, not db2'"})
  void aSwitchoverFailsIfItsTargetDoesNotCatchUp(String successor, String message) {
    MoveOutcome outcome =
        successor.equals("db1")
            ? MoveOutcome.MOVE_OUTCOME_RETURNED
            : MoveOutcome.MOVE_OUTCOME_SUCCEEDED;
    coordinator.move =
        () ->
            SampleMoves.ended(
                    outcome,
                    event(51, "LEASE_ENDED", "db1", 7),
                    event(53, "LEASE_GRANTED", successor, 53))
                .setCatchUpTimedOut(true);
    coordinator.replies(
        SwitchoverResponse.newBuilder().setRevision(50).setFrom("db1").setEpoch(7).build());

    CommandRun run = run("switchover db --to db2");

    assertThat(run.err()).contains(message, "db2 did not catch up within catch-up-deadline");
    assertThat(run.code()).isEqualTo(1);
  }

  @Test
  void aSwitchoverSaysWhoGotTheRoleInsteadAndWhatThatDiscarded() {
    Event.Builder grant = discardingGrant("db3", "300").toBuilder();
    grant.addCandidatesBuilder().setMember("db2").setRule("BEHIND_OTHER_COPY");
    coordinator.move =
        () ->
            SampleMoves.succeeded(event(51, "LEASE_ENDED", "db1", 7), grant.build())
                .setDiscardingGrant(grant);
    coordinator.replies(
        SwitchoverResponse.newBuilder().setRevision(50).setFrom("db1").setTo("db2").build());

    CommandRun named = run("switchover db --to db2");
    assertThat(named.err())
        .contains("db3 is active, not db2", "BEHIND_OTHER_COPY", "discarded at least 300");
    assertThat(named.code()).isEqualTo(1);
    assertThat(run("switchover db").out())
        .contains("went to db3, not to the intended db2", "discards at least 300");
    assertThat(run("switchover db -o json").out()).contains("\"discarded\"", "\"amount\": 300");
  }

  @Test
  void aDrainSaysWhatAPromotionDiscarded() {
    Move.Builder move =
        SampleMoves.succeeded(event(51, "LEASE_ENDED", "db1", 7))
            .setDiscardingGrant(discardingGrant("db2", "unknown"));
    coordinator.replies(DrainResponse.getDefaultInstance()).replies(SampleMoves.completed(move));

    assertThat(run("drain db db1").out()).contains("db2 in db discards an unknown amount");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --from-revision 54"})
  void theHandoverRecordsShowWhatWasDiscarded(String options) {
    Event.Builder started = event(54, "LEASE_STARTED", "db2", 53).toBuilder();
    started.getHandoverBuilder().setFrom("db1");
    coordinator.history = List.of(discardingGrant("db2", "300"), started.build());

    assertThat(run("history db --handovers" + options).out()).contains("discarded log: 300");
  }

  private static Event discardingGrant(String member, String amount) {
    return event(53, "LEASE_GRANTED", member, 53).toBuilder()
        .putDetails("discarded", amount)
        .build();
  }

  @Test
  void groupCreateSendsTheReplicationSettings() {
    String line =
        "group create db --replication synchronous --position-wait 1s --catch-up-deadline 2s --sync-timeout 3s";
    coordinator.replies(CreateGroupResponse.getDefaultInstance());

    assertThat(run(line).code()).isZero();
    assertThat(coordinator.requests(CreateGroupRequest.class).get(0).getSpec())
        .extracting(
            GroupSpec::getReplication,
            GroupSpec::getPositionWaitMillis,
            GroupSpec::getCatchUpDeadlineMillis,
            GroupSpec::getSyncTimeoutMillis)
        .containsExactly(Replication.REPLICATION_SYNCHRONOUS, 1_000L, 2_000L, 3_000L);
  }

  private ExplainResponse.Builder explanation() {
    return ExplainResponse.newBuilder()
        .setReplication(replication)
        .addCandidates(Candidate.newBuilder().setMember("db2").setRule("NOT_IN_SYNC"));
  }

  private Group group() {
    return Group.newBuilder()
        .setName("db")
        .setSpec(GroupSpec.newBuilder().setMinActive(1))
        .setMembersPresent(1)
        .setReplication(replication)
        .build();
  }

  private Group heldBy(String member) {
    return group().toBuilder()
        .addLeases(Lease.newBuilder().setMember(member).setStarted(true))
        .build();
  }

  private static Event event(long revision, String type, String member, long epoch) {
    return Event.newBuilder()
        .setRevision(revision)
        .setType(type)
        .setGroup("db")
        .setMember(member)
        .setEpoch(epoch)
        .setCause(Cause.CAUSE_STOPPED)
        .build();
  }

  private CommandRun run(String line) {
    return CommandRun.of(("--timeout 1m -e " + coordinator.address() + " " + line).split(" "));
  }
}
