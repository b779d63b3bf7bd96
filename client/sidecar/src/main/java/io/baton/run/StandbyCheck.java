package io.baton.run;

import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs the workload's and the user's checks of a standby. They can be wrong, unlike the {@link
 * StartProbe}, so a member that fails them stays ready as a last resort. Run it once a second, from
 * one thread at a time.
 */
final class StandbyCheck implements Runnable {
  private static final String KEY = "standby-check";
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final RunSettings settings;
  private final Optional<Workload> workload;
  private final GuardClient guard;
  private final AgentStatus status;
  private final BooleanSupplier holdsLease;
  private MonotonicDeadline due = MonotonicDeadline.after(Duration.ZERO);

  private boolean failed;

  /** What the latest check has printed, for the log. */
  private String output = "";

  StandbyCheck(
      RunSettings settings,
      Optional<Workload> workload,
      GuardClient guard,
      AgentStatus status,
      BooleanSupplier holdsLease) {
    this.settings = settings;
    this.workload = workload;
    this.guard = guard;
    this.status = status;
    this.holdsLease = holdsLease;
  }

  @Override
  public void run() {
    if (holdsLease.getAsBoolean()) {
      due = MonotonicDeadline.after(Duration.ZERO);
      failed = false;
      status.clear(KEY);
    } else if (due.hasPassed()) {
      try {
        report(findProblem());
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      }
      due = MonotonicDeadline.after(INTERVAL);
    }
  }

  /**
   * A promotion during the check makes its result meaningless. A failure keeps its first text,
   * because a program's output may differ each time.
   */
  private void report(String problem) {
    if (!holdsLease.getAsBoolean() && failed == problem.isEmpty()) {
      failed = !failed;
      status.set(KEY, Source.STANDBY, Kind.FAILING, problem);
      status.log(
          problem.isEmpty()
              ? "the standby's checks pass again"
              : "warning: this member cannot take over: " + problem + output);
    }
  }

  private String findProblem() throws InterruptedException {
    output = "";
    String problem = workload.isPresent() ? workload.get().checkStandby() : "";
    RunSettings.CheckLine check = settings.standbyCheck();
    if (check == null || !problem.isEmpty()) {
      return problem;
    }
    try {
      Program program = Program.shell(check.line(), LeaseEnvironment.passive(settings).variables());
      ProgramExit exit = guard.runCheck(program, check.timeout());
      output = "; " + exit.outputForLog();
      return exit.isSuccess() ? "" : exit.describe("--standby-check");
    } catch (IOException e) {
      return "--standby-check: " + e.getMessage();
    }
  }
}
