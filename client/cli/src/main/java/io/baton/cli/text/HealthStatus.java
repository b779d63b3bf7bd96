package io.baton.cli.text;

import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.Set;

/** How a group does, or all of them together, in one word. The names are part of the interface. */
public enum HealthStatus {
  /** Nothing to look at. */
  OK,
  /** Somebody is active, and something is to be looked at. */
  WARNING,
  /** Nobody is active, or nothing can be decided. */
  DOWN,
  /** The group is on its way out. */
  DELETING,
  /** Whoever answers hears no leader. */
  UNKNOWN;

  /** One group's. */
  public static HealthStatus of(GetStatusResponse status, Group group) {
    if (isUnknown(status)) {
      return UNKNOWN;
    }
    if (group.getDeleting()) {
      return DELETING;
    }
    if (ActiveSummary.started(group).isEmpty()) {
      return DOWN;
    }
    return ProblemFinder.ofGroup(status, group).isEmpty() ? OK : WARNING;
  }

  /**
   * The cluster's, with all its groups.
   *
   * @param answering API addresses at which a coordinator answered this client
   */
  public static HealthStatus of(GetStatusResponse status, Set<String> answering) {
    if (isUnknown(status)) {
      return UNKNOWN;
    }
    boolean down =
        !QuorumStatus.of(status, answering).isThere()
            || status.getGroupsList().stream().anyMatch(group -> of(status, group) == DOWN);
    if (down) {
      return DOWN;
    }
    return ProblemFinder.of(status, answering).isEmpty() ? OK : WARNING;
  }

  /** A coordinator that hears no leader can't know who has stopped since, or become active. */
  static boolean isUnknown(GetStatusResponse status) {
    return status.getLocal() && status.getLeaderId().isEmpty();
  }

  /** Since when, where the coordinator says so: " since 2026-11-21T08:06:57.980Z". */
  static String since(GetStatusResponse status) {
    return status.getKnownAtMillis() == 0
        ? ""
        : " since " + TimeFormats.instant(status.getKnownAtMillis());
  }
}
