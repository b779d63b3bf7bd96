package io.baton.coordinator.raft;

import java.util.Collection;
import java.util.Comparator;

/**
 * The term and index of the last entry in a coordinator's log. The coordinator with the most
 * up-to-date log can get the vote of every other.
 */
record LogEnd(String coordinator, long term, long index, boolean avoidsLeadership) {
  private static final Comparator<LogEnd> BEST_FIRST =
      Comparator.comparingLong(LogEnd::term)
          .thenComparingLong(LogEnd::index)
          .reversed()
          .thenComparing(LogEnd::avoidsLeadership)
          .thenComparing(LogEnd::coordinator);

  /** Returns whether this coordinator and the given others form a majority of the voters. */
  boolean isMajorityWith(Collection<LogEnd> others, int voters) {
    return 2 * (others.size() + 1) > voters;
  }

  /** Returns whether this coordinator should stand. Every coordinator computes the same order. */
  boolean isBestAmong(Collection<LogEnd> others) {
    return others.stream().allMatch(other -> BEST_FIRST.compare(this, other) < 0);
  }
}
