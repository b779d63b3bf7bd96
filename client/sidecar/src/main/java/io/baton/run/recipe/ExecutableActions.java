package io.baton.run.recipe;

import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Runs a recipe's executable under the guard. */
record ExecutableActions(GuardClient guard, Path executable, List<String> command)
    implements Actions {
  @Override
  public Program start(Map<String, String> variables) {
    return program("start", variables);
  }

  @Override
  public ActionResult run(
      String action,
      Map<String, String> variables,
      List<String> mutedLines,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    String prefix = executable.getFileName() + " " + action + ": ";
    return guard.runAction(program(action, variables), prefix, mutedLines, timeout, commandExit);
  }

  private Program program(String action, Map<String, String> variables) {
    List<String> arguments = new ArrayList<>(List.of(executable.toString(), action));
    arguments.addAll(command);
    return new Program(arguments, variables);
  }
}
