package io.baton.run.recipe;

import io.baton.run.guard.Program;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A recipe that runs in the supervisor's process, because a JVM for each probe would be too slow.
 * It has the contract of an executable recipe, with an interrupt in place of a kill.
 */
public interface BuiltInRecipe extends AutoCloseable {
  /** What an executable would have exited with, and printed to its standard output. */
  record Outcome(int exitCode, String output) {}

  /**
   * Runs any action but {@code start}.
   *
   * @param log receives what an executable would print to its standard error
   */
  Outcome run(String action, Map<String, String> environment, Consumer<String> log)
      throws InterruptedException;

  /** Does the work of {@code start}, and returns the program that the action would execute. */
  Program prepareStart(Map<String, String> environment, Consumer<String> log)
      throws IOException, InterruptedException;

  @Override
  void close();
}
