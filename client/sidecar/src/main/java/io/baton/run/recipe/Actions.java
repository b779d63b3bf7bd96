package io.baton.run.recipe;

import io.baton.run.guard.ActionResult;
import io.baton.run.guard.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The actions of a recipe, as processes or as calls. Thread-safe. */
interface Actions {
  /** Returns the program that becomes the supervised process. */
  Program start(Map<String, String> variables) throws IOException, InterruptedException;

  /** Runs an action; see {@link io.baton.run.guard.GuardClient#runAction}. */
  ActionResult run(
      String action,
      Map<String, String> variables,
      List<String> mutedLines,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException;

  default void close() {}
}
