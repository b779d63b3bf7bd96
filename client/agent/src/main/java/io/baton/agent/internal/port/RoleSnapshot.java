package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import java.util.List;

/**
 * The state of a member in one group at a point in time.
 *
 * @param epoch the lease's epoch, or 0 if the member is not active
 * @param remainingMillis how long the lease is guaranteed to stay valid
 * @param stopping whether the member was active, and its {@code onPassive} has not returned yet
 * @param joined whether the member has joined since the agent started, even if it is disconnected
 *     now
 * @param stuck whether a callback is still running after it was interrupted, so that only a restart
 *     helps
 * @param reason the reason for the readiness
 * @param activeMembers all active members of the group
 */
public record RoleSnapshot(
    String group,
    String member,
    long epoch,
    long remainingMillis,
    boolean stopping,
    boolean joined,
    boolean connected,
    boolean stuck,
    Readiness readiness,
    String reason,
    List<ActiveMember> activeMembers) {
  public boolean isActive() {
    return epoch != 0;
  }

  /** Returns whether the member is active, or could become active. */
  boolean isReady() {
    return joined && (isActive() || readiness == Readiness.READY);
  }
}
