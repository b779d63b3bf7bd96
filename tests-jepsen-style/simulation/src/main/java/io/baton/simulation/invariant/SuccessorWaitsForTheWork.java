package io.baton.simulation.invariant;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.testing.checks.RunsOnce;

/**
 * Checks that no successor starts beside work that is still running, except in the cases that the
 * guarantees page lists. It goes by what the service does, whatever its lease says: a task may
 * ignore its interrupt, and the work goes on if {@code onPassive} throws.
 */
public final class SuccessorWaitsForTheWork extends Invariant {
  /** Handles a call to {@code onActive}, while another process still works under {@code lease}. */
  public void onOverlap(
      SimAgent agent,
      LeaseWork work,
      LeaseHistory lease,
      RunsOnce.Period successor,
      SimulatedCluster cluster) {
    cluster.recordCase(CoverageCase.WORK_OVERLAPPED);
    if (agent.isFull() && !work.taskFailed && cluster.guaranteesOneHolder(lease.slot.group())) {
      long now = cluster.scheduler().now();
      RunsOnce.Period running = new RunsOnce.Period(agent.id(), lease.epoch, now, now + 1);
      recordIfPresent(RunsOnce.checkStop(lease.slot, running, lease.revocation, successor, 0));
    }
  }
}
