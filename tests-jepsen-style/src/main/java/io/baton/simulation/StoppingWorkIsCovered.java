package io.baton.simulation;

import io.baton.agent.internal.protocol.Tenure;

/**
 * Work that is stopping never overlaps a successor. For as long as {@code Lease.remainingToStop()}
 * lets it run, its lease cannot end and nobody else starts the slot. {@link BeliefIsCovered} checks
 * the same for the time before onPassive is due.
 */
final class StoppingWorkIsCovered extends Invariant {
  private final BeliefIsCovered leases;

  StoppingWorkIsCovered(BeliefIsCovered leases) {
    this.leases = leases;
  }

  /** Checks an agent that has just acted, or whose lease has just ended. */
  void look(SimAgent agent, Work work, LeaseStory lease, World world) {
    if (mayStillRun(agent, work, lease, world)) {
      long until = agent.trueStopOf(work.tenure);
      if (!leases.covers(work.epoch(), until)) {
        violated(
            "%s may stop until %d ms, but %s %s"
                .formatted(
                    agent.id(),
                    until / Scheduler.MILLI,
                    lease,
                    lease.ended ? "has ended" : "may end earlier"));
      }
    }
  }

  /** Another process calls onActive for the slot of this work. */
  void succeeded(SimAgent agent, Work work, LeaseStory lease, SimAgent successor, World world) {
    if (mayStillRun(agent, work, lease, world)) {
      violated(successor.id() + " starts while " + lease + " is still stopping");
    }
  }

  private static boolean mayStillRun(SimAgent agent, Work work, LeaseStory lease, World world) {
    return work.tenure.phase() == Tenure.Phase.STOPPING
        && agent.handlesReleaseRequests()
        && !lease.fenced
        && world.promisesOneHolder(lease.slot.group())
        && work.tenure.remainingToStopAt(agent.nanos()) > 0;
  }
}
