package io.baton.run.warm;

import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import java.io.IOException;

/** Switches the command with a shell command line, which succeeds by exiting with status 0. */
record ShellSwitch(String option, String line, GuardClient guard) implements RoleSwitch {
  @Override
  public boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
      throws IOException, InterruptedException {
    ProgramExit exit;
    try {
      exit = guard.runHook(withoutCommand(environment), deadline.remaining());
    } catch (IOException e) {
      throw new IOException(option + ": " + e.getMessage(), e);
    }
    if (!exit.isSuccess()) {
      throw new RefusedException(exit.describe(option));
    }
    return true;
  }

  @Override
  public Program withoutCommand(LeaseEnvironment environment) {
    return Program.shell(line, environment.variables());
  }

  @Override
  public String toString() {
    return option;
  }
}
