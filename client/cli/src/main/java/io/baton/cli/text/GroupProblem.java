package io.baton.cli.text;

/**
 * A problem of a group, as {@code baton status} reports it.
 *
 * @param advice the text that follows the description, with its separator, or an empty string
 */
record GroupProblem(String description, String advice) {
  static GroupProblem withRemedy(String description, String remedy) {
    return new GroupProblem(description, ". Try: " + remedy);
  }

  String line() {
    return description + advice;
  }
}
