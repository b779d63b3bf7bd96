package io.baton.jepsen.spring;

import java.util.List;

/**
 * The result of one run.
 *
 * @param lost how many of the sent payments are not in the database
 * @param wrongBalances how many accounts were not charged or credited exactly once per item
 */
record SpringTrialResult(List<FailoverWrites> failovers, long sent, long lost, long wrongBalances) {
  SpringTrialResult {
    failovers = List.copyOf(failovers);
  }

  /** Returns whether no detector found anything. */
  boolean isClean() {
    return lost == 0 && wrongBalances == 0 && supersededWrites() == 0 && plannedOverlaps() == 0;
  }

  /** Returns whether each detector found what the guard that it tests would have prevented. */
  boolean showsAllDamage() {
    return lost > 0
        && failovers.stream().anyMatch(f -> f.step().isPlanned() && !f.overlap().isZero())
        && failovers.stream().anyMatch(f -> !f.step().isPlanned() && f.supersededWrites() > 0);
  }

  String summary() {
    return "%d of %d messages lost, %d wrong balances, %d superseded writes, %d planned overlaps"
        .formatted(lost, sent, wrongBalances, supersededWrites(), plannedOverlaps());
  }

  private long supersededWrites() {
    return failovers.stream().mapToLong(FailoverWrites::supersededWrites).sum();
  }

  private long plannedOverlaps() {
    return failovers.stream().filter(FailoverWrites::overlapsAlthoughPlanned).count();
  }
}
