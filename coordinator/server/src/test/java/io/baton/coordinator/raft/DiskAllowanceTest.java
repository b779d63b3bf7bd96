package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.port.LogStatus.RaftRole;
import org.junit.jupiter.api.Test;

class DiskAllowanceTest {
  private final DiskAllowance allowance = new DiskAllowance();

  @Test
  void aSlowWriteOfTheTermExtendsOnlyThatElection() {
    allowance.observe(1, 1_000, false);
    allowance.observe(1, 0, false);
    assertThat(allowance.electionMillis(RaftRole.FOLLOWER)).isEqualTo(3_000);
    allowance.observe(1, 0, true);
    assertThat(allowance.electionMillis(RaftRole.LEADER)).isEqualTo(3_000);
    allowance.observe(1, 0, false);
    assertThat(allowance.electionMillis(RaftRole.FOLLOWER)).isZero();
  }

  @Test
  void aStallDoesNotDelayTheElectionAfterIt() {
    allowance.observe(1, 45_000, false);
    allowance.recordLogSync(45_000);
    assertThat(allowance.electionMillis(RaftRole.FOLLOWER)).isZero();
    assertThat(allowance.expectedVoteMillis()).isZero();
  }

  @Test
  void onlyACandidateWaitsLongerAfterRepeatedFailures() {
    allowance.observe(1, 0, false);
    allowance.observe(2, 0, false);
    assertThat(allowance.electionMillis(RaftRole.CANDIDATE)).isZero();
    allowance.observe(3, 0, false);
    assertThat(allowance.electionMillis(RaftRole.CANDIDATE)).isEqualTo(1_000);
    assertThat(allowance.electionMillis(RaftRole.FOLLOWER)).isZero();
  }
}
