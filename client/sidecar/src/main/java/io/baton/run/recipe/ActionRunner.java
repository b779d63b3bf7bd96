package io.baton.run.recipe;

import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs a recipe's actions, and turns failures into exceptions. Thread-safe. */
final class ActionRunner {
  private static final String CHECK = "check";
  private static final String REASON = "reason=";

  private final String name;
  private final AtomicReference<String> lastInvalidOutput = new AtomicReference<>("");
  private final Actions actions;

  /** By action, the messages of its previous run, if the next run is likely to repeat them. */
  private final Map<String, List<String>> mutedLines = new ConcurrentHashMap<>();

  ActionRunner(String name, Actions actions) {
    this.name = name;
    this.actions = actions;
  }

  Program start(Map<String, String> variables) throws IOException, InterruptedException {
    return actions.start(variables);
  }

  void close() {
    actions.close();
  }

  /** Runs an action; see {@link GuardClient#runAction}. */
  ActionResult run(
      String action,
      Map<String, String> variables,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    ActionResult result;
    try {
      result =
          actions.run(
              action, variables, mutedLines.getOrDefault(action, List.of()), timeout, commandExit);
    } catch (IOException e) {
      throw new IOException(label(action) + " failed: " + e.getMessage(), e);
    }
    boolean repeats =
        action.equals("probe") || action.equals("progress") || !result.exit().isSuccess();
    mutedLines.put(action, repeats ? result.exit().lastLines() : List.of());
    return result;
  }

  void requireSuccess(String action, ActionResult result) throws IOException {
    ProgramExit exit = result.exit();
    if (!exit.isSuccess()) {
      String reason = reason(action, result);
      throw new IOException(
          reason.isEmpty() || exit.wasKilledByBaton()
              ? exit.describe(label(action))
              : label(action) + " failed: " + reason);
    }
  }

  /**
   * Returns the text that a failed action has printed for the cluster, or an empty string. A failed
   * check ends the supervisor before it joins, so its last message may be quoted.
   */
  static String reason(String action, ActionResult result) {
    Stream<String> reasons =
        action.equals(CHECK)
            ? result.exit().lastLines().stream()
            : result
                .output()
                .lines()
                .filter(line -> line.startsWith(REASON))
                .map(line -> line.substring(REASON.length()));
    return reasons.reduce((_, last) -> last).map(ProbeResult::plain).orElse("");
  }

  /** Runs an action that must succeed, and parses its standard output. */
  <T> T query(
      String action, Map<String, String> variables, Duration timeout, Function<String, T> parser)
      throws IOException, InterruptedException {
    ActionResult result = run(action, variables, timeout, new CompletableFuture<>());
    requireSuccess(action, result);
    if (result.truncated()) {
      throw new IOException(
          label(action) + " printed more than " + ActionResult.MAX_OUTPUT_BYTES + " bytes");
    }
    try {
      return parser.apply(result.output());
    } catch (IllegalArgumentException e) {
      String problem = label(action) + " printed invalid output";
      String quoting = problem + ": " + e.getMessage();
      if (action.equals(CHECK)) {
        throw new IOException(quoting, e);
      }
      if (!quoting.equals(lastInvalidOutput.getAndSet(quoting))) {
        System.err.println(quoting);
      }
      throw new IOException(problem, e);
    }
  }

  private String label(String action) {
    return name + " " + action;
  }
}
