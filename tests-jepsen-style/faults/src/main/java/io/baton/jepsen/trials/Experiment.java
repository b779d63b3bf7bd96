package io.baton.jepsen.trials;

import java.io.PrintStream;

/** An experiment that {@code scripts/trials} can run. */
public interface Experiment {
  /** Exit status: no guarantee was violated, and no time bound was exceeded. */
  int PASSED = 0;

  /** Exit status: a guarantee was violated, or a time bound was exceeded. */
  int FAILED = 1;

  /**
   * Exit status EX_TEMPFAIL: no guarantee was violated, but the machine was too busy to check the
   * time bounds.
   */
  int TOO_BUSY = 75;

  /** Combines the exit statuses of two experiments into the worse one. */
  static int worse(int first, int second) {
    return first == FAILED || second == FAILED ? FAILED : Math.max(first, second);
  }

  /** Runs the experiment, prints the results, and returns the exit status. Blocks for minutes. */
  int run(TrialOptions options, PrintStream out) throws InterruptedException;
}
