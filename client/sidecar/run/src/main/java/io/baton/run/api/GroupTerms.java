package io.baton.run.api;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import java.time.Duration;
import java.util.Optional;

/** The time limits that apply to all grants. Thread-safe. */
final class GroupTerms {
  private final Optional<Duration> stopGrace;
  private volatile Duration stopNotice = Duration.ZERO;
  private volatile Optional<Duration> shutdownGrace = Optional.empty();

  GroupTerms(Optional<Duration> stopGrace) {
    this.stopGrace = stopGrace;
  }

  /**
   * Sets the group's TTL. A holder gets a quarter of it to stop. While renewals succeed, more than
   * that is always left.
   */
  void setTtl(Duration ttl) {
    stopNotice = ttl.dividedBy(4);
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
        || GuardDeadline.timeLeft(grant).compareTo(stopNotice) <= 0;
  }
}
