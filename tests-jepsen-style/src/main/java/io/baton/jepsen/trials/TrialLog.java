package io.baton.jepsen.trials;

import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What a trial says as it goes, and the promises it saw broken. Thread-safe. */
public final class TrialLog {
  private static final int PRINTED = 20;

  private final PrintStream out;
  private final List<String> violations = new ArrayList<>();

  public TrialLog(PrintStream out) {
    this.out = out;
  }

  /** A line for people, at once. */
  @FormatMethod
  public synchronized void say(String line, Object... values) {
    out.println(line.formatted(values));
    out.flush();
  }

  /** A promise was broken. */
  @FormatMethod
  public synchronized void broken(String promise, Object... values) {
    String violation = promise.formatted(values);
    violations.add(violation);
    if (violations.size() <= PRINTED) {
      say("BROKEN: %s", violation);
    }
  }

  /** Several were. */
  public void broken(Collection<String> promises) {
    promises.forEach(promise -> broken("%s", promise));
  }

  /** How many so far. */
  public synchronized int count() {
    return violations.size();
  }

  /** The last line; returns the exit status. */
  public synchronized int conclude(String trial) {
    say(
        "%s: %s",
        trial,
        violations.isEmpty() ? "every promise was kept" : violations.size() + " were broken");
    return violations.isEmpty() ? Experiment.KEPT : Experiment.BROKEN;
  }
}
