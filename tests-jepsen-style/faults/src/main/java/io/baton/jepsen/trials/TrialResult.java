package io.baton.jepsen.trials;

import java.util.List;

/**
 * The result of one trial.
 *
 * @param millis the measured time
 * @param note additional information to print, or an empty string
 * @param violations descriptions of the guarantee violations
 */
public record TrialResult(double millis, String note, List<String> violations) {
  public TrialResult {
    violations = List.copyOf(violations);
  }

  public static TrialResult of(long nanos, String note, List<String> violations) {
    return new TrialResult(nanos / 1e6, note, violations);
  }
}
