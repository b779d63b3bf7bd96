package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.RaftConfig.Elections;
import io.baton.coordinator.service.port.LogStatus.RaftRole;
import org.junit.jupiter.api.Test;

class ElectionTimeoutPolicyTest {
  private ElectionTimeoutPolicy policy = new ElectionTimeoutPolicy(Elections.DEFAULT);

  private void delay(int times, long millis) {
    for (int i = 0; i < times; i++) {
      policy.recordSchedulingDelay(millis);
    }
  }

  @Test
  void shortDelaysAndOccasionalPausesChangeNothing() {
    delay(50, 30);
    delay(3, 60_000);
    assertThat(policy.forLoad()).isEqualTo(Elections.DEFAULT);
  }

  @Test
  void repeatedDelaysExtendTheTimeoutUntilTheyStop() {
    delay(4, 90);
    assertThat(policy.current(RaftRole.CANDIDATE, 1, 0)).isEqualTo(new Elections(900, 1_800));
    delay(ElectionTimeoutPolicy.SAMPLES, 0);
    assertThat(policy.current(RaftRole.CANDIDATE, 1, 0)).isEqualTo(Elections.DEFAULT);
  }

  @Test
  void theExtensionIsLimitedAndNeverLowersAConfiguredBound() {
    policy = new ElectionTimeoutPolicy(new Elections(1_000, 20_000));
    delay(10, 60_000);
    assertThat(policy.forLoad()).isEqualTo(new Elections(3_000, 20_000));
  }

  @Test
  void aStarvedLeaderKeepsItsHeartbeatInterval() {
    delay(10, 200);
    assertThat(policy.current(RaftRole.LEADER, 1, 0)).isEqualTo(new Elections(300, 4_000));
  }

  @Test
  void aNewLeaderWaitsLongerForItsMajority() {
    assertThat(policy.current(RaftRole.LEADER, 1, 0)).isEqualTo(new Elections(300, 2_400));
    assertThat(policy.current(RaftRole.LEADER, 1, 2_400)).isEqualTo(Elections.DEFAULT);
  }

  @Test
  void aVoterWaitsLongerForANewLeaderButADefeatedCandidateDoesNot() {
    assertThat(policy.current(RaftRole.CANDIDATE, 1, 0)).isEqualTo(Elections.DEFAULT);
    assertThat(policy.current(RaftRole.FOLLOWER, 1, 10)).isEqualTo(Elections.DEFAULT);
    assertThat(policy.current(RaftRole.FOLLOWER, 2, 100)).isEqualTo(new Elections(600, 1_200));
    assertThat(policy.current(RaftRole.FOLLOWER, 2, 2_500)).isEqualTo(Elections.DEFAULT);
  }

  @Test
  void briefDelaysShowThatTheCpuIsContended() {
    delay(50, 1);
    assertThat(policy.isCpuContended()).isFalse();
    delay(4, 10);
    assertThat(policy.isCpuContended()).isTrue();
  }

  @Test
  void aLargeStateMakesFollowersOutlastTheLeadersCollections() {
    policy.allowForGcPause(120);
    assertThat(policy.current(RaftRole.FOLLOWER, 0, 0)).isEqualTo(Elections.DEFAULT);

    policy.allowForGcPause(1_200);

    assertThat(policy.current(RaftRole.FOLLOWER, 0, 0).minMillis()).isGreaterThan(1_000);
    assertThat(policy.current(RaftRole.LEADER, 0, 0).maxMillis()).isGreaterThan(1_000);
    assertThat(policy.current(RaftRole.LEADER, 0, 0).minMillis()).isEqualTo(300);
    assertThat(policy.forLoad()).as("no shortage of CPU time").isEqualTo(Elections.DEFAULT);
  }
}
