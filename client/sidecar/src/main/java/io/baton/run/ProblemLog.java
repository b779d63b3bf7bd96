package io.baton.run;

import io.baton.agent.AgentProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Logs the changes of the agent's problem, which is sampled once a second. Not thread-safe. */
final class ProblemLog {
  private final Consumer<String> log;
  private final boolean replicated;
  private final @Nullable Path groupFile;
  private String previous = "";
  private String logged = "";

  /**
   * Creates a log.
   *
   * @param replicated whether the problems include the states of a replicated service. These are
   *     logged only if they last for two samples, and not again if only their numbers change
   */
  ProblemLog(Consumer<String> log, boolean replicated) {
    this(log, replicated, null);
  }

  private ProblemLog(Consumer<String> log, boolean replicated, @Nullable Path groupFile) {
    this.groupFile = groupFile;
    this.log = log;
    this.replicated = replicated;
  }

  /** Creates a log that suggests the recipe's group file if the group is missing or unsuitable. */
  static ProblemLog forRecipe(Consumer<String> log, Path recipe) {
    Path groupFile = Path.of(recipe + ".yaml");
    return new ProblemLog(log, true, Files.exists(groupFile) ? groupFile : null);
  }

  private String describe(AgentProblem problem) {
    if (groupFile == null) {
      return problem.toString();
    }
    String command = "baton apply -f " + groupFile;
    return switch (problem.code()) {
      case GROUP_NOT_FOUND ->
          "there is no group "
              + problem.group()
              + "; check the name, or create it with: "
              + command;
      case GROUP_NOT_REPLICATED -> problem + "; the recipe's group file has it: " + command;
      default -> problem.toString();
    };
  }

  /** Takes the current problems. */
  void sample(List<AgentProblem> problems) {
    String problem = String.join("; ", problems.stream().map(this::describe).toList());
    boolean lasting = !replicated || isSame(problem, previous);
    previous = problem;
    if (lasting && !isSame(problem, logged)) {
      log.accept(problem.isEmpty() ? "no longer reported: " + logged : problem);
      logged = problem;
    }
  }

  private boolean isSame(String first, String second) {
    return replicated ? withoutNumbers(first).equals(withoutNumbers(second)) : first.equals(second);
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("\\b[0-9]+\\b", "#");
  }
}
