package io.baton.run.api;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.run.guard.GuardDeadline;
import java.time.Duration;
import java.util.Optional;

/** The time limits that apply to all grants. Thread-safe. */
final class GroupTerms {
  private static final Duration MAX_KILL_TIME = Duration.ofSeconds(1);

  private final Optional<Duration> stopGrace;
  private volatile Optional<Duration> shutdownGrace = Optional.empty();
  private Duration groupTtl = Duration.ZERO;

  /** The TTL on which the grants' deadlines rest. After a raise, it lags until the next renewal. */
  private Duration renewedTtl = Duration.ZERO;

  GroupTerms(Optional<Duration> stopGrace) {
    this.stopGrace = stopGrace;
  }

  /**
   * Sets the group's TTL. A holder gets a quarter of it to stop. While renewals succeed, more than
   * that is always left.
   */
  synchronized void setTtl(Duration ttl) {
    groupTtl = ttl;
    if (renewedTtl.isZero() || ttl.compareTo(renewedTtl) < 0) {
      renewedTtl = ttl;
    }
  }

  /** Limits the time that holders have to finish, because no coordinator does so at a shutdown. */
  void beginShutdown(Duration demoteDeadline) {
    shutdownGrace = Optional.of(demoteDeadline);
  }

  /** Returns how long a holder may take to finish; empty if the coordinators enforce the limit. */
  Optional<Duration> finishLimit() {
    return stopGrace.isPresent() ? stopGrace : shutdownGrace;
  }

  /** Returns whether the grant is lost, or so close to its deadline that work has to stop. */
  boolean mustStop(Grant grant) {
    return (grant instanceof Lease lease && !lease.isHeld())
        || isWithinStopNotice(GuardDeadline.timeLeft(grant));
  }

  /**
   * Returns whether a holder has to be killed now, so that it is provably gone before the guard's
   * deadline. The guard itself can only kill the whole command.
   */
  synchronized boolean mustKill(Duration untilGuardDeadline) {
    return untilGuardDeadline.compareTo(MAX_KILL_TIME) <= 0
        && untilGuardDeadline.compareTo(renewedTtl.dividedBy(16)) <= 0;
  }

  private synchronized boolean isWithinStopNotice(Duration left) {
    if (left.compareTo(groupTtl.dividedBy(2)) > 0) {
      renewedTtl = groupTtl;
    }
    return left.compareTo(renewedTtl.dividedBy(4)) <= 0;
  }
}
