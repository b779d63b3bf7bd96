package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.port.LogStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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

  private final Supplier<LogStatus> log;

  /** The end of the log when the first leader was known. A truncation can lower it. */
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

  public LogFollowing(Supplier<LogStatus> log) {
    this.log = log;
  }

  /** Checks whether the replay after the start has ended. Does nothing once it has. */
  public void detectReplayEnd(long nowNanos) {
    if (replayed) {
      return;
    }
    LogStatus status = log.get();
    if (!status.leaderId().isEmpty()) {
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
      sample(log.get(), nowNanos);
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
