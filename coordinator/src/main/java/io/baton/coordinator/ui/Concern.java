package io.baton.coordinator.ui;

/**
 * Something that an operator should look at.
 *
 * @param down whether work is not done because of it
 * @param command what to try; empty: none helps
 */
public record Concern(boolean down, String text, String command) {
  static Concern warning(String text, String command) {
    return new Concern(false, text, command);
  }
}
