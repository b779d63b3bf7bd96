package io.baton.jepsen.trials;

import java.util.List;

/**
 * What one trial found.
 *
 * @param millis the time that was measured
 * @param note whatever else is worth a word
 * @param broken promises that did not hold, in words
 */
public record TrialResult(double millis, String note, List<String> broken) {
  public TrialResult {
    broken = List.copyOf(broken);
  }

  public static TrialResult of(long nanos, String note, List<String> broken) {
    return new TrialResult(nanos / 1e6, note, broken);
  }
}
