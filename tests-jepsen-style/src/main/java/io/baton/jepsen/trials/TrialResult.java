package io.baton.jepsen.trials;

import java.util.List;

/**
 * The result of one trial.
 *
 * @param millis the measured time
 * @param note additional information to print, or an empty string
 * @param broken descriptions of the guarantee violations
 */
public record TrialResult(double millis, String note, List<String> broken) {
  public TrialResult {
    broken = List.copyOf(broken);
  }

  public static TrialResult of(long nanos, String note, List<String> broken) {
    return new TrialResult(nanos / 1e6, note, broken);
  }
}
