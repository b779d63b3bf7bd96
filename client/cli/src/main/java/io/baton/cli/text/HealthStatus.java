package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.health.ReplicationHealth;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.Set;

/**
 * The health of a group or of the whole cluster. The names are part of the CLI's stable interface.
 */
public enum HealthStatus {
  /** There are no problems. */
  OK,
  /** A member is active, but something needs attention. */
  WARNING,
  /** No member is active, a primary's writes are blocked, or the cluster has no quorum. */
  DOWN,
  /** The group is being deleted. */
  DELETING,
  /** The coordinator that responded has no leader. */
  UNKNOWN;

  /** Returns the health of one group. */
  public static HealthStatus of(GetStatusResponse status, Group group) {
    if (isUnknown(status)) {
      return UNKNOWN;
    }
    if (group.getDeleting()) {
      return DELETING;
    }
    if (GroupHealth.isDown(group) || ReplicationHealth.blocksWrites(group)) {
      return DOWN;
    }
    return ProblemFinder.ofGroup(status, group).isEmpty() ? OK : WARNING;
  }

  /**
   * Returns the health of the cluster, including all its groups.
   *
   * @param responding the API addresses at which a coordinator responded to this client
   */
  public static HealthStatus of(GetStatusResponse status, Set<String> responding) {
    if (isUnknown(status)) {
      return UNKNOWN;
    }
    boolean down =
        !QuorumStatus.of(status, responding).hasQuorum()
            || status.getGroupsList().stream().anyMatch(group -> of(status, group) == DOWN);
    if (down) {
      return DOWN;
    }
    return ProblemFinder.of(status, responding).isEmpty() ? OK : WARNING;
  }

  /**
   * Returns whether the status is from a coordinator without a leader, which may have missed
   * changes of the active member.
   */
  static boolean isUnknown(GetStatusResponse status) {
    return status.getLocal() && status.getLeaderId().isEmpty();
  }

  /**
   * Returns a suffix such as " since 2026-11-21T08:06:57.980Z" with the time at which the state was
   * last known, or an empty string if the coordinator does not report it.
   */
  static String since(GetStatusResponse status) {
    return status.getKnownAtMillis() == 0
        ? ""
        : " since " + TimeFormats.instant(status.getKnownAtMillis());
  }
}
