package io.baton.simulation.invariant;

import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;

/**
 * Checks that a lease never becomes valid again once {@code onPassive} has begun, even if the
 * handover is aborted.
 */
public final class StoppedEpochIsNeverRevived extends Invariant {
  /** Checks an agent that has just processed an input. */
  public void check(SimAgent agent, LeaseWork work) {
    if (work.onPassiveBegan && work.lifecycle.isHeldAt(agent.nanos())) {
      recordViolation(
          agent.id() + " holds epoch " + work.epoch() + " again after onPassive has begun");
    }
  }
}
