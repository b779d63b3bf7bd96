package io.baton.agent.internal.protocol.job;

/** The outcome of the latest attempt to run a job. */
public enum JobOutcome {
  NEVER_RUN,
  RUNNING,
  SUCCEEDED,
  FAILED,
  INTERRUPTED
}
