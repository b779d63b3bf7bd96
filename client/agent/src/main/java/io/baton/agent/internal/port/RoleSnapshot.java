package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import java.util.List;
import java.util.Optional;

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
 * @param broken whether the agent cannot recover from an error
 * @param crashLooping whether the service fails soon after each start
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
    boolean broken,
    boolean crashLooping,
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

  /**
   * Returns why the member should be replaced, if it should. Without coordinators, services fail
   * for reasons that no replacement cures, and all at once, so only a stuck callback counts then.
   */
  Optional<String> defect() {
    if (broken) {
      return Optional.of("the agent cannot recover from an error");
    } else if (stuck) {
      return Optional.of("a callback has not returned although it was interrupted");
    } else if (!connected) {
      return Optional.empty();
    } else if (crashLooping) {
      return Optional.of("the service fails soon after each start");
    }
    return readiness == Readiness.UNHEALTHY ? Optional.of(reason) : Optional.empty();
  }
}
