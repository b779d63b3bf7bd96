package io.baton.jepsen.recorded;

import java.util.HashMap;
import java.util.Map;

/**
 * Maps the numbers in a recording to those of the current run. Session IDs, memberships and epochs
 * are revisions, which differ from run to run.
 */
final class Renumbering {
  private final Map<Long, Long> now = new HashMap<>();

  /**
   * Returns whether a current number corresponds to a recorded one. The first call for a recorded
   * number defines its mapping. Zero corresponds only to zero.
   */
  boolean fits(long then, long present) {
    if (then == 0 || present == 0) {
      return then == present;
    }
    return now.computeIfAbsent(then, t -> present) == present;
  }

  /** Returns the current number that corresponds to a recorded one. */
  long of(long then) {
    Long present = then == 0 ? Long.valueOf(0) : now.get(then);
    if (present == null) {
      throw new IllegalStateException(
          "no current number corresponds to the recorded number " + then);
    }
    return present;
  }
}
