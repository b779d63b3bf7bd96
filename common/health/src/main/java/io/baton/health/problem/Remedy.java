package io.baton.health.problem;

/**
 * What an operator should do about a problem.
 *
 * @param advice an instruction, or an empty string if the command needs no introduction
 * @param command a command line that can be pasted into a shell, or an empty string
 */
public record Remedy(String advice, String command) {

  /** Returns a remedy that is one command. */
  public static Remedy command(String command) {
    return new Remedy("", command);
  }

  /** Returns a remedy for which Baton has no command. */
  public static Remedy advice(String advice) {
    return new Remedy(advice, "");
  }

  /**
   * Returns a value that a member has reported, or the placeholder if the value is not safe to
   * paste into a shell.
   */
  public static String argument(String value, String placeholder) {
    return value.matches("\\w[\\w.:/@-]*") ? value : placeholder;
  }

  /** Returns the advice, followed by the command. */
  public String text() {
    return advice.isEmpty() || command.isEmpty() ? advice + command : advice + ": " + command;
  }
}
