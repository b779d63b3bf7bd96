package io.baton.simulation.invariant;

import io.baton.agent.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;

/**
 * Checks that coordinator failures do not cost healthy members their leases (guarantee 5, and
 * protocol rules 6, 9 and 10). It applies only to scenarios in which agents and their links are
 * healthy.
 *
 * <p>The loss of one coordinator must not deactivate or expire any member. After an outage of all
 * coordinators, or a partition between the leader and all agents, no member may be expired before
 * it has had time to reconnect.
 */
public final class HealthyMembersKeepLeases extends Invariant {
  /** The time that agents have to become active again after an outage of all coordinators. */
  private static final long RECOVERY_NANOS = 20 * SimScheduler.SECOND;

  private final boolean enabled;

  /**
   * The time after an outage during which no member may be expired. It is slightly shorter than a
   * new leader's grace period.
   */
  private static final long GRACE_NANOS = 3 * SimScheduler.SECOND / 2;

  private long outageEnd = -RECOVERY_NANOS;

  /** The member that may be expired during the latest outage, or an empty string. */
  private String unprotected = "";

  public HealthyMembersKeepLeases(boolean enabled) {
    this.enabled = enabled;
  }

  public void onBlackout(long untilNanos) {
    outageEnd = Math.max(outageEnd, untilNanos);
    unprotected = "";
  }

  /**
   * Records a partition between the leader and all agents. No member may be expired during the
   * partition, but there is no grace period after it. The exception is the only member whose agent
   * uses neither extensions nor relays, because protocol rule 10 needs two of those.
   */
  public void onLeaderCutOff(long untilNanos, List<String> withoutRelays) {
    onBlackout(untilNanos - GRACE_NANOS);
    unprotected = withoutRelays.size() == 1 ? withoutRelays.get(0) : "";
  }

  /** Allows the leader to expire sessions for a limited time, starting now. */
  public void allowExpiry(long now) {
    outageEnd = now - GRACE_NANOS;
  }

  public void onEvent(HistoryEvent event, long now) {
    boolean recovering =
        (now > outageEnd + GRACE_NANOS || event.member().equals(unprotected))
            && now < outageEnd + RECOVERY_NANOS;
    if (enabled && !recovering && event.type() == HistoryEvent.Type.MEMBER_GONE) {
      recordViolation(
          event.member() + " was expired although the member and its links were healthy");
    }
  }

  public void onPassive(SimAgent agent, Cause cause, long now) {
    if (enabled && now > outageEnd + RECOVERY_NANOS) {
      recordViolation(
          agent.id()
              + " stopped being active ("
              + cause
              + "), although only a coordinator was lost");
    }
  }
}
