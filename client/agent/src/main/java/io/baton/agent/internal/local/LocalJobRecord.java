package io.baton.agent.internal.local;

import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.job.JobStatus.Expected;
import io.baton.agent.internal.protocol.job.JobStatus.LastRun;

/**
 * The run record of one job in local mode and in the test kit's fake. It grants claims by the rules
 * of a cluster, but has no history to report to, and no other clock to check due times against.
 */
public final class LocalJobRecord {
  private LastRun lastRun = LastRun.NONE;
  private Expected expected = Expected.NONE;
  private long missedDueMillis;
  private long fixedDelayMillis;

  /** Applies a request, and returns whether it is a claim that was granted. */
  public boolean apply(JobRequest request, boolean lockIsFree, long nowMillis) {
    long due = request.dueMillis();
    switch (request.action()) {
      case READ -> {}
      case REGISTER -> register(request, nowMillis);
      case SKIP -> {
        if (due > lastRun.dueMillis()) {
          missedDueMillis = Math.max(missedDueMillis, due);
          register(request, nowMillis);
        }
      }
      case CLAIM -> {
        if (lockIsFree && canClaim(request)) {
          int attempts = due == lastRun.dueMillis() ? lastRun.attempts() + 1 : 1;
          lastRun = new LastRun(due, JobOutcome.RUNNING, attempts, LocalCoordinator.ADDRESS, 0);
          register(request, nowMillis);
          return true;
        }
      }
    }
    return false;
  }

  private boolean canClaim(JobRequest request) {
    return request.dueMillis() == lastRun.dueMillis()
        ? lastRun.allowsRetry(request.maxAttempts())
        : request.dueMillis() > lastRun.dueMillis() && lastRun.outcome() != JobOutcome.RUNNING;
  }

  private void register(JobRequest request, long nowMillis) {
    if (expected.dueMillis() <= request.dueMillis()) {
      expect(0);
    }
    JobRequest.Registration registration = request.registration();
    if (registration == null) {
      return;
    }
    if (!registration.description().equals(expected.schedule())) {
      expected = new Expected(registration.description(), nowMillis, 0);
    }
    fixedDelayMillis = registration.fixedDelayMillis();
    long next = fixedDelayMillis == 0 ? registration.nextDueMillis() : dueAfterDelay(nowMillis);
    if (fixedDelayMillis > 0 && lastRun.outcome() == JobOutcome.RUNNING) {
      expect(0);
    } else if (next > status(nowMillis).handledMillis()
        && (expected.dueMillis() == 0 || next < expected.dueMillis())) {
      expect(next);
    }
  }

  /** Records the result of the running attempt. */
  public void finish(JobResult result, long nowMillis) {
    lastRun = lastRun.ended(result, nowMillis);
    if (fixedDelayMillis > 0) {
      expect(dueAfterDelay(nowMillis));
    }
  }

  private long dueAfterDelay(long nowMillis) {
    long due =
        lastRun.outcome() == JobOutcome.NEVER_RUN
            ? nowMillis
            : lastRun.endedMillis() + fixedDelayMillis;
    return Math.max(due, status(nowMillis).handledMillis() + 1);
  }

  private void expect(long dueMillis) {
    expected = new Expected(expected.schedule(), expected.scheduledMillis(), dueMillis);
  }

  public JobStatus status(long nowMillis) {
    return new JobStatus(lastRun, expected, missedDueMillis, JobStatus.Orders.NONE, nowMillis);
  }
}
