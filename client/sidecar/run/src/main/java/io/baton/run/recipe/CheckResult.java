package io.baton.run.recipe;

import io.baton.run.os.Signal;
import java.util.Map;

/**
 * The result of a recipe's {@code check} action.
 *
 * @param synchronous whether the recipe enforces synchronous standbys
 * @param variables the environment variables for all later actions
 */
record CheckResult(Signal stopSignal, boolean synchronous, Map<String, String> variables) {
  /** The variables that the supervisor sets. */
  private static final String RESERVED =
      "BATON_(GROUP|MEMBER|ADDRESS|SERVICE|EPOCH|EPOCH_FILE|STANDBYS|SYNC_STANDBYS|PRIMARY_.*)";

  /**
   * Parses the action's output.
   *
   * @throws IllegalArgumentException if the output violates the contract
   */
  static CheckResult parse(String output) {
    ResultLines lines = new ResultLines(output);
    String name = lines.take("stop-signal").orElse("TERM");
    Signal signal =
        Signal.parse(name)
            .orElseThrow(() -> ResultLines.invalid("stop-signal", name, "a signal such as INT"));
    boolean synchronous = lines.takeFlag("synchronous");
    Map<String, String> variables = lines.takeAll("env.", "[A-Za-z_][A-Za-z0-9_]*");
    lines.requireAllTaken("stop-signal, synchronous and env.NAME");
    for (String variable : variables.keySet()) {
      if (variable.matches(RESERVED)) {
        throw new IllegalArgumentException("env." + variable + " is reserved for Baton");
      }
    }
    return new CheckResult(signal, synchronous, Map.copyOf(variables));
  }
}
