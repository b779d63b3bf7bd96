package io.baton.run.cron;

import io.baton.agent.internal.job.DueTimeFilter;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.run.job.CommandRunners;
import io.baton.run.job.CommandTask;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The task of one line's job, and the executor of the job's steps, which run one at a time.
 *
 * <p>A machine claims one run at a time, and only once it has a guard for that run. So a busy
 * machine leaves runs to the others, and one that dies takes at most one unstarted run with it.
 */
final class LineTask implements JobTask, DueTimeFilter, Executor {
  /**
   * What all lines of a process share.
   *
   * @param turn held from before a claim until the run starts, or the claim has failed
   * @param variables added to each command's environment
   */
  record Shared(
      CommandRunners runners,
      Semaphore turn,
      OutputDelivery delivery,
      Map<String, String> variables,
      Consumer<String> log) {}

  private final CrontabLine line;
  private final VersionArbiter arbiter;
  private final Shared shared;

  // The resources of the current step.
  private boolean hasTurn;
  private CommandRunners.@Nullable Runner runner;
  private @Nullable LineProcess process;

  LineTask(CrontabLine line, VersionArbiter arbiter, Shared shared) {
    this.line = line;
    this.arbiter = arbiter;
    this.shared = shared;
  }

  @Override
  public void execute(Runnable step) {
    Thread.ofVirtual().name(line.job()).start(() -> runStep(step));
  }

  private synchronized void runStep(Runnable step) {
    try {
      step.run();
    } finally {
      endTurn();
      Optional.ofNullable(process).ifPresent(LineProcess::close);
      Optional.ofNullable(runner).ifPresent(CommandRunners.Runner::close);
      process = null;
      runner = null;
    }
  }

  @Override
  public boolean mayClaim(Instant dueTime) throws InterruptedException {
    return arbiter.mayClaim(line.job(), dueTime);
  }

  @Override
  public void checkFitness() throws IOException, InterruptedException {
    shared.turn().acquire();
    hasTurn = true;
    runner = shared.runners().take();
  }

  @Override
  public void prepare(JobRun run) throws IOException, InterruptedException {
    if (runner == null) {
      runner = shared.runners().take();
    }
    process = LineProcess.prepare(line);
  }

  @Override
  public void run(JobRun run) throws IOException, InterruptedException {
    endTurn();
    LineProcess started = Objects.requireNonNull(process);
    process = null;
    boolean failed = true;
    try {
      shared.log().accept("starting " + line + " for " + run.dueTime());
      new CommandTask(
              Objects.requireNonNull(runner).command(started.program(shared.variables())),
              Optional.empty())
          .run(run);
      failed = false;
    } finally {
      shared.delivery().submit(started, failed);
    }
  }

  private void endTurn() {
    if (hasTurn) {
      hasTurn = false;
      shared.turn().release();
    }
  }
}
