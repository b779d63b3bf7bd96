package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.port.LogStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Detects a coordinator that hears the leader but does not apply its entries, as with a stalled
 * disk. Such a coordinator must not confirm a view as current. Owned by the core thread.
 */
public final class LogFollowing {
  private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Thousands of watches ask, and the status is not free. */
  private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Supplier<LogStatus> log;
  private boolean sampled;
  private long sampledAtNanos;

  /** An entry that was known to be committed at {@link #awaitedSinceNanos}. */
  private long awaitedIndex = -1;

  private long awaitedSinceNanos;

  /** Set once an entry is overdue, and cleared once another is applied in time. */
  private boolean behind;

  public LogFollowing(Supplier<LogStatus> log) {
    this.log = log;
  }

  /** Returns whether every entry that was committed two seconds ago has been applied. */
  public boolean keepsUp(long nowNanos) {
    if (!sampled || nowNanos - sampledAtNanos >= SAMPLE_INTERVAL_NANOS) {
      sampled = true;
      sampledAtNanos = nowNanos;
      LogStatus status = log.get();
      behind |=
          awaitedIndex > status.appliedIndex() && nowNanos - awaitedSinceNanos >= MAX_LAG_NANOS;
      if (status.appliedIndex() >= awaitedIndex) {
        behind &=
            nowNanos - awaitedSinceNanos >= MAX_LAG_NANOS
                && status.appliedIndex() < status.committedIndex();
        awaitedIndex = status.committedIndex();
        awaitedSinceNanos = nowNanos;
      }
    }
    return !behind;
  }
}
