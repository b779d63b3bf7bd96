package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import java.util.concurrent.TimeUnit;

/**
 * Detects a coordinator that hears the leader, but has not applied its entries: after a restart, or
 * with a stalled disk. Such a coordinator must not confirm a view as current. Nor must one whose
 * leader has committed nothing in its term, because only that commit reveals what the previous
 * leader committed last. Owned by the core thread.
 */
public final class LogFollowing {
  private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Thousands of watches ask, and the status is not free. */
  private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ReplicatedLog log;

  /** The end of the log at the first report of a leader. A truncation can lower it. */
  private long replayEndIndex = Long.MAX_VALUE;

  private boolean replayed;
  private long sampledAtNanos;

  /** An entry that was known to be committed at {@link #awaitedSinceNanos}. */
  private long awaitedIndex = -1;

  /** The term at that time. Each leader begins its term with an entry. */
  private long awaitedTerm;

  private long awaitedSinceNanos;

  /** Set once an entry is overdue, and cleared once another is applied in time. */
  private boolean behind;

  public LogFollowing(ReplicatedLog log) {
    this.log = log;
  }

  /**
   * Checks whether the replay after the start has ended. A follower knows its leader before it
   * learns how many entries it has missed, so this waits for the leader's commit index.
   */
  public void detectReplayEnd(long nowNanos) {
    if (!replayed && log.committedByLeader().isPresent()) {
      LogStatus status = log.status();
      replayEndIndex =
          Math.min(replayEndIndex, Math.max(status.committedIndex(), status.flushedIndex()));
      replayed = status.appliedIndex() >= replayEndIndex;
      sampledAtNanos = nowNanos;
    }
  }

  /** Returns whether the log has been replayed, and entries are applied within two seconds. */
  public boolean keepsUp(long nowNanos) {
    detectReplayEnd(nowNanos);
    if (replayed && nowNanos - sampledAtNanos >= SAMPLE_INTERVAL_NANOS) {
      sampledAtNanos = nowNanos;
      sample(log.status(), nowNanos);
    }
    return replayed && !behind;
  }

  private void sample(LogStatus status, long nowNanos) {
    boolean late = nowNanos - awaitedSinceNanos >= MAX_LAG_NANOS;
    if (!hasApplied(status, awaitedTerm, awaitedIndex)) {
      behind |= late;
    } else {
      behind &= late && !hasApplied(status, status.term(), status.committedIndex());
      awaitedTerm = status.term();
      awaitedIndex = status.committedIndex();
      awaitedSinceNanos = nowNanos;
    }
  }

  private static boolean hasApplied(LogStatus status, long term, long index) {
    return status.appliedTerm() >= term && status.appliedIndex() >= index;
  }
}
