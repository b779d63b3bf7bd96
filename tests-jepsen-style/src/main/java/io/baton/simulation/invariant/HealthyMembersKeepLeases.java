package io.baton.simulation.invariant;

import io.baton.agent.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;

/**
 * Checks that coordinator failures do not cost healthy members their leases (guarantee 5, and protocol rules 6, 9 and 10). It applies only to scenarios in which agents and their links are healthy.
 * <p>The loss of one coordinator must not deactivate or expire any member. After an outage of all coordinators, or a partition between the leader and all agents, no member may be expired before it has had time to reconnect.
 */
public final class HealthyMembersKeepLeases extends Invariant {
  /**
   * The time that agents have to become active again after an outage of all coordinators.
   */
  private static final long RECOVERY = 20 * SimScheduler.SECOND;

  private final boolean promised;

  /**
   * The time after an outage during which no member may be expired. It is slightly shorter than a new leader's grace period.
   */
  private static final long GRACE = 3 * SimScheduler.SECOND / 2;

  private long allStruckUntil = -RECOVERY;

  public HealthyMembersKeepLeases(boolean promised) {
    this.promised = promised;
  }

  public void allStruck(long untilNanos) {
    allStruckUntil = Math.max(allStruckUntil, untilNanos);
  }

  /**
   * Records a partition between the leader and all agents. No member may be expired during the partition, but there is no grace period after it.
   */
  public void leaderUnheard(long untilNanos) {
    allStruck(untilNanos - GRACE);
  }

  /**
   * Allows the leader to expire sessions for a limited time, starting now.
   */
  public void mayExpire(long now) {
    allStruckUntil = now - GRACE;
  }

  public void happened(HistoryEvent event, long now) {
    boolean expired = event.cause() == io.baton.coordinator.state.model.Cause.SESSION_EXPIRED;
    boolean returning = now > allStruckUntil + GRACE && now < allStruckUntil + RECOVERY;
    if (promised && expired && !returning && event.type() == HistoryEvent.Type.MEMBER_GONE) {
      violated(event.member() + " was expired although the member and its links were healthy");
    }
  }

  public void ended(SimAgent agent, Cause cause, long now) {
    if (promised && now > allStruckUntil + RECOVERY) {
      violated(
          agent.id() + " stopped being active (" + cause + "), although only a coordinator was lost");
    }
  }
}
