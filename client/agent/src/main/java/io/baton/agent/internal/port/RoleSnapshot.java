package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import java.util.List;

/**
 * What there is to say about one group's member at a moment.
 *
 * @param epoch 0: it is not active
 * @param remainingMillis for which the lease is sure to last
 * @param stopping it was active, and its onPassive has not returned
 * @param joined since the agent was started, whether or not it is in touch with the coordinators
 * @param stuck a callback has outlived its interrupt: only a new process helps
 * @param why the readiness is what it is
 * @param present everyone who is active in the group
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
    String why,
    List<ActiveMember> present) {
  public boolean isActive() {
    return epoch != 0;
  }

  /** Whether it could be active, or is. */
  boolean isReady() {
    return joined && (isActive() || readiness == Readiness.READY);
  }
}
