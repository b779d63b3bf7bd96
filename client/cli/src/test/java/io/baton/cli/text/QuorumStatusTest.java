package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumStatusTest {
  private static final Set<String> ALL = Set.of("n1", "n2", "n3");

  private static Coordinator.Builder voter(String id) {
    return Coordinator.newBuilder()
        .setId(id)
        .setApiAddress(id)
        .setVoter(true)
        .setRaftRole("FOLLOWER");
  }

  private static String warningWith(Coordinator.Builder third) {
    GetStatusResponse status =
        GetStatusResponse.newBuilder()
            .setLeaderId("n1")
            .addCoordinators(voter("n1").setRaftRole("LEADER"))
            .addCoordinators(voter("n2"))
            .addCoordinators(third)
            .build();
    StatusDiagnosis diagnosis = StatusDiagnosis.of(status, List.of(), ALL);
    assertThat(diagnosis.health()).isEqualTo(HealthStatus.WARNING);
    return ClusterStatusText.clusterLine(diagnosis) + ClusterStatusText.problems(diagnosis);
  }

  @Test
  void aVoterThatRespondsButDoesNotReplicateIsNotCounted() {
    assertThat(warningWith(voter("n3").setLagging(true)))
        .contains("quorum 2/3", "n3 responds, but has not caught up");
    assertThat(warningWith(voter("n3").setRaftRole("UNREACHABLE")))
        .contains("quorum 2/3", "n3 is not responding to the leader");
  }

  @Test
  void aVoterWithAnotherStateIsCountedUntilAMajorityContradictsIt() {
    assertThat(warningWith(voter("n3").setStateMismatch(true)))
        .contains("quorum 3/3", "n3 differs");
    assertThat(warningWith(voter("n3").setDiverged(true)))
        .contains("quorum 2/3", "baton coordinator rejoin n3");
  }
}
