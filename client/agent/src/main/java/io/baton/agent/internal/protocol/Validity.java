package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.agreement.PeerAgreementState;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * Computes the time until which no other member can start one lease's slot. That is the latest of
 * the times that a renewal, an extension and the peers' promises give (protocol rules 11, 21 and
 * 27). The first two confirm the membership that lists the lease.
 */
final class Validity {
  /** What a lease is being held on. */
  enum Basis {
    COORDINATORS("the coordinators confirm the lease again"),
    PROMISES("no coordinator has confirmed the lease; continuing on the peers' promises"),
    FENCE("no coordinator has confirmed the lease in time; continuing under hold-if-fenced");

    private final String logLine;

    Basis(String logLine) {
      this.logLine = logLine;
    }

    String logLine() {
      return logLine;
    }
  }

  private GroupMembership membership;
  private @Nullable PeerAgreementState promises;
  private Basis basis = Basis.COORDINATORS;

  Validity(GroupMembership membership) {
    this.membership = membership;
  }

  long until() {
    return Math.max(confirmedUntil(), promisedUntil());
  }

  /** Returns the time that renewals and extensions give. */
  long confirmedUntil() {
    return membership.deadline();
  }

  private long promisedUntil() {
    return promises != null && mayUsePromises()
        ? promises.allPromisedUntil()
        : NanoTimes.DISTANT_PAST;
  }

  /** Promises stand in for coordinators that are silent, and not for those that demand a stop. */
  boolean mayUsePromises() {
    return promises != null
        && promises.mayRelyOnPromises()
        && (membership.isCurrent() || membership.isLost());
  }

  /**
   * Returns whether enough time is left to call {@code onActive}. Only a lease that has run before
   * has promises.
   */
  boolean admitsStartAt(long now) {
    return promises == null
        ? membership.admitsGrantAt(now)
        : mayUsePromises() && promises.permitsRestartAt(now);
  }

  /** Returns the membership that last listed the lease. */
  GroupMembership membership() {
    return membership;
  }

  void listedBy(GroupMembership next) {
    membership = next;
  }

  void usePromises(PeerAgreementState agreement) {
    promises = agreement;
  }

  /** Handles a suspension of unknown length, after which no earlier confirmation counts. */
  void onUnmeasuredSuspension(long now) {
    membership.onUnmeasuredSuspension(now);
    if (promises != null) {
      promises.discardPromises();
    }
  }

  Basis basis() {
    return basis;
  }

  /** Records what the lease is held on at the given time, and returns whether that has changed. */
  boolean updateBasis(long now, long expiry) {
    Basis before = basis;
    if (now < confirmedUntil()) {
      basis = Basis.COORDINATORS;
    } else if (now < expiry) {
      basis = Basis.PROMISES;
    } else if (membership.terms().holdIfFenced()) {
      basis = Basis.FENCE;
    }
    return basis != before;
  }
}
