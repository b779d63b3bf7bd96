package io.baton.health.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.RolloutState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which states of a group raise an alarm. Member a is active, and b is its standby. */
class TakeoverProblemsTest {
  private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
  private final Group.Builder group = status.addGroupsBuilder().setName("web").setCandidates(1);
  private final Lease.Builder lease = group.addLeasesBuilder().setMember("a").setStarted(true);
  private final Member.Builder a = member("a").setEpoch(1);
  private final Member.Builder b = member("b");

  @Test
  void aGroupThatHasNeverHadAMemberIsAWarningAfterTenMinutes() {
    status.clearMembers();
    group.clearLeases().setCandidates(0).setUnused(true);
    status.addProblemOnsetsBuilder().setCode("group-unused").setGroup("web").setSinceMillis(1);

    status.setAtMillis(600_000);
    assertThat(listed()).containsExactly("NOTE group-unused");

    status.setAtMillis(600_001);
    assertThat(listed()).containsExactly("WARNING group-unused");
  }

  @Test
  void aGroupIsDownOnlyIfItHasHadAMember() {
    status.clearMembers();
    group.clearLeases().setCandidates(0).setUnused(true);
    assertThat(listed()).containsExactly("NOTE group-unused");

    group.setUnused(false);
    assertThat(listed()).containsExactly("DOWN no-active");
  }

  @Test
  void aStandbyThatCannotStartIsReportedOnceAndIsNoStandby() {
    b.setObstacle(Obstacle.OBSTACLE_CANNOT_START)
        .setObstacleDetail("the unit is masked")
        .setStartFailed(true)
        .setReadinessDetail("command-broken: exit 1");

    assertThat(listed()).containsExactly("WARNING no-standby", "WARNING cannot-start b");
    assertThat(problems().get(1).text()).contains("the unit is masked");

    b.clearObstacle().clearReadinessDetail();
    assertThat(listed()).as("after the obstacle has expired").isEmpty();
  }

  @Test
  void onlyAFailedStartNeedsARestart() {
    b.setObstacle(Obstacle.OBSTACLE_CANNOT_START);
    assertThat(problems().get(1).remedy().text()).doesNotContain("restart");

    b.setStartFailed(true);
    assertThat(problems().get(1).remedy().text()).contains("restart the member");
  }

  @Test
  void aProgramThatUsesOnlyLocksIsNoProblemButNoStandbyForOneThatWorks() {
    b.setObstacle(Obstacle.OBSTACLE_ROLE_NOT_REQUESTED);
    assertThat(listed()).containsExactly("WARNING no-standby");

    a.setObstacle(Obstacle.OBSTACLE_ROLE_NOT_REQUESTED);
    assertThat(listed()).isEmpty();
  }

  @Test
  void aRolloutIsListedOnceForAllItsMembers() {
    group.setCandidates(3);
    List<Member.Builder> updated = List.of(member("c"), member("d"));
    updated.forEach(each ->
        each.putMetadata("baton.rollout", "v2").setRollout(RolloutState.ROLLOUT_STATE_PENDING));
    assertThat(listed()).containsExactly("NOTE rollout-pending v2");

    updated.forEach(each ->
        each.setRollout(RolloutState.ROLLOUT_STATE_FAILED)
            .setObstacle(Obstacle.OBSTACLE_ROLLOUT_FAILED)
            .setStartFailed(true));
    assertThat(listed()).containsExactly("WARNING rollout-failed v2");
    assertThat(problems().get(0).line()).contains("roll back", "baton switchover web --to c");
  }

  @Test
  void aDrainIsBlockedIfNoMemberCanTakeOverOrTheRoleHasReturned() {
    a.setDrained(true);
    assertThat(listed()).isEmpty();

    b.setObstacle(Obstacle.OBSTACLE_CANNOT_START);
    assertThat(listed()).contains("WARNING drain-blocked a");

    b.clearObstacle();
    lease.setHandoverAbortedAtRevision(7);
    assertThat(listed()).containsExactly("WARNING drain-blocked a");
  }

  private Member.Builder member(String id) {
    return status.addMembersBuilder().setGroup("web").setId(id);
  }

  private List<Problem> problems() {
    return Problems.of(ProblemFacts.of(status.build(), List.of())).all();
  }

  private List<String> listed() {
    return problems().stream()
        .map(each -> (each.severity() + " " + each.code().id() + " " + each.subject()).strip())
        .toList();
  }
}
