package io.baton.run;

import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Interpreters;
import io.baton.run.os.Spawner;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Tests whether a standby could start the command, so that a problem is not first discovered during
 * a failover. Used by one thread at a time.
 */
final class StartProbe {
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Program NO_OP = Program.shell(":", Map.of());

  private final String program;
  private final InheritedEnvironment inheritance;
  private final GuardClient guard;
  private MonotonicDeadline nextProbe = MonotonicDeadline.after(Duration.ZERO);

  StartProbe(String program, InheritedEnvironment inheritance, GuardClient guard) {
    this.program = program;
    this.inheritance = inheritance;
    this.guard = guard;
  }

  /** Returns why the command could not be started now, or an empty string. */
  String findProblem() throws InterruptedException {
    try {
      Interpreters.check(Spawner.locate(program, inheritance), inheritance);
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
    if (guard.isRunning() && !nextProbe.hasPassed()) {
      return "";
    }
    nextProbe = MonotonicDeadline.after(Duration.ZERO);
    try {
      // This call also replaces a guard that has died.
      ProgramExit exit = guard.runCheck(NO_OP);
      if (!exit.isSuccess()) {
        return "cannot start processes: " + exit.describe(Program.SHELL);
      }
    } catch (IOException e) {
      return "cannot start processes: " + e.getMessage();
    }
    nextProbe = MonotonicDeadline.after(INTERVAL);
    return "";
  }
}
