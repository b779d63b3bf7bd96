package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.LeaseHistory;

/**
 * Checks that work that is stopping never overlaps with a successor. For as long as {@code
 * Lease.remainingToStop()} lets the work run, the work must be <em>covered</em>, which means that
 * its lease cannot end and no other member starts the slot. {@link ValidLeaseIsCovered} checks the
 * same for the time before {@code onPassive} is due.
 */
public final class StoppingWorkIsCovered extends Invariant {
  private final ValidLeaseIsCovered leases;

  public StoppingWorkIsCovered(ValidLeaseIsCovered leases) {
    this.leases = leases;
  }

  /** Checks an agent that has just processed an input, or whose lease has just ended. */
  public void check(SimAgent agent, LeaseWork work, LeaseHistory lease, SimulatedCluster cluster) {
    if (mayStillRun(agent, work, lease, cluster)) {
      long until = agent.trueStopOf(work.lifecycle);
      if (!leases.covers(work.epoch(), until)) {
        recordViolation(
            "%s may keep stopping until %d ms, but %s %s"
                .formatted(
                    agent.id(),
                    until / SimScheduler.MILLI,
                    lease,
                    lease.ended ? "has ended" : "may end earlier"));
      }
    }
  }

  /** Checks the work when another process calls {@code onActive} for the same slot. */
  public void onSuccessorStarted(
      SimAgent agent,
      LeaseWork work,
      LeaseHistory lease,
      SimAgent successor,
      SimulatedCluster cluster) {
    if (mayStillRun(agent, work, lease, cluster)) {
      recordViolation(successor.id() + " starts while " + lease + " is still stopping");
    }
  }

  private static boolean mayStillRun(
      SimAgent agent, LeaseWork work, LeaseHistory lease, SimulatedCluster cluster) {
    return work.lifecycle.phase() == LeaseLifecycle.Phase.STOPPING
        && !lease.fenced
        && cluster.guaranteesOneHolder(lease.slot.group())
        && work.lifecycle.remainingToStopAt(agent.nanos()) > 0;
  }
}
