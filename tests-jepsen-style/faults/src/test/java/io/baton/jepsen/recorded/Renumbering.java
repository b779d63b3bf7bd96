package io.baton.jepsen.recorded;

import java.util.HashMap;
import java.util.Map;

/**
 * Maps the numbers in a recording to those of the current run. Session IDs, memberships and epochs
 * are revisions, which differ from run to run.
 */
final class Renumbering {
  private final Map<Long, Long> currentByRecorded = new HashMap<>();

  /**
   * Returns whether a current number corresponds to a recorded one. The first call for a recorded
   * number defines its mapping. Zero corresponds only to zero.
   */
  boolean matches(long recorded, long current) {
    if (recorded == 0 || current == 0) {
      return recorded == current;
    }
    return currentByRecorded.computeIfAbsent(recorded, t -> current) == current;
  }

  /** Returns the current number that corresponds to a recorded one. */
  long toCurrent(long recorded) {
    Long current = recorded == 0 ? Long.valueOf(0) : currentByRecorded.get(recorded);
    if (current == null) {
      throw new IllegalStateException(
          "no current number corresponds to the recorded number " + recorded);
    }
    return current;
  }
}
