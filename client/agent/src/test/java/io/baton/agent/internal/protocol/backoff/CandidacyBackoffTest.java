package io.baton.agent.internal.protocol.backoff;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.junit.jupiter.api.Test;

/**
 * Tests how long a member is not a candidate after a resignation or failure, and which readiness it
 * reports in the meantime.
 */
class CandidacyBackoffTest {
  private final CandidacyBackoff backoff = new CandidacyBackoff();

  @Test
  void reportsSyncingForASecondAfterAResignation() {
    backoff.recordResignation(0);

    assertThat(readinessAt(0)).isEqualTo(Readiness.SYNCING);
    assertThat(readinessAt(1)).isEqualTo(Readiness.READY);
  }

  @Test
  void aResignationDoesNotOverrideAFailureBackoff() {
    backoff.recordFailure(0, 0);
    backoff.recordResignation(NanoTimes.SECOND / 2);

    assertThat(readinessAt(1)).isEqualTo(Readiness.UNHEALTHY);
    assertThat(readinessAt(2)).isEqualTo(Readiness.READY);
  }

  private Readiness readinessAt(long seconds) {
    return backoff.apply(Readiness.READY, seconds * NanoTimes.SECOND);
  }
}
