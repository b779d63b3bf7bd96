package io.baton.jepsen.trials;

import java.io.PrintStream;
import java.util.Collection;

/** Says of each promise whether it was kept, a line each. One thread. */
public final class GuaranteeReport {
  private static final int PRINTED = 20;

  private final PrintStream out;
  private int kept;
  private int broken;

  public GuaranteeReport(PrintStream out) {
    this.out = out;
  }

  /**
   * Says how a promise fared.
   *
   * @param violations what was seen against it, in words; empty: it was kept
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

  /** A line for people, under the last promise. */
  public void say(String line) {
    out.println("          " + line);
  }

  /** How many were broken so far. */
  public int broken() {
    return broken;
  }

  /** The last line; returns the exit status. */
  public int conclude() {
    out.println(kept + " kept, " + broken + " broken");
    return broken > 0 ? Experiment.BROKEN : Experiment.KEPT;
  }
}
