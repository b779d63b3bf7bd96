package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.service.port.LogStatus.PeerStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuccessorRankingTest {
  @Test
  void aWitnessRanksBelowALaggingVoterButAboveASilentOne() {
    List<PeerStatus> peers =
        List.of(
            new PeerStatus("silent", "", true, 100, 5_000, false),
            new PeerStatus("witness", "", true, 100, 1, false),
            new PeerStatus("lagging", "", true, 90, 1, false),
            new PeerStatus("current", "", true, 100, 9, false));

    assertThat(
            SuccessorRanking.bestFirst(
                peers,
                RaftConfig.Elections.DEFAULT,
                id -> Fitness.FIT.withAvoidance(id.equals("witness")),
                id -> Long.MAX_VALUE))
        .extracting(PeerStatus::id)
        .containsExactly("current", "lagging", "witness", "silent");
  }

  @Test
  void aVoterThatHasJustRestartedRanksBelowAnOlderOneThatKeepsUp() {
    List<PeerStatus> peers =
        List.of(
            new PeerStatus("restarted", "", true, 100, 1, false),
            new PeerStatus("behind", "", true, 90, 1, false),
            new PeerStatus("older", "", true, 99, 9, false));

    assertThat(
            SuccessorRanking.bestFirst(
                peers,
                RaftConfig.Elections.DEFAULT,
                id -> Fitness.FIT,
                id -> id.equals("restarted") ? 5_000 : 40_000))
        .extracting(PeerStatus::id)
        .containsExactly("older", "restarted", "behind");
  }
}
