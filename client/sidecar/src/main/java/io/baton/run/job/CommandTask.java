package io.baton.run.job;

import io.baton.agent.ReportableException;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.lock.LockLostException;
import io.baton.files.Quantities;
import io.baton.run.guard.ProgramExit;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Runs a command as the task of a job, and turns the command's exit into the run's outcome. */
public final class CommandTask implements JobTask {
  private final LockedCommand command;
  private final Optional<Duration> maxRunTime;
  private volatile Optional<ProgramExit> lastExit = Optional.empty();

  /** Creates a task whose command fails if it takes longer than {@code maxRunTime}. */
  public CommandTask(LockedCommand command, Optional<Duration> maxRunTime) {
    this.command = command;
    this.maxRunTime = maxRunTime;
  }

  @Override
  public void run(JobRun run) throws IOException, InterruptedException {
    try {
      lastExit = command.run(variables(run), run, maxRunTime);
    } catch (IOException cannotStart) {
      throw new ReportableException(String.valueOf(cannotStart.getMessage()));
    }
    if (command.hasTimedOut()) {
      throw new RunFailedException(
          "the command was stopped after its --max-run-time of "
              + Quantities.text(maxRunTime.orElseThrow()));
    }
    ProgramExit exit = lastExit.orElseThrow(() -> new LockLostException(run.name(), run.epoch()));
    if (exit.isSuccess()) {
      return;
    }
    if (command.isStopped()) {
      throw new RunInterruptedException(exit.describe("baton was stopped, and the command"));
    }
    throw new RunFailedException(exit.describe("the command"));
  }

  /** Returns the exit of the latest command, or empty if there was none or it lost its lock. */
  public Optional<ProgramExit> lastExit() {
    return lastExit;
  }

  private static Map<String, String> variables(JobRun run) {
    return Map.of(
        "BATON_JOB", run.name(),
        "BATON_DUE_TIME", run.dueTime().toString(),
        "BATON_DUE_MILLIS", Long.toString(run.dueTime().toEpochMilli()),
        "BATON_ATTEMPT", Integer.toString(run.attempt()),
        "BATON_RESOURCE", run.resource(),
        "BATON_EPOCH", Long.toString(run.epoch()));
  }
}
