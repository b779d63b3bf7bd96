package io.baton.cli.command.sidecar;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import io.baton.cli.command.CliContext;
import io.baton.files.Quantities;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.job.CommandTask;
import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs a command as a job, for the current period or for every due time of a cron expression. */
@Command(
    name = "once",
    description = {
      "Run a scheduled command on one machine per due time.",
      "baton once GROUP NAME --every 1h -- COMMAND...",
      "With --every, exits with the command's exit code, or silently with 0 if another machine has"
          + " claimed the period. Exits with 5 if it was too late to start, and with 7 if the job's"
          + " lock was lost while the command ran."
    })
public final class OnceCommand extends LockingSubcommand {
  @Mixin JobOptions options = new JobOptions();

  public OnceCommand(CliContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    Schedule schedule = options.schedule();
    Job job = options.job(name);
    if (options.cron != null) {
      return asMember(OnShutdown.AWAIT_COMMAND, member -> runSchedule(member, job, schedule));
    }
    Instant dueTime = schedule.first(Instant.now()).orElseThrow();
    return asMember(OnShutdown.STOP_COMMAND, member -> runPeriod(member, job, schedule, dueTime));
  }

  @Override
  void onJobWarning(String warning) {
    // With --every, the exit code reports the outcome, and cron would mail any output.
    if (options.cron != null) {
      context.notice(warning);
    }
  }

  private int runSchedule(CommandMember member, Job job, Schedule schedule) {
    ScheduledJob scheduled =
        member.agent().jobs().schedule(job, schedule, new CommandTask(member.command()));
    member.awaitShutdown();
    scheduled.stop().join();
    if (member.shutdownSignal().isEmpty()) {
      throw new JobsUnavailableException(name, "the coordinators have rejected this member");
    }
    return ExitCode.OK.number();
  }

  private int runPeriod(CommandMember member, Job job, Schedule schedule, Instant dueTime)
      throws IOException, InterruptedException {
    CommandTask task = new CommandTask(member.command());
    RunResult result;
    try {
      result = member.agent().jobs().runOnce(job, schedule, dueTime, reportingRetries(job, task));
    } catch (InterruptedException stopped) {
      return task.lastExit().orElseThrow(() -> stopped).status().shellCode();
    }
    if (result.failure().orElse(null) instanceof IOException cannotStart) {
      throw cannotStart;
    }
    return switch (result.status()) {
      case SUCCEEDED, ALREADY_RUN, SUPERSEDED, SUSPENDED -> ExitCode.OK.number();
      case FAILED -> exitCode(task.lastExit());
      case MISSED ->
          throw new CommandFailure(
              ExitCode.PRECONDITION,
              "%s missed the period that began at %s: it could not start within %s; see: baton jobs %s"
                  .formatted(job, dueTime, Quantities.text(job.maxLateness()), group));
    };
  }

  /** Reports retries, which would otherwise look like a hang followed by repeated output. */
  private JobTask reportingRetries(Job job, CommandTask task) {
    return run -> {
      String attempt =
          "job \"%s\": attempt %d of %d".formatted(name, run.attempt(), job.maxAttempts());
      if (run.attempt() > 1) {
        context.notice(attempt + " is starting");
      }
      try {
        task.run(run);
      } catch (IOException | RuntimeException e) {
        if (job.maxAttempts() > 1) {
          context.notice(
              attempt
                  + " failed: "
                  + e.getMessage()
                  + (run.attempt() < job.maxAttempts()
                      ? "; the retry delay is " + Quantities.text(job.retryDelay())
                      : ""));
        }
        throw e;
      }
    };
  }
}
