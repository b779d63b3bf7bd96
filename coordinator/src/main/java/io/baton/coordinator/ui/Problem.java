package io.baton.coordinator.ui;

/**
 * A condition that needs an operator's attention.
 *
 * @param down whether the problem prevents work from being done
 * @param command a command to try, or an empty string if none would help
 */
public record Problem(boolean down, String text, String command) {
  static Problem warning(String text, String command) {
    return new Problem(false, text, command);
  }
}
