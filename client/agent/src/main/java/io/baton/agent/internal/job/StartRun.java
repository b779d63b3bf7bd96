package io.baton.agent.internal.job;

import static io.baton.agent.internal.job.DueTimes.NONE;

import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Schedule;
import org.jspecify.annotations.Nullable;

/**
 * The due time that a member's start adds to an {@linkplain Schedule#afterStart after-start}
 * schedule. Members agree on one of theirs through the record, whose expected due time only moves
 * earlier. Any run that is claimed after the start takes its place. Not thread-safe.
 */
final class StartRun {
  private static final long UNKNOWN = -1;

  private final long delayMillis;
  private long dueMillis;
  private long claimedAtStartMillis = UNKNOWN;

  StartRun(Schedule schedule) {
    delayMillis = schedule.startDelay().map(delay -> delay.toMillis()).orElse(0L);
    dueMillis = schedule.startDelay().isPresent() ? UNKNOWN : NONE;
  }

  /** Takes the first call for the start, and notices when the run is no longer needed. */
  void update(@Nullable JobStatus status, long nowMillis) {
    if (dueMillis == UNKNOWN) {
      dueMillis = nowMillis + delayMillis;
    }
    if (status == null) {
      return;
    }
    if (claimedAtStartMillis == UNKNOWN) {
      claimedAtStartMillis = status.lastRun().dueMillis();
    }
    if (status.lastRun().dueMillis() > claimedAtStartMillis
        || status.handledMillis() >= dueMillis
        || status.orders().suspended()) {
      dueMillis = NONE;
    }
  }

  /** Returns this due time if it is needed before the other one, and otherwise the other one. */
  long earlierOf(long otherMillis, long handledMillis) {
    return dueMillis > handledMillis && (otherMillis == NONE || dueMillis < otherMillis)
        ? dueMillis
        : otherMillis;
  }
}
