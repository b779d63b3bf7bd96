package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.tracking.LeaseHistory;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that the agent neither freezes a lease that is being released nor interrupts its work, as
 * long as the coordinators renew the lease and their acknowledgements arrive. It may interrupt the
 * work at {@code demote-deadline}. It may cut its own release short: that of a failed task at
 * {@code demote-deadline}, and a close shortly before its timeout.
 */
public final class StoppingWorkIsNotInterrupted extends Invariant {
  private final Set<Long> frozen = new HashSet<>();

  /** Checks an agent that has just processed an input. */
  public void check(SimAgent agent, LeaseWork work, LeaseHistory lease) {
    LeaseLifecycle lifecycle = work.lifecycle;
    if (!lifecycle.isReleaseRequested()) {
      return;
    }
    // A stop stays overdue if an operator raises demote-deadline afterwards.
    work.overdue |= isResignationOverdue(agent, work);
    boolean outOfTime =
        lifecycle.isRenewed()
            ? lifecycle.remainingToStopAt(agent.nanos()) == 0
            : frozen.add(work.epoch());
    if (outOfTime
        && hasTime(agent, work, lease)
        && agent.nanos() < membership(agent, work).confirmations().until()) {
      recordViolation(agent.id() + " stops renewing " + lease + ", which is still confirmed");
    }
  }

  public void onInterrupted(
      SimAgent agent, LeaseWork work, LeaseHistory lease, SimulatedCluster cluster) {
    if (!work.lifecycle.isReleaseRequested()) {
      return;
    }
    cluster.recordCase(CoverageCase.RELEASE_INTERRUPTED);
    if (work.lifecycle.isRenewed()
        && hasTime(agent, work, lease)
        && !hasOverdueWork(agent, membership(agent, work))
        && !blocksFrozenLease(membership(agent, work))) {
      recordViolation(agent.id() + " interrupts the work of " + lease + ", which still has time");
    }
  }

  /**
   * Returns whether the work is still entitled to finish undisturbed. A lease that has not started
   * is subject to the promote deadline instead.
   */
  private static boolean hasTime(SimAgent agent, LeaseWork work, LeaseHistory lease) {
    return lease.isInForce()
        && lease.started
        && !work.serviceFailed
        && !membership(agent, work).isNearCloseTimeout()
        && !(work.taskFailed && isResignationOverdue(agent, work));
  }

  /** One call may stop several slots, and is interrupted for the first one that is overdue. */
  private static boolean hasOverdueWork(SimAgent agent, SimMembership membership) {
    return membership.work().unfinished().stream()
        .anyMatch(work -> work.overdue || isResignationOverdue(agent, work));
  }

  private static boolean isResignationOverdue(SimAgent agent, LeaseWork work) {
    return agent.nanos() - work.lifecycle.demoteNanos() >= work.resignedAt;
  }

  /**
   * Returns whether the membership has unfinished work under a lease that is no longer renewed. Its
   * callbacks run one at a time, and such a lease cannot wait.
   */
  private static boolean blocksFrozenLease(SimMembership membership) {
    return membership.work().unfinished().stream().anyMatch(other -> !other.lifecycle.isRenewed());
  }

  private static SimMembership membership(SimAgent agent, LeaseWork work) {
    return agent.membership(work.lifecycle.group());
  }
}
