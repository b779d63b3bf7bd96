package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.tls.TerminalText;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the log lines of one group's jobs. An outage or a wrong clock affects all of the jobs, so
 * those warnings are rate-limited. Thread-safe.
 */
public final class JobLog {
  private static final Logger LOG = LoggerFactory.getLogger("io.baton.agent.job");
  private static final long MAX_SKEW_MILLIS = 5_000;

  private final AtomicLong nextFailureWarningNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong nextFitnessWarningNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong nextClockWarningNanos = new AtomicLong(System.nanoTime());

  void requestFailed(Job job, String reason) {
    if (isDue(nextFailureWarningNanos, TimeUnit.MINUTES.toNanos(1))) {
      BackgroundLog.submit(() ->
          LOG.warn("cannot register or claim {}, retrying: {}", job, TerminalText.escape(reason)));
    }
  }

  void responded(Job job, JobRequest request, JobStatus status, long clockAheadMillis) {
    if (Math.abs(clockAheadMillis) > MAX_SKEW_MILLIS
        && isDue(nextClockWarningNanos, TimeUnit.HOURS.toNanos(1))) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "this machine's clock is {} s {} the coordinator leader's, so jobs may not start on time;"
                  + " check the time synchronization of both machines",
              Math.round(Math.abs(clockAheadMillis) / 1000.0),
              clockAheadMillis > 0 ? "ahead of" : "behind"));
    }
    if (request.action() == JobRequest.Action.SKIP
        && status.missedDueMillis() == request.dueMillis()
        && status.lastRun().dueMillis() < request.dueMillis()) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "{} missed its due time {}: it is too late to start it",
              job,
              Instant.ofEpochMilli(request.dueMillis())));
    }
  }

  void unfit(Job job, Exception reason) {
    if (isDue(nextFitnessWarningNanos, TimeUnit.MINUTES.toNanos(1))) {
      BackgroundLog.submit(() ->
          LOG.warn("leaving {} to other members: {}", job, TerminalText.escape(reason.toString())));
    }
  }

  void handedBack(JobRun run, Throwable reason) {
    BackgroundLog.submit(() ->
        LOG.warn(
            "cannot begin {}, leaving it to other members: {}",
            run,
            TerminalText.escape(reason.toString())));
  }

  void ended(JobRun run, boolean held) {
    if (!held) {
      BackgroundLog.submit(() ->
          LOG.warn("{} lost its lock before it ended, and may be recorded as interrupted", run));
    } else if (LOG.isDebugEnabled()) {
      BackgroundLog.submit(() -> LOG.debug("{} has ended", run));
    }
  }

  void failed(JobRun run, Throwable failure) {
    if (failure.getStackTrace().length == 0
        || failure instanceof InterruptedException
        || failure instanceof LockLostException) {
      BackgroundLog.submit(() ->
          LOG.error(
              "{} failed: {}",
              run,
              TerminalText.escape(
                  Objects.requireNonNullElse(failure.getMessage(), failure.toString()))));
    } else {
      BackgroundLog.submit(() -> LOG.error("{} failed", run, failure));
    }
  }

  void schedulingFailed(Job job, Throwable failure) {
    if (isDue(nextFailureWarningNanos, TimeUnit.MINUTES.toNanos(1))) {
      BackgroundLog.submit(() -> LOG.error("cannot schedule {}, retrying", job, failure));
    }
  }

  private static boolean isDue(AtomicLong nextNanos, long intervalNanos) {
    long now = System.nanoTime();
    long next = nextNanos.get();
    return now - next >= 0 && nextNanos.compareAndSet(next, now + intervalNanos);
  }
}
