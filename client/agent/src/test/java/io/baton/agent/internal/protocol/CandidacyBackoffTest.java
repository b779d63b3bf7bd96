package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import org.junit.jupiter.api.Test;

/**
 * Tests how long a member is not a candidate after a resignation or failure, and which readiness it
 * reports in the meantime.
 */
class CandidacyBackoffTest {
  private final CandidacyBackoff holdBack = new CandidacyBackoff();

  @Test
  void whoResignsIsShownAsCatchingUpForASecond() {
    holdBack.resigned(0);

    assertThat(shownAt(0)).isEqualTo(Readiness.SYNCING);
    assertThat(shownAt(1)).isEqualTo(Readiness.READY);
  }

  @Test
  void aResignationDoesNotHideAFailureWhoseDelayRuns() {
    holdBack.failed(0, 0);
    holdBack.resigned(NanoTimes.SECOND / 2);

    assertThat(shownAt(1)).isEqualTo(Readiness.UNHEALTHY);
    assertThat(shownAt(2)).isEqualTo(Readiness.READY);
  }

  private Readiness shownAt(long seconds) {
    return holdBack.apply(Readiness.READY, seconds * NanoTimes.SECOND);
  }
}
