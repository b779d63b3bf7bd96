package io.baton.run.recipe;

import io.baton.agent.replication.ReplicaOperations.Kind;
import io.baton.run.os.Signal;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of a recipe's {@code check} action.
 *
 * @param synchronous whether the recipe enforces synchronous standbys
 * @param operations the optional operations that the recipe supports
 * @param actions the names of all optional actions and operations
 * @param variables the environment variables for all later actions
 */
record CheckResult(
    Signal stopSignal,
    boolean synchronous,
    Set<Kind> operations,
    Set<String> actions,
    Map<String, String> variables) {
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
    Set<String> actions = Set.copyOf(List.of(lines.take("operations").orElse("").split(" ", -1)));
    Set<Kind> operations = operations(actions);
    Map<String, String> variables = lines.takeAll("env.", "[A-Za-z_][A-Za-z0-9_]*");
    lines.requireAllTaken("stop-signal, synchronous, operations and env.NAME");
    for (String variable : variables.keySet()) {
      if (variable.matches(RESERVED)) {
        throw new IllegalArgumentException("env." + variable + " is reserved for Baton");
      }
    }
    return new CheckResult(signal, synchronous, operations, actions, Map.copyOf(variables));
  }

  private static Set<Kind> operations(Set<String> names) {
    Set<Kind> operations = EnumSet.noneOf(Kind.class);
    for (String name : names) {
      switch (name) {
        case "", "prepare", "progress" -> {}
        case "detach" -> operations.add(Kind.DETACH);
        case "restart" -> operations.add(Kind.RESTART);
        case "reclone" -> operations.add(Kind.RECLONE);
        default ->
            throw ResultLines.invalid(
                "operations", name, "detach, restart, reclone, prepare or progress");
      }
    }
    return Set.copyOf(operations);
  }
}
