package io.baton.files;

import java.util.List;

/**
 * Reports all errors found in a set of settings, one per line, in the form {@code file:line:column:
 * …}.
 */
public final class InvalidSettingsException extends Exception {
  private final transient List<String> mistakes;

  InvalidSettingsException(List<String> mistakes) {
    super(String.join("\n", mistakes));
    this.mistakes = List.copyOf(mistakes);
  }

  /** Returns the error messages, one line each. */
  public List<String> mistakes() {
    return mistakes;
  }
}
