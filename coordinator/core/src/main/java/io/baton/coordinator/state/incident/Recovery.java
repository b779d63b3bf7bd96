package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import org.jspecify.annotations.Nullable;

/**
 * What Baton and the operators have done in an {@link Incident}.
 *
 * @param leaseCause why the first holder lost its lease, or null if it has kept it
 * @param orderedBy the operator who requested or approved a move, or null
 * @param restarts how often the work was restarted under the same lease
 * @param failedStarts how many successors failed before their starts had succeeded
 * @param awaitedOperator whether the policy left the failover to an operator
 * @param successor the member that got the slot last or resumed the work, or empty
 * @param laterFailure the latest failure that differs from the first, or null
 */
public record Recovery(
    @Nullable ChangeCause leaseCause,
    @Nullable Actor orderedBy,
    int restarts,
    int failedStarts,
    boolean awaitedOperator,
    String successor,
    long successorEpoch,
    @Nullable Failure laterFailure) {
  /** A member's evidence of a failure. */
  public record Failure(String member, String detail) {}

  static final Recovery NONE = new Recovery(null, null, 0, 0, false, "", 0, null);

  /** Records why a lease was lost, and who ordered that. The first of each stays. */
  Recovery because(@Nullable ChangeCause cause, @Nullable Actor operator) {
    return new Recovery(
        leaseCause == null ? cause : leaseCause,
        orderedBy == null ? operator : orderedBy,
        restarts,
        failedStarts,
        awaitedOperator,
        successor,
        successorEpoch,
        laterFailure);
  }

  Recovery after(Failure later) {
    return new Recovery(
        leaseCause,
        orderedBy,
        restarts,
        failedStarts,
        awaitedOperator,
        successor,
        successorEpoch,
        later);
  }

  Recovery restarted() {
    return with(restarts + 1, failedStarts, awaitedOperator);
  }

  Recovery startFailed() {
    return with(restarts, failedStarts + 1, awaitedOperator);
  }

  Recovery withheld() {
    return with(restarts, failedStarts, true);
  }

  /** Names the holder of a lease as the successor, or nobody. */
  Recovery givenTo(@Nullable Lease lease) {
    return new Recovery(
        leaseCause,
        orderedBy,
        restarts,
        failedStarts,
        awaitedOperator,
        lease == null ? "" : lease.member(),
        lease == null ? 0 : lease.epoch(),
        laterFailure);
  }

  private Recovery with(int nextRestarts, int nextFailedStarts, boolean awaited) {
    return new Recovery(
        leaseCause,
        orderedBy,
        nextRestarts,
        nextFailedStarts,
        awaited,
        successor,
        successorEpoch,
        laterFailure);
  }
}
