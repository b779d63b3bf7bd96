package io.baton.coordinator.raft;

import io.baton.coordinator.service.port.LogStatus.RaftRole;

/**
 * Decides how much longer an election may take because votes wait for slow disks. Heartbeats do not
 * wait for a disk, so a lost leader is detected as quickly as ever. Thread-safe.
 *
 * <p>Each coordinator measures how long it takes to store the current term, which works even if the
 * disks became slow only after the last log write. A candidate cannot measure its voters' disks, so
 * it also waits longer after each failed election. That does not slow the recovery from a
 * partition, because a failed pre-vote begins no term, and a waiting candidate still votes for
 * others.
 */
final class DiskAllowance {
  /** A longer sync is a stall, which says nothing about the next one. */
  private static final int MAX_SYNC_MILLIS = 4_000;

  /** A voter syncs its vote and the directory, and may have to store the term before. */
  private static final int SYNCS_PER_VOTE = 3;

  /** A split vote is no sign of a slow disk. */
  private static final int TERMS_WITHOUT_BACKOFF = 2;

  private static final int BACKOFF_MILLIS = 1_000;

  private long term;
  private long termWriteMillis;
  private long leaderlessTerms;
  private volatile long logSyncMillis;

  /**
   * Records the state of the election. Called periodically.
   *
   * @param unstoredMillis the time for which the term has been waiting to be stored, or 0
   */
  synchronized void observe(long currentTerm, long unstoredMillis, boolean leaderKnown) {
    if (currentTerm != term) {
      term = currentTerm;
      termWriteMillis = 0;
      leaderlessTerms++;
    }
    termWriteMillis = Math.max(termWriteMillis, unstoredMillis);
    if (leaderKnown) {
      leaderlessTerms = 0;
    }
  }

  /** Returns the addition to the timeout of a coordinator that is taking part in an election. */
  synchronized int electionMillis(RaftRole role) {
    long measured =
        role == RaftRole.LEADER || leaderlessTerms > 0 ? unlessStalled(termWriteMillis) : 0;
    long backoff =
        role == RaftRole.CANDIDATE ? (leaderlessTerms - TERMS_WITHOUT_BACKOFF) * BACKOFF_MILLIS : 0;
    return (int)
        Math.min(Math.max(SYNCS_PER_VOTE * measured, backoff), SYNCS_PER_VOTE * MAX_SYNC_MILLIS);
  }

  void recordLogSync(long millis) {
    logSyncMillis = unlessStalled(millis);
  }

  /** Returns how long a vote will take, judging by the latest sync of the log. */
  long expectedVoteMillis() {
    return SYNCS_PER_VOTE * logSyncMillis;
  }

  private static long unlessStalled(long millis) {
    return millis <= MAX_SYNC_MILLIS ? millis : 0;
  }
}
