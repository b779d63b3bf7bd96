package io.baton.testing.checks;

import java.util.Optional;

/**
 * Checks that the work does not run on a stale copy, as {@code docs/concepts/replication.md}
 * promises. It judges by the acknowledged writes that the copies really have, not by their reports.
 */
public final class KeepsWrites {
  /** A member's copy of the data, and how many acknowledged writes it lacks. */
  public record Copy(String member, long lacking) {}

  private KeepsWrites() {}

  /**
   * Returns a violation if the promoted copy loses too many writes.
   *
   * @param allowed 0 in a synchronous group and in a planned move, and otherwise {@code max-lag}
   */
  public static Optional<String> checkLoss(Copy promoted, long allowed) {
    return promoted.lacking <= allowed
        ? Optional.empty()
        : Optional.of(
            "%s was promoted without %d acknowledged writes, but at most %d may be lost"
                .formatted(promoted.member, promoted.lacking, allowed));
  }

  /** Returns a violation if a copy that could have been promoted instead has more writes. */
  public static Optional<String> checkRival(Copy promoted, Copy available) {
    return promoted.lacking <= available.lacking
        ? Optional.empty()
        : Optional.of(
            "%s was promoted, although %s is available and has %d more acknowledged writes"
                .formatted(
                    promoted.member, available.member, promoted.lacking - available.lacking));
  }
}
