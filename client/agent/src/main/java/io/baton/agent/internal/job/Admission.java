package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;

/**
 * Tracks whether this member can do a job's work. The coordinators let an unfit member claim a run
 * only if no fit one does. Not thread-safe.
 */
final class Admission {
  /** How long a failed preparation counts, if the member gets no run with which to disprove it. */
  private static final long UNFIT_MILLIS = 60_000;

  private final Job job;
  private final JobTask task;
  private final JobLog log;

  /** The due time of the last run that this member could not prepare, until it prepares one. */
  private long unpreparedMillis = DueTimes.NONE;

  private long failedAtMillis;

  Admission(Job job, JobTask task, JobLog log) {
    this.job = job;
    this.task = task;
    this.log = log;
  }

  /** Returns the request to send, which is marked if it is a claim of an unfit member. */
  JobRequest assess(JobRequest request) throws InterruptedException {
    if (request.action() != JobRequest.Action.CLAIM) {
      return request;
    }
    try {
      task.checkFitness();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      log.unfit(job, e);
      return request.asUnfit();
    }
    boolean failedRecently =
        unpreparedMillis != DueTimes.NONE
            && Math.abs(job.clock().millis() - failedAtMillis) < UNFIT_MILLIS;
    return failedRecently ? request.asUnfit() : request;
  }

  void onPrepared() {
    unpreparedMillis = DueTimes.NONE;
  }

  /**
   * Records a failure before the work began, and returns whether it is free. A second one for the
   * same due time uses an attempt, because no other member has taken the run.
   */
  boolean onPreparationFailed(long dueMillis) {
    boolean first = unpreparedMillis != dueMillis;
    unpreparedMillis = dueMillis;
    failedAtMillis = job.clock().millis();
    return first;
  }
}
