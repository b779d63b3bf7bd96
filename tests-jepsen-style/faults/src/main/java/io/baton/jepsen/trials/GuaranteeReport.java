package io.baton.jepsen.trials;

import java.io.PrintStream;
import java.util.Collection;

/** Prints one line per guarantee that shows whether the guarantee held. Not thread-safe. */
public final class GuaranteeReport {
  private static final int MAX_PRINTED = 20;

  private final PrintStream out;
  private int passedCount;
  private int failedCount;

  public GuaranteeReport(PrintStream out) {
    this.out = out;
  }

  /**
   * Prints and counts the result for one guarantee.
   *
   * @param violations descriptions of the observed violations; empty if the guarantee held
   */
  public void check(String guarantee, Collection<String> violations) {
    out.println((violations.isEmpty() ? "ok      " : "FAILED  ") + guarantee);
    violations.stream().limit(MAX_PRINTED).forEach(this::printDetail);
    if (violations.size() > MAX_PRINTED) {
      printDetail("and " + (violations.size() - MAX_PRINTED) + " more");
    }
    if (violations.isEmpty()) {
      passedCount++;
    } else {
      failedCount++;
    }
    out.flush();
  }

  /** Prints an indented detail line under the last guarantee. */
  public void printDetail(String line) {
    out.println("          " + line);
  }

  /** Returns the number of violated guarantees so far. */
  public int failedCount() {
    return failedCount;
  }

  /** Prints the summary line, and returns the exit status. */
  public int finish() {
    out.println(passedCount + " passed, " + failedCount + " failed");
    return failedCount > 0 ? Experiment.FAILED : Experiment.PASSED;
  }
}
