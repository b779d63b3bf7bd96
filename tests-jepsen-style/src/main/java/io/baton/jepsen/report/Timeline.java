package io.baton.jepsen.report;

import java.util.List;

/**
 * The data of a fault injection run that the report displays. Immutable.
 *
 * @param summary the summary lines, in display order
 * @param lanes the lanes from top to bottom; lanes of one group must be adjacent
 */
public record Timeline(
    String title,
    long durationNanos,
    List<SummaryLine> summary,
    List<CheckSummary> checks,
    List<Lane> lanes,
    List<FaultBand> bands,
    List<ViolationMark> marks) {
  public Timeline {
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
  public Verdict verdict() {
    if (!marks.isEmpty() || anyCheckHas(Verdict.FAILED)) {
      return Verdict.FAILED;
    }
    return anyCheckHas(Verdict.PASSED) ? Verdict.PASSED : Verdict.SKIPPED;
  }

  private boolean anyCheckHas(Verdict verdict) {
    return checks.stream().anyMatch(check -> check.verdict() == verdict);
  }

  static void requireOrder(long fromNanos, long untilNanos) {
    if (untilNanos < fromNanos) {
      throw new IllegalArgumentException(
          "interval ends before it starts: from " + fromNanos + " ns until " + untilNanos + " ns");
    }
  }
}
