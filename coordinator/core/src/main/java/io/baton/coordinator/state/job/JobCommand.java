package io.baton.coordinator.state.job;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.lock.LockCommand;
import org.jspecify.annotations.Nullable;

/** A command that reads or changes the run record of a job. */
public sealed interface JobCommand extends Command {
  /** What a member asks for. See {@code JobAction} in session.proto. */
  enum Action {
    READ,
    REGISTER,
    CLAIM,
    SKIP
  }

  /**
   * A member's request about a job.
   *
   * @param lock identifies the member and the job; it is executed only by an accepted claim
   * @param schedule the schedule to register, or null to keep the current one
   * @param requested whether a claim is for the run that an operator has requested
   * @param unfit whether the member expects the run to fail
   */
  record RequestJob(
      LockCommand.Acquire lock,
      Action action,
      long dueMillis,
      int maxAttempts,
      @Nullable JobTiming schedule,
      boolean requested,
      boolean unfit)
      implements JobCommand {
    @Override
    public int textLength() {
      return lock.group().length()
          + lock.name().length()
          + (schedule == null ? 0 : schedule.description().length());
    }
  }

  /** Releases a claim, and records the result if the claim is a run. */
  record FinishJob(LockCommand.Release lock, JobAttempt.Result result) implements JobCommand {
    @Override
    public int textLength() {
      return result.detail().length();
    }
  }

  /** Reports that the expected due time was not claimed in time. Proposed by the leader. */
  record MissJob(String group, String name, long dueMillis) implements JobCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }

  /** Deletes a run record at an operator's request. */
  record DeleteJob(String group, String name) implements JobCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }

  /** Requests a run outside the schedule for an operator. */
  record RunJob(String group, String name) implements JobCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }

  /** Suspends a job for an operator, or resumes it. */
  record SuspendJob(String group, String name, boolean suspended) implements JobCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }

  /** Applies the other deadlines of a record that have passed. Proposed by the leader. */
  record ReviewJob(String group, String name) implements JobCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }
}
