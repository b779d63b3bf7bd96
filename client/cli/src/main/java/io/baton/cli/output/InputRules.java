package io.baton.cli.output;

import io.baton.files.Ambiguity;
import java.util.Map;

/** Selects the input rules of release 0.2.0, for scripts and group files that depend on them. */
public final class InputRules {
  private InputRules() {}

  /**
   * Returns whether ambiguous values in flags and group files are only warnings, and redirected
   * commands ask no questions.
   */
  public static boolean areLenient(Map<String, String> environment) {
    return environment.getOrDefault("BATON_INPUT", "").strip().equalsIgnoreCase("lenient");
  }

  /** Returns what happens to an ambiguous value of a flag. */
  public static Ambiguity forFlags(ProcessStreams streams) {
    return areLenient(streams.environment())
        ? (problem, reading) ->
            streams.printDiagnostic("warning: " + problem + "; it is read " + reading)
        : Ambiguity.REJECT;
  }

  /**
   * Returns whether a user can answer prompts.
   *
   * @param hasConsole whether both standard input and standard output are terminals
   */
  static boolean isInteractive(
      boolean inputIsTerminal, boolean hasConsole, Map<String, String> environment) {
    return hasConsole || (inputIsTerminal && !areLenient(environment));
  }
}
