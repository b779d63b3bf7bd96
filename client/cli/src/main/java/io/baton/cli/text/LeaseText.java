package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.ReleaseDescriptions;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.PendingRelease;
import java.util.List;
import java.util.Optional;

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
    return lease.getHandoverAbortedAtRevision() == 0
        ? ""
        : "a handover was aborted at revision " + lease.getHandoverAbortedAtRevision();
  }

  /** Returns the members that hold a lease of the group but have not started yet. */
  static List<String> starting(Group group) {
    return GroupHealth.startingLeases(group).stream()
        .map(Lease::getMember)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns one line about the group's pending handovers, with the command to try. */
  static Optional<GroupProblem> releaseProblem(Group group, long nowMillis) {
    List<Lease> leases = GroupHealth.releasingLeases(group);
    if (leases.isEmpty()) {
      return Optional.empty();
    }
    Lease first = leases.get(0);
    return Optional.of(
        GroupProblem.withRemedy(
            first.getMember()
                + " of "
                + group.getName()
                + " is finishing its work ("
                + ReleaseDescriptions.origin(first.getRelease())
                + "), "
                + ReleaseDescriptions.progress(first.getRelease(), nowMillis)
                + (leases.size() == 1 ? "" : "; " + leases.size() + " handovers are pending"),
            remedy(group, first)));
  }

  private static String remedy(Group group, Lease lease) {
    Cause cause = lease.getRelease().getCause();
    if (cause == Cause.CAUSE_SWITCHOVER) {
      String slot = lease.getSlot() == 0 ? "" : " --slot " + lease.getSlot();
      return "wait, or baton switchover "
          + group.getName()
          + slot
          + " --from "
          + lease.getMember()
          + " with --force or --abort";
    }
    return cause == Cause.CAUSE_DRAINED
        ? "wait, or repeat the baton drain command with --force or --abort"
        : "baton leases " + group.getName();
  }
}
