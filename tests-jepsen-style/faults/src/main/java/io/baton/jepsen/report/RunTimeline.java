package io.baton.jepsen.report;

import java.util.List;

/**
 * The data of a fault injection run that the report displays. Immutable.
 *
 * @param summary the summary lines, in display order
 * @param lanes the lanes from top to bottom; lanes of one group must be adjacent
 */
public record RunTimeline(
    String title,
    long durationNanos,
    List<SummaryLine> summary,
    List<CheckSummary> checks,
    List<Lane> lanes,
    List<FaultBand> bands,
    List<ViolationMark> marks) {
  public RunTimeline {
    requireOrder(0, durationNanos);
    summary = List.copyOf(summary);
    checks = List.copyOf(checks);
    lanes = List.copyOf(lanes);
    bands = List.copyOf(bands);
    marks = List.copyOf(marks);
  }

  /**
   * Returns the overall verdict. It is FAILED if a check failed or there is a violation mark. It is
   * SKIPPED if no check passed or failed, so that a run that checked nothing does not appear
   * successful.
   */
  public CheckerVerdict verdict() {
    if (!marks.isEmpty() || anyCheckHas(CheckerVerdict.FAILED)) {
      return CheckerVerdict.FAILED;
    }
    return anyCheckHas(CheckerVerdict.PASSED) ? CheckerVerdict.PASSED : CheckerVerdict.SKIPPED;
  }

  private boolean anyCheckHas(CheckerVerdict verdict) {
    return checks.stream().anyMatch(check -> check.verdict() == verdict);
  }

  static void requireOrder(long fromNanos, long untilNanos) {
    if (untilNanos < fromNanos) {
      throw new IllegalArgumentException(
          "interval ends before it starts: from " + fromNanos + " ns until " + untilNanos + " ns");
    }
  }
}
