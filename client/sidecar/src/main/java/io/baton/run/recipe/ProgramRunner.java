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
    private static final int SUMMARY_LENGTH = 400;

    public boolean isSuccess() {
      return exitCode == 0;
    }

    /** Returns the end of the output as one line, or else the exit code. */
    public String summary() {
      String line = output.strip().replaceAll("\\s+", " ");
      return line.isEmpty()
          ? "exit code " + exitCode
          : line.substring(Math.max(0, line.length() - SUMMARY_LENGTH));
    }
  }

  /**
   * Returns when the program and its children are gone.
   *
   * @throws IOException if it cannot be started, or was killed after the timeout
   */
  Result run(Program program, Duration timeout) throws IOException, InterruptedException;
}
