package io.baton.run;

import java.util.function.Consumer;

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
