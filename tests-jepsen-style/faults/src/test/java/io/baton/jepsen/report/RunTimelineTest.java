package io.baton.jepsen.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RunTimelineTest {
  private static final CheckSummary PASSED =
      new CheckSummary("a", "", 1, CheckerVerdict.PASSED, "");
  private static final CheckSummary FAILED =
      new CheckSummary("b", "", 1, CheckerVerdict.FAILED, "");
  private static final CheckSummary SKIPPED =
      new CheckSummary("c", "", 0, CheckerVerdict.SKIPPED, "");

  private static CheckerVerdict verdict(List<CheckSummary> checks, List<ViolationMark> marks) {
    return new RunTimeline("t", 10, List.of(), checks, List.of(), List.of(), marks).verdict();
  }

  @Test
  void oneFailedCheckFailsTheRun() {
    assertThat(verdict(List.of(PASSED, FAILED, SKIPPED), List.of()))
        .isEqualTo(CheckerVerdict.FAILED);
  }

  @Test
  void aViolationMarkFailsTheRunEvenIfAllChecksPassed() {
    assertThat(verdict(List.of(PASSED), List.of(new ViolationMark("a", "", 1, 1))))
        .isEqualTo(CheckerVerdict.FAILED);
  }

  @Test
  void passesIfOneCheckPassedAndTheOthersWereSkipped() {
    assertThat(verdict(List.of(PASSED, SKIPPED), List.of())).isEqualTo(CheckerVerdict.PASSED);
  }

  @Test
  void aRunWithoutAnExecutedCheckIsSkipped() {
    assertThat(verdict(List.of(), List.of())).isEqualTo(CheckerVerdict.SKIPPED);
    assertThat(verdict(List.of(SKIPPED), List.of())).isEqualTo(CheckerVerdict.SKIPPED);
  }

  @Test
  void rejectsAnIntervalThatEndsBeforeItBegins() {
    assertThatThrownBy(() -> new Bar(2, 1, BarKind.DOWN, "", ""))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new FaultBand("f", "", 2, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new ViolationMark("c", "", 2, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(new Bar(2, 2, BarKind.DOWN, "", "").untilNanos()).isEqualTo(2);
  }
}
