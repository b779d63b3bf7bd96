package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.PendingRelease;

/** Describes the state of leases, including handovers that wait for the holder. Pure. */
final class LeaseText {
  private LeaseText() {}

  /** Returns the state in one word, with its cause if the lease is ending. */
  static String state(Lease lease) {
    if (lease.getRevokedAtRevision() != 0) {
      return "REVOKED (" + EnumNames.of(lease.getRevokeCause()) + ")";
    }
    if (lease.hasRelease()) {
      return "RELEASING (" + EnumNames.of(lease.getRelease().getCause()) + ")";
    }
    return lease.getStarted() ? "ACTIVE" : "STARTING";
  }

  /**
   * Returns the details of a pending or aborted handover, or an empty string if there is neither.
   */
  static String note(Lease lease) {
    if (GroupHealth.isReleasing(lease)) {
      PendingRelease release = lease.getRelease();
      return "since "
          + TimeFormats.second(release.getRequestedAtMillis())
          + " ("
          + ReleaseDescriptions.origin(release)
          + "); "
          + ReleaseDescriptions.deadline(release);
    }
    if (GroupHealth.hasFault(lease)) {
      return "its holder " + GroupHealth.describeFault(lease);
    }
    if (lease.getUnconfirmed()) {
      return "its start is not confirmed yet";
    }
    return lease.getHandoverAbortedAtRevision() == 0
        ? ""
        : "a handover was aborted at revision " + lease.getHandoverAbortedAtRevision();
  }
}
