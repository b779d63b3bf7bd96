package io.baton.files;

import java.util.List;

/** Everything that is wrong with some settings, one line each, as {@code file:line:column: …}. */
public final class InvalidSettingsException extends Exception {
  private final transient List<String> mistakes;

  InvalidSettingsException(List<String> mistakes) {
    super(String.join("\n", mistakes));
    this.mistakes = List.copyOf(mistakes);
  }

  /** One line each. */
  public List<String> mistakes() {
    return mistakes;
  }
}
