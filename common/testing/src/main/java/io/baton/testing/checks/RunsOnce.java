package io.baton.testing.checks;

import java.util.Optional;

/** Checks that the work of a slot never runs twice: guarantees 1 (exclusion) and 2 (fencing). */
public final class RunsOnce {
  /** A period in which a member considered itself active under one epoch. */
  public record Period(String member, long epoch, long fromNanos, long untilNanos) {}

  private RunsOnce() {}

  /**
   * Returns a violation if two members share an epoch, or if the work under the older epoch ended
   * after the work under the newer one had begun.
   *
   * @param toleranceNanos the maximum error when the times of two members are compared
   */
  public static Optional<String> checkExclusion(
      Object slot, Period one, Period other, long toleranceNanos) {
    Period older = one.epoch <= other.epoch ? one : other;
    Period newer = one.epoch <= other.epoch ? other : one;
    boolean twice =
        older.epoch == newer.epoch
            ? !older.member.equals(newer.member)
            : older.untilNanos - newer.fromNanos > toleranceNanos;
    return twice
        ? Optional.of(
            "%s under epoch %d and %s under epoch %d were active for %s at the same time"
                .formatted(older.member, older.epoch, newer.member, newer.epoch, slot))
        : Optional.empty();
  }

  /** Returns a violation unless the epoch of a grant is higher than all earlier epochs. */
  public static Optional<String> checkGrant(long epoch, long highestEarlier) {
    return epoch > highestEarlier
        ? Optional.empty()
        : Optional.of("epoch " + epoch + " was granted after epoch " + highestEarlier);
  }

  /** Returns a violation if a fence has accepted a write after one under a higher epoch. */
  public static Optional<String> checkAcceptedWrite(Object slot, long epoch, long highestEarlier) {
    return epoch >= highestEarlier
        ? Optional.empty()
        : Optional.of(
            "%s accepted a write under epoch %d after one under epoch %d"
                .formatted(slot, epoch, highestEarlier));
  }
}
