package io.baton.cli.command.sidecar;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.RunResult.Status;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import io.baton.agent.job.TimeZoneMismatchException;
import io.baton.files.Quantities;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.JobRecord;
import io.baton.run.job.CallingShell;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.job.CommandTask;
import io.baton.run.job.CronDuplicates;
import io.baton.run.job.DueTimeWindow;
import io.baton.run.job.LockedCommand;
import io.baton.run.os.InheritedEnvironment;
import io.baton.tls.TerminalText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs a command as a job, for the current due time or for every due time of a cron expression. */
@Command(
    name = "once",
    description = {
      "Run a scheduled command on one machine per due time.",
      "17 * * * * baton once GROUP NAME --schedule '17 * * * *' -c 'LINE'",
      "Every machine runs the rest of the calling shell line, so a line that would act there is"
          + " stopped, with the exit code 2. For a whole crontab, use baton cron.",
      "Except with --cron, exits with the command's exit code, or with 0 if another machine has"
          + " claimed the due time or the job is suspended, which it says only on a terminal. Exits"
          + " with 5 if it was too late to start or the job has another time zone, with 7 if the"
          + " job's lock was lost while the command ran, and with 124 after --max-run-time."
    })
public final class OnceCommand extends LockingSubcommand {
  /** The exit code of {@code timeout}. */
  private static final int TIMED_OUT = 124;

  /** Cron starts a line within this time, even while it catches up after a change of the clock. */
  private static final Duration USUAL_LATENESS = Duration.ofMinutes(10);

  @Mixin JobOptions options = new JobOptions();

  @Override
  public Integer call() throws InterruptedException {
    Instant start = Instant.now();
    Schedule schedule = options.schedule(context.streams().environment());
    Job job = options.job(name);
    options.refuseRetriesOfDelegatedWork(commandWords());
    if (options.cron != null) {
      refuseRepeatedStartByCron();
      options.timerWarnings().forEach(warning -> context.notice("warning: --cron: " + warning));
      return withCommand(
          OnShutdown.AWAIT_COMMAND, (member, locked) -> runSchedule(member, locked, job, schedule));
    }
    if (abortsUnguardedLine()) {
      return ExitCode.USAGE.number();
    }
    if (schedule.next(start).isEmpty()) {
      throw CommandFailure.precondition(
          "--schedule: '%s' is never due, so there is nothing to run".formatted(options.crontab));
    }
    DueTimeWindow window = DueTimeWindow.around(start, schedule);
    return withCommand(
        OnShutdown.STOP_COMMAND,
        (member, locked) -> runOnce(member, locked, job, schedule, window));
  }

  /** Decides before any claim, so that the line fails on every machine. */
  private boolean abortsUnguardedLine() {
    Optional<CallingShell> shell =
        InheritedEnvironment.wasSavedByLauncher() ? CallingShell.find() : Optional.empty();
    Optional<String> effect = shell.flatMap(each -> each.unguardedEffect(name));
    effect.ifPresent(what ->
        shell
            .orElseThrow()
            .abort(
                TerminalText.escape(
                    ("baton: job \"%s\" was not started, and its shell line was stopped: every machine would %s,"
                            + " also those that do not get the job. Quote the whole line, as in baton once ... -c 'dump | gzip > file',"
                            + " or run the crontab with baton cron")
                        .formatted(name, what))));
    return effect.isPresent();
  }

  /** A warning would not do, because cron mails a process's output only when the process exits. */
  private void refuseRepeatedStartByCron() {
    Optional<Long> twin = CronDuplicates.olderTwin(arguments());
    if (twin.isPresent()) {
      throw CommandFailure.usage(
          "--cron keeps running, and process %d already runs this line; in a crontab, use --schedule instead, and stop that process"
              .formatted(twin.get()));
    }
  }

  @Override
  void onJobWarning(String warning) {
    // For a single run, the exit code reports the outcome, and cron would mail any output.
    if (options.cron != null) {
      context.notice(warning);
    }
  }

  private CommandTask task(CommandMember member, LockedCommand locked) {
    if (options.maxRunTime == null) {
      TimeoutWarning.watch(
          context, member, locked::isRunning, "the command is still running", "--max-run-time");
    }
    return new CommandTask(locked, options.maxRunTime());
  }

  private int runSchedule(CommandMember member, LockedCommand locked, Job job, Schedule schedule) {
    ScheduledJob scheduled =
        member
            .agent()
            .group()
            .jobs()
            .schedule(job.dueSince(processStart()), schedule, task(member, locked));
    member.awaitShutdown();
    scheduled.stop().join();
    if (member.shutdownSignal().isEmpty()) {
      throw new JobsUnavailableException(name, "the coordinators have rejected this member");
    }
    return ExitCode.OK.number();
  }

  private int runOnce(
      CommandMember member,
      LockedCommand locked,
      Job given,
      Schedule schedule,
      DueTimeWindow window)
      throws IOException, InterruptedException {
    boolean byPeriod = options.every != null;
    Job job = byPeriod ? given : options.allowing(given, window.lateness());
    CommandTask command = task(member, locked);
    JobTask task =
        reportingRetries(job, byPeriod ? command : reportingLateStart(command, schedule, window));
    Jobs jobs = member.agent().group().jobs();
    Instant dueTime = byPeriod ? window.latest() : window.dueTime();
    RunResult result;
    try {
      result = jobs.runOnce(job, schedule, dueTime, task);
      // A line may fire at any time within its period, so it counts as early only if that is over.
      if (byPeriod
          && window.isEarly()
          && (result.status() == Status.ALREADY_RUN || result.status() == Status.MISSED)) {
        dueTime = window.next();
        result = jobs.runOnce(job, schedule, dueTime, task);
      }
    } catch (TimeZoneMismatchException e) {
      throw CommandFailure.precondition(
          "%s; this machine's line is %s. Give all machines the same zone, and to change the job's, run: baton jobs delete %s %s"
              .formatted(e.getMessage(), schedule, group, name));
    } catch (InterruptedException stopped) {
      return command.lastExit().orElseThrow(() -> stopped).status().shellCode();
    }
    return conclude(result, job, dueTime, locked, command);
  }

  private int conclude(
      RunResult result, Job job, Instant dueTime, LockedCommand locked, CommandTask task)
      throws IOException {
    if (result.failure().orElse(null) instanceof IOException cannotStart) {
      throw cannotStart;
    }
    boolean timedOut = result.status() == Status.FAILED && locked.hasTimedOut();
    if (timedOut) {
      context.notice("job \"%s\": %s".formatted(name, result.failure().orElseThrow().getMessage()));
    }
    RunAdvice advice = new RunAdvice(group, name);
    if (context.streams().terminal().stderrIsTerminal()) {
      advice.on(result, dueTime, this::readRecord).ifPresent(context::notice);
    }
    return switch (result.status()) {
      case SUCCEEDED, ALREADY_RUN, SUPERSEDED, SUSPENDED -> ExitCode.OK.number();
      case FAILED -> timedOut ? TIMED_OUT : exitCode(task.lastExit());
      case MISSED ->
          throw CommandFailure.precondition(
              "%s missed %s %s: it could not start within %s; %s"
                  .formatted(
                      job,
                      options.every != null ? "the period that began at" : "the due time",
                      dueTime,
                      Quantities.text(job.maxLateness()),
                      advice.runAgain()));
    };
  }

  /** Returns the job's record, or empty if it cannot be read with this account. */
  private Optional<JobRecord> readRecord() {
    try (ClusterClient cluster = context.connect()) {
      return context.operator(cluster).jobs().list(group).stream()
          .filter(job -> job.getName().equals(name))
          .findFirst();
    } catch (CommandFailure unknown) {
      return Optional.empty();
    }
  }

  /** Reports a run that begins far from its due time, as it does if line and option disagree. */
  private JobTask reportingLateStart(JobTask task, Schedule schedule, DueTimeWindow window) {
    return run -> {
      if (!run.isRequested() && window.lateness().compareTo(USUAL_LATENESS) > 0) {
        context.notice(
            "job \"%s\": making up the run for %s, %s late; if cron started this, make the line's times and zone match: %s"
                .formatted(
                    name, run.dueTime(), TimeFormats.span(window.lateness().toMillis()), schedule));
      }
      task.run(run);
    };
  }

  /** Reports retries, which would otherwise look like a hang followed by repeated output. */
  private JobTask reportingRetries(Job job, JobTask task) {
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
