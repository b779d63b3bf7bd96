package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.RolloutState;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands whose result depends on whether a member can do the work. */
@Timeout(30)
@Tag(Tier.SLOW)
final class TakeoverCommandsTest {
  private final FakeCoordinator coordinator = new FakeCoordinator();

  @BeforeEach
  void oneGroup() {
    coordinator.history = List.of();
    coordinator.group = Samples::group;
  }

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void aDrainWaitsForAnUnconfirmedSuccessor() {
    acceptDrain(
        SampleMoves.holding(Samples.lease())
            .setFrom("sched-a")
            .setPhase(MovePhase.MOVE_PHASE_CONFIRMING));

    CommandRun run = run("drain scheduler sched-a");

    assertThat(run.err()).contains("waiting for sched-b to confirm its start");
    assertThat(run.code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "OBSTACLE_CANNOT_START, 1, cannot start: no disk",
    "OBSTACLE_ROLE_NOT_REQUESTED, 0, does not ask for the role"
  })
  void aDrainNamesTheObstacleAndWaitsOnlyForARoleRequest(Obstacle obstacle, int code, String text) {
    acceptDrain(
        SampleMoves.holding(Samples.lease())
            .addBlockedSuccessors(
                Samples.member("sched-a").setObstacle(obstacle).setObstacleDetail("no disk")));

    CommandRun run = run("drain scheduler sched-b");

    assertThat(run.err()).containsOnlyOnce("keeps the role, because sched-a " + text);
    assertThat(run.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({"ROLLOUT_STATE_PASSED, 0", "ROLLOUT_STATE_FAILED, 1", "ROLLOUT_STATE_UNSPECIFIED, 5"})
  void waitSucceedsOnlyAfterAPassedTrial(RolloutState state, int code) {
    coordinator.members =
        List.of(
            Samples.member("sched-a").putMetadata("baton.rollout", "v2").setRollout(state).build());

    assertThat(run("wait scheduler sched-a --rollout v2").code()).isEqualTo(code);
  }

  @Test
  void theStatusSaysInWordsWhyAStandbyIsExcluded() {
    GetStatusResponse.Builder status =
        Samples.status(coordinator.address(), coordinator.address()).toBuilder();
    status.getMembersBuilder(0).setExcludedBy("SYNCING").setReadinessDetail("warming up");
    coordinator.replies(status.build());

    assertThat(run("status").out()).contains("sched-a is not ready yet: warming up");
  }

  private void acceptDrain(Move.Builder remaining) {
    coordinator
        .replies(DrainResponse.getDefaultInstance())
        .replies(SampleMoves.remaining(remaining))
        .replies(SampleMoves.remaining());
  }

  private CommandRun run(String line) {
    return ReleaseSamples.run(coordinator, line);
  }
}
