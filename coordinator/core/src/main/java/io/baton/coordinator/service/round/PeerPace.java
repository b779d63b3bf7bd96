package io.baton.coordinator.service.round;

import io.baton.coordinator.service.port.LogStatus;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;

/**
 * Remembers that a leader's peers were slow to store a round. Equally slow disks take turns at
 * being ahead, so the leader then gets twice their time before its own disk counts as stalled. The
 * commit time would not do, because it grows just as much if only the leader's disk is slow.
 */
public final class PeerPace {
  /** Limits the leader's extra time after a single long stall of all disks. */
  private static final long AFTER_STALL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private long slowUntilNanos = Long.MIN_VALUE;

  /** Returns whether the peers were slow recently. Called at every tick while a round is late. */
  public boolean observe(LogStatus log, RoundBatcher rounds, StepDownPolicy policy, long nowNanos) {
    long storedRounds = Math.max(0, storedByMajority(log) - log.appliedIndex());
    long waitNanos = rounds.ageInFlightNanos(storedRounds, nowNanos);
    if (policy.isStalled(waitNanos)) {
      long limitNanos = Math.max(AFTER_STALL_NANOS, rounds.commitBoundNanos());
      slowUntilNanos = Math.max(slowUntilNanos, nowNanos + Math.min(2 * waitNanos, limitNanos));
    }
    return nowNanos < slowUntilNanos;
  }

  /** Returns the last index that a majority has stored without the leader, or -1. */
  private static long storedByMajority(LogStatus log) {
    return log.peers().stream()
        .filter(LogStatus.PeerStatus::voter)
        .map(LogStatus.PeerStatus::matchIndex)
        .sorted(Comparator.reverseOrder())
        .skip(StepDownPolicy.voters(log) / 2)
        .findFirst()
        .orElse(-1L);
  }
}
