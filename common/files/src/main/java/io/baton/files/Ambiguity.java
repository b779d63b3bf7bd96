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

  /** Adds up the parts of a quantity such as {@code 30s 1m}, and rejects all other input. */
  Ambiguity ACCEPT_SUMS =
      new Ambiguity() {
        @Override
        public void report(String problem, String reading) {
          REJECT.report(problem, reading);
        }

        @Override
        public void reportSum(String problem, String reading) {}
      };

  /**
   * Returns normally to accept the reading.
   *
   * @param problem what is ambiguous, and what to write instead
   * @param reading completes the sentence "it is read", such as {@code as 30m}
   * @throws IllegalArgumentException to reject the input
   */
  void report(String problem, String reading);

  /** Like {@link #report}, for a quantity whose units are repeated or out of order. */
  default void reportSum(String problem, String reading) {
    report(problem, reading);
  }
}
