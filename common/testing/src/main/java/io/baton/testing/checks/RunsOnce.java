package io.baton.testing.checks;

import java.util.Optional;

/** Checks that the work of a slot never runs twice: guarantees 1 (exclusion) and 2 (fencing). */
public final class RunsOnce {
  /** A period in which a member worked, or considered itself active, under one epoch. */
  public record Period(String member, long epoch, long fromNanos, long untilNanos) {}

  /**
   * How a lease was taken from its holder, in the terms of the event {@code LEASE_REVOKED}. Other
   * checks verify that the event's cause is true.
   *
   * @param cause the event's cause, or empty if the lease ended without that event
   * @param trigger what ended the wait for a planned handover, or empty if there was none
   */
  public record Revocation(String cause, String trigger) {
    /** The lease has expired, or its cluster was lost. */
    public static final Revocation NONE = new Revocation("", "");

    /** Returns whether the guarantees page lets work that ignores its lease outlast this end. */
    boolean allowsOverlap() {
      return switch (trigger.isEmpty() ? cause : trigger) {
        // The holder has lost its session.
        case "", "SESSION_EXPIRED", "LAPSED", "SUPERSEDED", "PROVEN_DEAD", "CRASHED" -> true;
        // The holder has failed.
        case "UNHEALTHY", "SERVICE_FAILED", "PROMOTION_FAILED" -> true;
        // An operator has ordered not to wait.
        case "REQUESTED", "REVOKED", "FAILOVER", "GROUP_DELETED" -> true;
        // A planned move does not wait for a holder that is unhealthy or has not started.
        case "SWITCHOVER",
            "DRAINED",
            "FAILBACK",
            "REBALANCED",
            "SPEC_CHANGED",
            "ROLLOUT",
            "ROLE_UNUSED" ->
            true;
        default -> false;
      };
    }
  }

  private RunsOnce() {}

  /**
   * Like {@link #checkExclusion}, for work that does not check its lease, and ignores interrupts.
   * It may overlap with its successor only after a failover, or an operator's order.
   */
  public static Optional<String> checkStop(
      Object slot, Period work, Revocation end, Period successor, long toleranceNanos) {
    return end.allowsOverlap()
        ? Optional.empty()
        : checkExclusion(slot, work, successor, toleranceNanos)
            .map(overlap -> overlap + ", although nothing had failed or was forced: " + end);
  }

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
