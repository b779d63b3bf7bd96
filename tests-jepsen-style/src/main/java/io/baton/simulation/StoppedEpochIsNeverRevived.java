package io.baton.simulation;

/** Once onPassive has begun, the lease is never valid again, even if the handover is aborted. */
final class StoppedEpochIsNeverRevived extends Invariant {
  /** Checks an agent that has just acted. */
  void look(SimAgent agent, Work work) {
    if (work.onPassiveBegan && work.tenure.isHeldAt(agent.nanos())) {
      violated(agent.id() + " holds epoch " + work.epoch() + " again after onPassive has begun");
    }
  }
}
