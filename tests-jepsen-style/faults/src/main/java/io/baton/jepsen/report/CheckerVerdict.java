package io.baton.jepsen.report;

/** The outcome of a check. */
public enum CheckerVerdict {
  /** The check ran and found no violation. */
  PASSED,
  /** The check found a violation, or covered too few items. */
  FAILED,
  /** The check did not run, or was inconclusive. */
  SKIPPED
}
