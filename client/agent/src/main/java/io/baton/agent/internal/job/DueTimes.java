package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.util.Optional;

/** A {@link Schedule} in the protocol's terms: Unix milliseconds, with 0 for no due time. */
record DueTimes(Schedule schedule) {
  static final long NONE = 0;

  /** The first time that is not a valid due time. */
  static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

  boolean isFixedDelay() {
    return !schedule.delay().isZero();
  }

  long first(long nowMillis) {
    return toMillis(schedule.first(Instant.ofEpochMilli(nowMillis)));
  }

  long after(long millis) {
    Instant time = Instant.ofEpochMilli(millis);
    long next = toMillis(schedule.next(time));
    if (next != NONE && next <= millis) {
      throw new IllegalStateException(
          "the schedule returned " + Instant.ofEpochMilli(next) + " as the due time after " + time);
    }
    return next;
  }

  /**
   * Returns the latest due time from {@code dueMillis} up to {@code nowMillis}. It uses a binary
   * search, because millions of due times may have passed.
   */
  long latest(long dueMillis, long nowMillis) {
    long latest = dueMillis;
    long upperBound = nowMillis;
    for (long probe = latest; latest < upperBound; probe = latest + (upperBound - latest) / 2) {
      long next = after(probe);
      if (next != NONE && next <= upperBound) {
        latest = next;
      } else {
        upperBound = probe;
      }
    }
    return latest;
  }

  /** Returns a request to claim or skip a due time, which also registers the following one. */
  JobRequest request(JobRequest.Action action, Job job, long dueMillis) {
    return new JobRequest(
        action, dueMillis, job.maxAttempts(), registration(job, after(dueMillis)));
  }

  JobRequest.Registration registration(Job job, long nextDueMillis) {
    return new JobRequest.Registration(
        schedule.description(),
        nextDueMillis,
        job.maxLateness().toMillis(),
        schedule.delay().toMillis());
  }

  private static long toMillis(Optional<Instant> time) {
    return time.filter(END::isAfter).map(Instant::toEpochMilli).orElse(NONE);
  }
}
