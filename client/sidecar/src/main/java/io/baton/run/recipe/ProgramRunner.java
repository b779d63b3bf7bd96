package io.baton.run.recipe;

import io.baton.run.guard.Program;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs a program for a {@link BuiltInRecipe}, so that it cannot outlive the action or the
 * supervisor.
 */
public interface ProgramRunner {
  /** How a program has ended, and its standard output. */
  record Result(int exitCode, String output) {
    public boolean isSuccess() {
      return exitCode == 0;
    }
  }

  /**
   * Returns when the program and its children are gone.
   *
   * @throws IOException if it cannot be started, or was killed after the timeout
   */
  Result run(Program program, Duration timeout) throws IOException, InterruptedException;
}
