package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ListCoordinatorsResponse;
import org.junit.jupiter.api.Test;

class ClusterProblemsTest {
  private static Coordinator.Builder voter(String id) {
    return Coordinator.newBuilder().setId(id).setVoter(true).setRaftRole("FOLLOWER");
  }

  private static String problemsWith(Coordinator.Builder third) {
    return PageJson.of(
        ClusterProblems.of(
            GetStatusResponse.getDefaultInstance(),
            ListCoordinatorsResponse.newBuilder()
                .setLeaderId("n1")
                .addCoordinators(voter("n1").setRaftRole("LEADER"))
                .addCoordinators(voter("n2"))
                .addCoordinators(third)
                .build()));
  }

  @Test
  void reportsLaggingCoordinatorsAndDifferentStates() {
    assertThat(problemsWith(voter("n3"))).isEqualTo("[]");
    assertThat(problemsWith(voter("n3").setLagging(true)))
        .contains("n3 responds, but has not caught up", "would lose the quorum");
    assertThat(problemsWith(voter("n3").setDiverged(true)))
        .contains("n3 is out of service", "would lose the quorum");
    assertThat(problemsWith(voter("n3").setStateMismatch(true)))
        .contains("n3 differs")
        .doesNotContain("quorum");
  }
}
