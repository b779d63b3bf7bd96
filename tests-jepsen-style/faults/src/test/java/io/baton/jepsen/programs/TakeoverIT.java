package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.CommandResult;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.RolloutState;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The role stays with a supervisor whose program works, or returns to it. */
@Tag(Tier.SOAK)
final class TakeoverIT extends ApiTestBase {
  private static final List<String> BROKEN = List.of("sh", "-c", "echo start >>starts; exit 1");

  @Test
  void aStandbyCheckThatFailsOrHangsIsAnObstacleUntilItPasses() throws Exception {
    member("a").startActive(IDLE);
    host.write("check", "echo bad syntax; exit 1");
    idleMember("b", "--standby-check=sh check", "--standby-check-timeout=3s");
    assertThat(view("b").getObstacle()).isEqualTo(Obstacle.OBSTACLE_CANNOT_START);
    assertThat(view("b").getObstacleDetail()).isEqualTo("--standby-check exited with status 1");
    await("the output is logged").until(() -> log("b").contains("bad syntax"));

    host.write("check", "true");
    await("the check passes").until(() -> view("b").getObstacleDetail().isEmpty());
    host.write("check", "sleep 600");
    await("the timeout").until(() -> view("b").getObstacleDetail().contains("timed out"));
  }

  @Test
  void aBrokenSuccessorReturnsTheRoleAtItsFirstFailure() throws Exception {
    member("a").startActive(IDLE);
    member("b").startReady(BROKEN);

    CommandResult drain = baton("drain", GROUP, "a");

    assertThat(drain.exitCode()).as(drain.output()).isNotZero();
    assertThat(text("starts")).as(drain.output()).hasLineCount(1);
    group().awaitActive("a");
    assertThat(view("b").getObstacle()).isEqualTo(Obstacle.OBSTACLE_CANNOT_START);
  }

  @Test
  void aDrainFailsIfTheSuccessorExitsWithStatusZero() throws Exception {
    member("a").startActive(IDLE);
    member("b").startReady(List.of("sh", "-c", "echo start >>starts"));

    CommandResult drain = baton("drain", GROUP, "a");

    assertThat(drain.exitCode()).as(drain.output()).isNotZero();
    group().awaitActive("a");
    await("b has exited").until(() -> log("b").contains("handed its work to a daemon"));
    assertThat(text("starts")).hasLineCount(1);
  }

  @Test
  void oneCrashFailsATrialAndAGoodReleasePasses() throws Exception {
    member("a").startActive(IDLE);

    member("b").options("--rollout=v2").start(BROKEN);
    awaitRollout("b", RolloutState.ROLLOUT_STATE_FAILED);
    group().awaitActive("a");
    assertThat(text("starts")).hasLineCount(1);

    member("c").variable("BATON_ROLLOUT", "v3").options("--rollout-trial=3s").start(IDLE);
    awaitRollout("c", RolloutState.ROLLOUT_STATE_PASSED);
    assertThat(group().actives()).containsExactly("c");
  }

  @Test
  void failedWorkUnderTheLocalApiFailsATrial() throws Exception {
    startActive(member("a"));
    worker("a", "old", "cooperate('active', 'role')", "working");
    start(member("b").options("--rollout=v2"));

    worker("b", "new", "Grant('active', 'role').release('?result=failed')", "released");

    awaitRollout("b", RolloutState.ROLLOUT_STATE_FAILED);
    awaitEvent("old", "working", 2);
  }

  private void awaitRollout(String id, RolloutState state) {
    await(id + " has " + state).until(() -> view(id).getRollout() == state);
  }

  private Member view(String id) {
    return group().member(id).orElse(Member.getDefaultInstance());
  }
}
