package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FaultResultTest {
  private static final Configuration SYNC = new Configuration(true, 2);
  private static final Configuration ASYNC = new Configuration(false, 2);

  private static FaultResult result(int lost, boolean wiped, int fromSecondPrimary) {
    return new FaultResult(Duration.ZERO, lost, wiped, fromSecondPrimary, Observation.NONE);
  }

  @Test
  void asynchronousBatonMayLoseUnreplicatedCommitsExceptInSwitchovers() {
    assertThat(Fault.values())
        .filteredOn(fault -> !result(1, false, 1).violations(ASYNC, fault.isPlanned()).isEmpty())
        .containsExactly(Fault.SWITCHOVER, Fault.STALLED_SWITCHOVER);
    assertThat(result(1, true, 0).violations(ASYNC, false)).hasSize(1);
  }

  @Test
  void synchronousBatonMayNeitherLoseCommitsNorHaveASecondPrimary() {
    assertThat(result(0, false, 0).violations(SYNC, false)).isEmpty();
    assertThat(result(1, false, 0).violations(SYNC, false)).hasSize(1);
    assertThat(result(0, false, 1).violations(SYNC, false)).hasSize(1);
  }
}
