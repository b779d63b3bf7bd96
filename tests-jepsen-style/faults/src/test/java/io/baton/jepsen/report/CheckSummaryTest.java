package io.baton.jepsen.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CheckSummaryTest {
  @Test
  void passesWithEnoughObservationsAndNoViolations() {
    assertThat(CheckSummary.of("watch", "events", 3, 3, 0).verdict())
        .isEqualTo(CheckerVerdict.PASSED);
  }

  @Test
  void failsWithAViolation() {
    assertThat(CheckSummary.of("watch", "events", 300, 3, 1).verdict())
        .isEqualTo(CheckerVerdict.FAILED);
  }

  @Test
  void failsWithTooFewObservations() {
    assertThat(CheckSummary.of("watch", "events", 2, 3, 0).verdict())
        .isEqualTo(CheckerVerdict.FAILED);
    assertThat(CheckSummary.of("watch", "events", 0, 0, 0).verdict())
        .isEqualTo(CheckerVerdict.FAILED);
  }
}
