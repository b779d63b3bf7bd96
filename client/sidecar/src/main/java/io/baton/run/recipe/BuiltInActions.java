package io.baton.run.recipe;

import io.baton.agent.internal.base.FailureText;
import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.InheritedEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs each action of a {@link BuiltInRecipe} on a thread, which it interrupts instead of a kill.
 */
final class BuiltInActions implements Actions {
  /**
   * How long to wait for an interrupted probe or demotion. A stalled disk must not keep the member
   * from giving up its lease. The other actions change files, so nothing may overlap them.
   */
  private static final long ABANDON_MILLIS = 1_000;

  private final String name;
  private final BuiltInRecipe recipe;
  private final Map<String, String> inherited = new HashMap<>();

  /** The latest thread of each action. */
  private final Map<String, Thread> threads = new ConcurrentHashMap<>();

  /**
   * Creates the recipe.
   *
   * @param factory takes the runner for the recipe's programs, and the log for its background work
   */
  BuiltInActions(
      GuardClient guard,
      String name,
      BiFunction<ProgramRunner, Consumer<String>, BuiltInRecipe> factory)
      throws IOException {
    // The JVM's helper program for new processes stops working when Java is upgraded.
    System.getProperties().putIfAbsent("jdk.lang.Process.launchMechanism", "FORK");
    this.name = name;
    for (String entry : InheritedEnvironment.fromLauncher().environment()) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        inherited.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    ProgramRunner runner =
        (program, timeout) -> {
          ActionResult result =
              guard.runAction(program, name + ": ", List.of(), timeout, new CompletableFuture<>());
          return new ProgramRunner.Result(result.exit().status().shellCode(), result.output());
        };
    recipe = factory.apply(runner, line -> System.err.println(name + ": " + line));
  }

  private Map<String, String> environment(Map<String, String> variables) {
    Map<String, String> environment = new HashMap<>(inherited);
    environment.putAll(variables);
    return environment;
  }

  @Override
  public Program start(Map<String, String> variables) throws IOException, InterruptedException {
    Program program;
    try {
      program =
          recipe.prepareStart(
              environment(variables), line -> System.err.println(name + " start: " + line));
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted in a file operation: " + e.getMessage());
      }
      throw e;
    }
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(program.variables());
    return new Program(program.arguments(), all);
  }

  @Override
  public ActionResult run(
      String action,
      Map<String, String> variables,
      List<String> mutedLines,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    Thread previous = threads.get(action);
    if (previous != null) {
      previous.join(ABANDON_MILLIS);
      if (previous.isAlive()) {
        throw new IOException("its previous run is still blocked");
      }
    }
    CompletableFuture<ActionResult> result = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("baton-" + action)
            .unstarted(() -> call(action, variables, mutedLines, result));
    threads.put(action, thread);
    thread.start();
    try {
      CompletableFuture.anyOf(result, commandExit).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      if (result.isDone()) {
        return result.get();
      }
      throw new IOException("the command has exited");
    } catch (TimeoutException e) {
      throw new IOException("timed out", e);
    } catch (ExecutionException e) {
      System.err.println(name + " " + action + ": " + e.getCause());
      throw new IOException(FailureText.of(e), e);
    } finally {
      if (!result.isDone()) {
        thread.interrupt();
        CompletableFuture<?> ended = result.handle((value, failure) -> true);
        boolean abandons = List.of("probe", "progress", "demote").contains(action);
        var _ =
            (abandons
                    ? ended.completeOnTimeout(null, ABANDON_MILLIS, TimeUnit.MILLISECONDS)
                    : ended)
                .join();
      }
    }
  }

  private void call(
      String action,
      Map<String, String> variables,
      List<String> mutedLines,
      CompletableFuture<ActionResult> result) {
    List<String> lines = new ArrayList<>();
    Consumer<String> log =
        line -> {
          lines.add(line);
          if (!mutedLines.contains(line) && !Thread.currentThread().isInterrupted()) {
            System.err.println(name + " " + action + ": " + line);
          }
        };
    try {
      BuiltInRecipe.Outcome outcome = recipe.run(action, environment(variables), log);
      ProgramExit exit =
          new ProgramExit(
              new ExitStatus(outcome.exitCode() << 8), ProgramExit.Reason.NORMAL, lines);
      result.complete(new ActionResult(exit, outcome.output(), false));
    } catch (InterruptedException | RuntimeException | Error e) {
      result.completeExceptionally(e);
    }
  }

  @Override
  public void close() {
    recipe.close();
  }
}
