package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GetStatusResponse;
import org.junit.jupiter.api.Test;

final class LeaderStatusTest {
  private final LeaderStatus status = new LeaderStatus();

  private static GetStatusResponse from(String answeredBy, String leader, long atMillis) {
    return GetStatusResponse.newBuilder()
        .setAnsweredBy(answeredBy)
        .setLeaderId(leader)
        .setAtMillis(atMillis)
        .build();
  }

  @Test
  void aShortSilenceOfTheLeaderHidesNoProblemAndALongOneIsAProblem() {
    GetStatusResponse ofLeader = status.bridge(from("n2", "n2", 1_000));

    assertThat(status.bridge(from("n1", "n2", 2_000))).isEqualTo(ofLeader);
    assertThat(status.gap(ofLeader)).isEmpty();

    GetStatusResponse own = from("n1", "n2", 2_000 + LeaderStatus.MAX_GAP_MILLIS);
    assertThat(status.bridge(own)).isEqualTo(own);
    assertThat(status.gap(own).orElseThrow().text())
        .contains("n1 gets no status from the leader n2");

    assertThat(status.gap(status.bridge(from("n2", "n2", 20_000)))).isEmpty();
  }

  @Test
  void theLossOfTheLeaderIsShownAtOnce() {
    var _ = status.bridge(from("n2", "n2", 1_000));

    assertThat(status.bridge(from("n1", "", 2_000)).getLeaderId()).isEmpty();
  }
}
