package io.baton.coordinator.raft;

import io.baton.coordinator.raft.RaftConfig.Elections;
import io.baton.coordinator.service.port.LogStatus.RaftRole;
import java.util.Arrays;

/**
 * Decides when the configured election timeout is extended, so that a slow leader is not replaced
 * by one that is just as slow. Neither Raft's safety nor that of any lease depends on this timeout.
 *
 * <ul>
 *   <li>A coordinator that is short of CPU time cannot distinguish its own delays from its peers'.
 *       Its timeout grows with its scheduling delay.
 *   <li>A new leader runs its code for the first time, while all agents connect to it. It gets more
 *       time at the start of its term.
 *   <li>A leader with the serial collector pauses for a time that grows with the state. Every
 *       coordinator has that state, so the timeout grows with it before the first such pause.
 * </ul>
 *
 * <p>{@link DiskAllowance} adds the time that votes wait for slow disks.
 *
 * <p>Not thread-safe.
 */
final class ElectionTimeoutPolicy {
  /** The number of scheduling delays that are remembered. */
  static final int SAMPLES = 100;

  /** The longest delays are ignored, because an occasional pause is no shortage of CPU time. */
  private static final int IGNORED_SAMPLES = 3;

  /** A request and its response wait for about this many threads to be scheduled. */
  private static final int DELAYS_PER_ROUND_TRIP = 10;

  /** A thread that has a core to itself wakes up sooner than this. */
  private static final int CONTENDED_DELAY_MILLIS = 5;

  private static final int MAX_EXTENDED_MIN_MILLIS = 3_000;

  /** The length of the start of a term, in maximum election timeouts. */
  private static final int NEW_TERM_TIMEOUTS = 4;

  private final Elections configured;
  private final long[] delaysMillis = new long[SAMPLES];
  private int nextSample;
  private long delayMillis;
  private Elections forLoad;
  private long pauseMillis;
  private long term;
  private long termStartMillis;
  private boolean campaigned;

  ElectionTimeoutPolicy(Elections configured) {
    this.configured = configured;
    this.forLoad = configured;
  }

  /** Records how late a sleeping thread of this process has woken up. */
  void recordSchedulingDelay(long millis) {
    delaysMillis[nextSample] = millis;
    nextSample = (nextSample + 1) % SAMPLES;
    long[] sorted = delaysMillis.clone();
    Arrays.sort(sorted);
    delayMillis = sorted[SAMPLES - 1 - IGNORED_SAMPLES];
    forLoad = allowingFor(DELAYS_PER_ROUND_TRIP * delayMillis);
  }

  /** Sets the garbage collection pause of the leader that must not cause an election. */
  void allowForGcPause(long millis) {
    pauseMillis = millis;
  }

  private Elections allowingFor(long silenceMillis) {
    int min = (int) Math.min(silenceMillis, MAX_EXTENDED_MIN_MILLIS);
    return min <= configured.minMillis()
        ? configured
        : new Elections(min, Math.max(2 * min, configured.maxMillis()));
  }

  /**
   * Returns the timeout that the scheduling delays require, regardless of the role and the term.
   */
  Elections forLoad() {
    return forLoad;
  }

  /** Returns the timeout that applies now. A term starts when it is first passed to this method. */
  Elections current(RaftRole role, long currentTerm, long nowMillis) {
    if (currentTerm > term) {
      term = currentTerm;
      termStartMillis = nowMillis;
      campaigned = false;
    }
    Elections usual = allowingFor(Math.max(forLoad.minMillis(), pauseMillis));
    campaigned |= role == RaftRole.CANDIDATE;
    int startMillis = NEW_TERM_TIMEOUTS * configured.maxMillis();
    boolean newTerm = term > 0 && nowMillis - termStartMillis < startMillis;
    if (role == RaftRole.LEADER) {
      // A leader's minimum determines its heartbeat interval, on which the followers rely.
      return new Elections(
          configured.minMillis(), Math.max(usual.maxMillis(), newTerm ? startMillis : 0));
    }
    // Only the voters wait longer. After a split vote, the candidates must retry without delay.
    return newTerm && !campaigned
        ? new Elections(
            Math.max(usual.minMillis(), 2 * configured.minMillis()),
            Math.max(usual.maxMillis(), 2 * configured.maxMillis()))
        : usual;
  }

  /** Returns whether threads have to wait for a CPU, even if too briefly to extend the timeout. */
  boolean isCpuContended() {
    return delayMillis >= CONTENDED_DELAY_MILLIS;
  }
}
