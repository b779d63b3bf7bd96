package io.baton.jepsen.trials;

import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Prints the progress of a trial, and records guarantee violations. Thread-safe. */
public final class TrialLog {
  private static final int MAX_PRINTED = 20;

  private final PrintStream out;
  private final List<String> violations = new ArrayList<>();

  public TrialLog(PrintStream out) {
    this.out = out;
  }

  /** Prints a formatted line immediately. */
  @FormatMethod
  public synchronized void print(String line, Object... values) {
    out.println(line.formatted(values));
    out.flush();
  }

  /** Records a violation, and prints it unless too many have been printed already. */
  @FormatMethod
  public synchronized void recordViolation(String message, Object... values) {
    String violation = message.formatted(values);
    violations.add(violation);
    if (violations.size() <= MAX_PRINTED) {
      print("VIOLATION: %s", violation);
    }
  }

  /** Records several violations. */
  public void recordViolation(Collection<String> messages) {
    messages.forEach(message -> recordViolation("%s", message));
  }

  /** Returns the number of violations so far. */
  public synchronized int violationCount() {
    return violations.size();
  }

  /**
   * Prints the summary line, and returns the exit status. {@code scripts/mutants} parses the line
   * that reports violations.
   */
  public synchronized int finish(String trial) {
    print(
        "%s: %s",
        trial, violations.isEmpty() ? "all guarantees held" : violations.size() + " were broken");
    return violations.isEmpty() ? Experiment.PASSED : Experiment.FAILED;
  }
}
