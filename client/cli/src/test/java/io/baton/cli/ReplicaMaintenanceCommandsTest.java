package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.ForgetReplicaResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaTaskKind;
import io.baton.proto.v1.Replication;
import io.baton.proto.v1.StartReplicaTaskRequest;
import io.baton.proto.v1.StartReplicaTaskResponse;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests routine work on a healthy synchronous group with the primary db1, and its problems. */
@Timeout(120)
final class ReplicaMaintenanceCommandsTest {
  @AutoClose private final FakeCoordinator coordinator = new FakeCoordinator();
  private final Group.Builder group = Group.newBuilder().setName("db").setCandidates(1);

  ReplicaMaintenanceCommandsTest() {
    group.addLeasesBuilder().setMember("db1").setStarted(true);
    group.getReplicationBuilder().setMode(Replication.REPLICATION_SYNCHRONOUS).setPrimary("db1");
    for (String id : List.of("db1", "db2", "db3")) {
      Replica.Builder copy = group.getReplicationBuilder().addReplicasBuilder();
      copy.setMember(id).setPresent(true).setInSync(true).setFollowing(!id.equals("db1")).setLag(0);
      copy.addSupportedTasks(ReplicaTaskKind.REPLICA_TASK_KIND_RESTART)
          .addSupportedTasks(ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE)
          .getTaskBuilder()
          .setEnded(true);
    }
  }

  @Test
  void aRollingRestartReportsItsStepsAndTheReasonsThatRemain() {
    copy(3).setRestartReason("max_connections");
    acceptTasks();

    CommandRun run = run("restart db --reason tuning");

    assertThat(run.out())
        .containsSubsequence(
            "Restarting the replica db2",
            "Restarting the replica db3",
            "Restarting the primary db1",
            "Restarting the replica db3",
            "db3 still needs a restart: max_connections");
    assertThat(run.code()).isEqualTo(10);
    assertThat(coordinator.requests(StartReplicaTaskRequest.class))
        .allMatch(request -> request.getActor().getReason().equals("tuning"));
  }

  @Test
  void theJsonOfARecloneHasNoProgressLines() {
    acceptTasks();

    CommandRun run = run("reclone db db2 -o json");

    assertThat(run.out()).startsWith("{").contains("\"member\": \"db2\"", "\"task\": \"reclone\"");
    assertThat(run.code()).isZero();
  }

  @Test
  void anEmptyMemberNameDoesNotRestartTheGroup() {
    acceptTasks();

    assertThat(run("restart db ").code()).isEqualTo(6);
    assertThat(coordinator.requests(StartReplicaTaskRequest.class)).isEmpty();
  }

  @Test
  void forgetNamesTheMember() {
    coordinator.replies(ForgetReplicaResponse.getDefaultInstance());

    assertThat(run("forget db db3").out()).contains("has forgotten the copy of db3");
    assertThat(coordinator.requests(ForgetReplicaRequest.class))
        .extracting(ForgetReplicaRequest::getMember)
        .containsOnly("db3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart db",
        "reclone db db2",
        "forget db db2",
        "group set db --min-in-sync 2",
        "group set db --max-in-sync 2",
        "group create db --retain-absent 2h"
      })
  void theCoordinatorsRejectionIsShown(String line) {
    coordinator.members = members().getMembersList();
    coordinator.refuses(
        Status.Code.FAILED_PRECONDITION,
        ErrorCode.ERROR_CODE_PRECONDITION,
        "",
        "this needs a higher feature level");

    CommandRun run = run(line);

    assertThat(run.err()).contains("this needs a higher feature level");
    assertThat(run.code()).isEqualTo(5);
  }

  @Test
  void aSwitchoverWaitsForAStandbyThatOnlyTheLimitKeepsOutOfTheSet() {
    group.getSpecBuilder().setMaxInSync(2);
    copy(3).setInSync(false);
    coordinator
        .refuses(Status.Code.FAILED_PRECONDITION, ErrorCode.ERROR_CODE_PRECONDITION, "to", "no")
        .replies(SwitchoverResponse.newBuilder().setFrom("db1").build());

    assertThat(run("switchover db --to db3 --no-wait").out()).contains("candidate within 30s");
    assertThat(coordinator.requests(SwitchoverRequest.class))
        .extracting(SwitchoverRequest::getWaitMillis)
        .containsSubsequence(0L, 30_000L);
  }

  @ParameterizedTest
  @CsvSource({
    "replay, 10, db3 does not apply its log (applied lag 900): paused",
    "warning, 10, db3 reports: the archive is behind",
    "restart, 10, db3 needs a restart: max_connections. Try: baton restart db",
    "absent, 10, db1 may retain its log for it (lag 70). Try: start it again",
    "blocked, 11, 'writes are blocked: min-in-sync is 3, but only 2 copies are in sync'",
    "expired, 0, ''"
  })
  void statusAndExplainReportTheSameProblem(String condition, int code, String problem) {
    Replica.Builder copy = copy(3);
    switch (condition) {
      case "replay" -> copy.setReplayProblem("paused").setAppliedLag(900);
      case "warning" -> copy.setWarning("the archive is behind");
      case "restart" -> copy.setRestartReason("max_connections");
      case "blocked" -> {
        group.getSpecBuilder().setMinInSync(3);
        copy.setFollowing(false);
      }
      default ->
          copy.setPresent(false)
              .setInSync(false)
              .setLag(70)
              .setExpired(condition.equals("expired"));
    }
    coordinator
        .replies(ExplainResponse.newBuilder().setReplication(group.getReplication()).build())
        .replies(GetStatusResponse.newBuilder().addGroups(group).build());

    String explanation = run("explain db").out();
    CommandRun check = run("status db --check");

    assertThat(explanation).contains(problem);
    assertThat(explanation.contains("1 problem:") || explanation.contains(" problems:"))
        .isEqualTo(code != 0);
    assertThat(check.out()).contains(problem);
    assertThat(check.code()).isEqualTo(code);
  }

  @Test
  void theMembersShowWhatAReaderLacks() {
    copy(2).setAppliedLag(900).setReplayProblem("paused");
    coordinator.replies(members());

    assertThat(run("members").out())
        .contains("APPLIED LAG")
        .containsPattern("in sync +0 +900 .*does not apply its log");
  }

  private void acceptTasks() {
    coordinator.replies(members()).replies(StartReplicaTaskResponse.getDefaultInstance());
  }

  private ListMembersResponse members() {
    ListMembersResponse.Builder members = ListMembersResponse.newBuilder();
    for (Replica copy : group.getReplication().getReplicasList()) {
      members.addMembers(
          Member.newBuilder()
              .setId(copy.getMember())
              .setReadiness(Readiness.READINESS_READY)
              .setReplica(copy));
    }
    return members.build();
  }

  private Replica.Builder copy(int number) {
    return group.getReplicationBuilder().getReplicasBuilder(number - 1);
  }

  private CommandRun run(String line) {
    Group current = group.build();
    coordinator.group = () -> current;
    return CommandRun.of(("--timeout 1m -e " + coordinator.address() + " " + line).split(" ", -1));
  }
}
