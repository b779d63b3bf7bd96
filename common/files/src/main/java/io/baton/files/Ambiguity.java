package io.baton.files;

/**
 * Decides what happens to input that has a reading, but probably not the one that its author meant.
 *
 * <p>Such input is an error in a group file, whose author is present. In the coordinator's
 * configuration it is a warning, because a coordinator that does not restart after an upgrade
 * endangers the quorum.
 */
@FunctionalInterface
public interface Ambiguity {
  /** Rejects the input. */
  Ambiguity REJECT =
      (problem, reading) -> {
        throw new IllegalArgumentException(problem);
      };

  /**
   * Returns normally to accept the reading.
   *
   * @param problem what is ambiguous, and what to write instead
   * @param reading completes the sentence "it is read", such as {@code as 30m}
   * @throws IllegalArgumentException to reject the input
   */
  void report(String problem, String reading);
}
