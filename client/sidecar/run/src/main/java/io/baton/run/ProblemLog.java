package io.baton.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/** Logs the changes of the agent's problem, which is sampled once a second. Not thread-safe. */
final class ProblemLog {
  private final Consumer<String> log;
  private final boolean replicated;
  private String previous = "";
  private String logged = "";

  /**
   * Creates a log.
   *
   * @param replicated whether the problems include the states of a replicated service. These are
   *     logged only if they last for two samples, and not again if only their numbers change
   */
  ProblemLog(Consumer<String> log, boolean replicated) {
    this.log = log;
    this.replicated = replicated;
  }

  /** Creates a log that suggests the recipe's group file if the group is missing or unsuitable. */
  static ProblemLog forRecipe(Consumer<String> log, Path recipe) {
    Path groupFile = Path.of(recipe + ".yaml");
    return new ProblemLog(
        line -> log.accept(Files.exists(groupFile) ? suggest(groupFile, line) : line), true);
  }

  private static String suggest(Path groupFile, String line) {
    String command = "baton apply -f " + groupFile;
    return line.endsWith("needs the setting \"replication\"")
        ? line + "; the recipe's group file has it: " + command
        : line.replaceFirst("baton group create \\S+", Matcher.quoteReplacement(command));
  }

  /** Takes the current problem, which is empty if there is none. */
  void sample(String problem) {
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
