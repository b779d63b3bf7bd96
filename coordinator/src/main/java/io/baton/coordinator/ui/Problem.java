package io.baton.coordinator.ui;

/**
 * Something that an operator should look at.
 *
 * @param down whether work is not done because of it
 * @param command what to try; empty: none helps
 */
public record Problem(boolean down, String text, String command) {
  static Problem warning(String text, String command) {
    return new Problem(false, text, command);
  }
}
