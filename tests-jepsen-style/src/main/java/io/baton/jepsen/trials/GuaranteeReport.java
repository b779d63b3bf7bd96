package io.baton.jepsen.trials;

import java.io.PrintStream;
import java.util.Collection;

/** Prints one line per guarantee that shows whether the guarantee held. Not thread-safe. */
public final class GuaranteeReport {
  private static final int PRINTED = 20;

  private final PrintStream out;
  private int kept;
  private int broken;

  public GuaranteeReport(PrintStream out) {
    this.out = out;
  }

  /**
   * Prints and counts the result for one guarantee.
   *
   * @param violations descriptions of the observed violations; empty if the guarantee held
   */
  public void judge(String promise, Collection<String> violations) {
    out.println((violations.isEmpty() ? "ok      " : "FAILED  ") + promise);
    violations.stream().limit(PRINTED).forEach(this::say);
    if (violations.size() > PRINTED) {
      say("and " + (violations.size() - PRINTED) + " more");
    }
    if (violations.isEmpty()) {
      kept++;
    } else {
      broken++;
    }
    out.flush();
  }

  /** Prints an indented detail line under the last guarantee. */
  public void say(String line) {
    out.println("          " + line);
  }

  /** Returns the number of violated guarantees so far. */
  public int broken() {
    return broken;
  }

  /** Prints the summary line, and returns the exit status. */
  public int conclude() {
    out.println(kept + " passed, " + broken + " failed");
    return broken > 0 ? Experiment.BROKEN : Experiment.KEPT;
  }
}
