package io.baton.jepsen.trials;

import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Prints the progress of a trial, and records guarantee violations. Thread-safe. */
public final class TrialLog {
  private static final int PRINTED = 20;

  private final PrintStream out;
  private final List<String> violations = new ArrayList<>();

  public TrialLog(PrintStream out) {
    this.out = out;
  }

  /** Prints a formatted line immediately. */
  @FormatMethod
  public synchronized void say(String line, Object... values) {
    out.println(line.formatted(values));
    out.flush();
  }

  /** Records a violation, and prints it unless too many have been printed already. */
  @FormatMethod
  public synchronized void broken(String promise, Object... values) {
    String violation = promise.formatted(values);
    violations.add(violation);
    if (violations.size() <= PRINTED) {
      say("VIOLATION: %s", violation);
    }
  }

  /** Records several violations. */
  public void broken(Collection<String> promises) {
    promises.forEach(promise -> broken("%s", promise));
  }

  /** Returns the number of violations so far. */
  public synchronized int count() {
    return violations.size();
  }

  /**
   * Prints the summary line, and returns the exit status. {@code scripts/mutants} parses the line
   * that reports violations.
   */
  public synchronized int conclude(String trial) {
    say(
        "%s: %s",
        trial, violations.isEmpty() ? "all guarantees held" : violations.size() + " were broken");
    return violations.isEmpty() ? Experiment.KEPT : Experiment.BROKEN;
  }
}
