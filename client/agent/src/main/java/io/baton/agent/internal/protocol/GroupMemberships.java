package io.baton.agent.internal.protocol;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memberships that the cluster knows of a member in one group: the current one, and ended ones
 * whose leases it still expects to be reported as stopped.
 *
 * <p>A lost membership is dropped, so no later message reaches it. Its lease therefore keeps the
 * peer list that a claim names (protocol rule 31).
 */
final class GroupMemberships {
  private final List<GroupMembership> ended = new ArrayList<>();
  private @Nullable GroupMembership current;

  /** Makes the given membership the current one. Its predecessor, if any, must be lost. */
  void begin(GroupMembership next) {
    current = next;
  }

  /** Adds a membership that ended before the agent learned of it. */
  void addEnded(GroupMembership membership) {
    ended.add(membership);
  }

  /**
   * Sets the current membership aside if it has ended, and drops those that need no more reports.
   * Returns whether the current membership had ended.
   */
  boolean retire(LeaseTable leases) {
    GroupMembership latest = current;
    boolean retired = latest != null && !latest.isCurrent();
    if (latest != null && retired) {
      ended.add(latest);
      current = null;
    }
    ended.removeIf(each -> each.isLost() || !leases.hasAnyOf(each));
    return retired;
  }

  @Nullable GroupMembership current() {
    return current;
  }

  /** Returns all memberships, ended ones first. The list is copied only if there are ended ones. */
  List<GroupMembership> all() {
    GroupMembership latest = current;
    if (ended.isEmpty()) {
      return latest == null ? List.of() : List.of(latest);
    }
    List<GroupMembership> all = new ArrayList<>(ended);
    if (latest != null) {
      all.add(latest);
    }
    return all;
  }

  @Nullable GroupMembership find(long joinRevision) {
    for (GroupMembership membership : all()) {
      if (membership.joinRevision() == joinRevision) {
        return membership;
      }
    }
    return null;
  }
}
