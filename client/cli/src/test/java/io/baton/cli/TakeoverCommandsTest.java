package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.RolloutState;
import io.baton.testing.Tier;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDrainWaitsForAnUnconfirmedSuccessor(boolean repeated) {
    Lease successor = Samples.lease().toBuilder().setUnconfirmed(true).build();
    Group moving =
        Samples.group().toBuilder().setLeases(0, successor).addMovingFrom("sched-a").build();
    AtomicInteger reads = new AtomicInteger();
    coordinator.group = () -> reads.incrementAndGet() <= 2 ? moving : Samples.group();
    coordinator.history =
        List.of(ReleaseSamples.ofHolder(repeated ? 49 : 51, "LEASE_ENDED", Cause.CAUSE_STOPPED, 0));
    acceptDrain(successor);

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
    coordinator.members =
        List.of(
            Samples.member("sched-a").setObstacle(obstacle).setObstacleDetail("no disk").build(),
            Samples.member("sched-b").setEpoch(42).build());
    acceptDrain(Samples.lease()).replies(ListLeasesResponse.getDefaultInstance());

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

  private FakeCoordinator acceptDrain(Lease lease) {
    return coordinator
        .replies(DrainResponse.newBuilder().setRevision(50).build())
        .replies(ListLeasesResponse.newBuilder().addLeases(lease).build());
  }

  private CommandRun run(String line) {
    return ReleaseSamples.run(coordinator, line);
  }
}
