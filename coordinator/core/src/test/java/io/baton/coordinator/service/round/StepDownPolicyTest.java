package io.baton.coordinator.service.round;

import static io.baton.coordinator.service.MemoryLog.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.port.LogStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests that a leader that cannot commit steps down if another coordinator could do better (the
 * first part of protocol rule 10).
 */
final class StepDownPolicyTest {
  private final StepDownPolicy stepDown = new StepDownPolicy(600);

  private static LogStatus leader(long flushed, LogStatus.PeerStatus... peers) {
    return new LogStatus(LogStatus.RaftRole.LEADER, 3, "a", 0, 0, flushed, List.of(peers));
  }

  @Test
  void needsAMajorityOfTheOutgoingVotersDuringJointConsensus() {
    List<LogStatus.PeerStatus> incoming =
        List.of(
            new LogStatus.PeerStatus("n2", "", true, 5, 900, false),
            new LogStatus.PeerStatus("n3", "", true, 5, 10, false));
    Function<List<Long>, Optional<String>> reason =
        outgoing ->
            new StepDownPolicy(600)
                .reason(
                    new LogStatus(
                        LogStatus.RaftRole.LEADER,
                        1,
                        "n1",
                        5,
                        1,
                        5,
                        5,
                        incoming,
                        outgoing,
                        Map.of()),
                    Long.MAX_VALUE,
                    false);

    assertThat(reason.apply(List.of(0L, 900L, 5_000L))).isPresent();
    assertThat(reason.apply(List.of(0L, 900L, 10L))).isEmpty();
  }

  @Test
  void rule10_detectsAStallAfterHalfTheMaximumElectionTimeoutWithoutACommit() {
    assertThat(stepDown.isStalled(TimeUnit.MILLISECONDS.toNanos(300))).isFalse();
    assertThat(stepDown.isStalled(TimeUnit.MILLISECONDS.toNanos(300) + 1)).isTrue();
  }

  @Test
  void rule10_stepsDownIfNoMajorityIsReachable() {
    assertThat(reason(leader(9, peer("b", 9, 601), peer("c", 9, 2_000))))
        .hasValueSatisfying(
            why -> assertThat(why).contains("no contact with a majority: only 1 of 3"));
    assertThat(reason(leader(9, peer("b", 9, -1), peer("c", 9, -1)))).isPresent();
  }

  @Test
  void rule10_oneOfTwoPeersIsEnough() {
    assertThat(reason(leader(9, peer("b", 9, 600), peer("c", 9, 2_000)))).isEmpty();
  }

  @Test
  void rule10_stepsDownIfAMajorityIsAheadOfItsOwnDisk() {
    assertThat(reason(leader(9, peer("b", 10, 0), peer("c", 10, 0))))
        .hasValueSatisfying(why -> assertThat(why).contains("disk has stalled at log index 9"));
  }

  @Test
  void rule10_staysIfOnlyOnePeerIsAhead() {
    assertThat(reason(leader(9, peer("b", 10, 0), peer("c", 9, 0)))).isEmpty();
  }

  @Test
  void rule10_staysIfAllDisksStall() {
    assertThat(reason(leader(9, peer("b", 9, 0), peer("c", 9, 0)))).isEmpty();
  }

  @Test
  void rule10_ignoresNonVoters() {
    LogStatus.PeerStatus listener = new LogStatus.PeerStatus("d", "d:1", false, 10, 0, false);
    assertThat(reason(leader(9, peer("b", 10, 0), peer("c", 9, 0), listener))).isEmpty();
    assertThat(reason(leader(9, peer("b", 10, 0), peer("c", 10, 0), listener))).isPresent();
    assertThat(reason(leader(9, peer("b", 9, 999), peer("c", 9, 999), listener))).isPresent();
  }

  @Test
  void aSingleCoordinatorIsItsOwnMajority() {
    assertThat(reason(leader(9))).isEmpty();
  }

  @Test
  void aFollowerNeverStepsDown() {
    LogStatus follower = new LogStatus(LogStatus.RaftRole.FOLLOWER, 3, "b", 0, 0, 9, List.of());
    assertThat(reason(follower)).isEmpty();
  }

  @Test
  void rule3_probesOnceAMajorityHasBeenSilentForHalfTheTimeout() {
    assertThat(stepDown.needsProbe(leader(9, peer("b", 9, 300), peer("c", 9, 2_000)))).isFalse();
    assertThat(stepDown.needsProbe(leader(9, peer("b", 9, 301), peer("c", 9, 2_000)))).isTrue();
  }

  private Optional<String> reason(LogStatus log) {
    return stepDown.reason(log, TimeUnit.MILLISECONDS.toNanos(601), false);
  }
}
