package io.baton.agent.internal.job;

import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.job.RunResult;

/** What a planner has decided to do next. */
public sealed interface JobStep {
  /** Send the request, and run the task if it is granted. */
  record Send(JobRequest request) implements JobStep {}

  /** Ask the planner again after at most this long. */
  record Wait(long millis) implements JobStep {}

  /** A single run has nothing left to do. */
  record Done(RunResult.Status status) implements JobStep {}

  /** A single run could be neither claimed nor reported in time. */
  record GiveUp() implements JobStep {}
}
