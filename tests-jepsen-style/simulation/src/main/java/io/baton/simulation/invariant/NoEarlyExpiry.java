package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.KeepaliveInterval;
import io.baton.simulation.tracking.TrueRenewalTimes;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a leader does not propose an expiry or a takeover too early (protocol rules 6, 7 and
 * 18). An expiry requires the TTL to have passed since the leader applied the session's last
 * renewal, and a takeover requires two keepalive intervals. A session's interval is the shortest
 * one among its groups. Time during which the leader was paused or could not commit does not count.
 *
 * <p>A proposal that a renewal or a spec change has since overtaken is not checked. It was correct
 * when it was decided, and it is rejected when it is applied.
 */
public final class NoEarlyExpiry extends Invariant {
  /**
   * The tolerance for clocks, which run up to 0.5% fast. The keepalive interval has no drift bound
   * of its own.
   */
  private static final double CLOCK_TOLERANCE = 0.99;

  private final TrueRenewalTimes renewalTimes;

  /** The revision of each group's spec at the last takeover, by leader and group. */
  private final Map<String, Long> specs = new HashMap<>();

  public NoEarlyExpiry(TrueRenewalTimes renewalTimes) {
    this.renewalTimes = renewalTimes;
  }

  /**
   * Checks a command that a leader adds to a round.
   *
   * @param readyAt the time at which the leader became ready
   */
  public void onProposal(
      SimCoordinator leader,
      Command command,
      ClusterState state,
      long readyAt,
      SimulatedCluster cluster) {
    if (!cluster.isWithinDriftBound()) {
      return;
    }
    if (command instanceof LeaderCommand.Expire expire) {
      Group group = state.group(expire.group());
      if (group != null && group.info().specRevision() == expire.specRevision()) {
        long ttl = group.info().spec().ttlMillis() * SimScheduler.MILLI;
        checkElapsed(leader, "expired", expire.session(), expire.renewalNumber(), 0, ttl, cluster);
      }
    } else if (command instanceof LeaderCommand.Takeover takeover) {
      Session session = state.session(takeover.session());
      if (session != null && !session.memberships().isEmpty()) {
        long interval =
            session.memberships().keySet().stream()
                .map(state::group)
                .mapToLong(group ->
                    group == null || isNewSpec(leader, group)
                        ? 0
                        : KeepaliveInterval.nanos(group.info().spec()))
                .min()
                .orElseThrow();
        checkElapsed(
            leader,
            "superseded",
            takeover.session(),
            takeover.renewalNumber(),
            readyAt,
            2 * interval,
            cluster);
      }
    }
  }

  /**
   * Returns whether the group's spec may have changed since this leader's last takeover. A takeover
   * does not record which spec determined the leader's wait.
   */
  private boolean isNewSpec(SimCoordinator leader, Group group) {
    long revision = group.info().specRevision();
    Long before = specs.put(leader.id() + " " + group.info().name(), revision);
    return before == null || before != revision;
  }

  private void checkElapsed(
      SimCoordinator leader,
      String action,
      long session,
      long renewalNumber,
      long notBefore,
      long requiredNanos,
      SimulatedCluster cluster) {
    TrueRenewalTimes.AppliedRenewal renewal = renewalTimes.of(leader, session);
    if (renewal.number() > renewalNumber) {
      return;
    }
    long now = cluster.scheduler().now();
    long lost =
        Math.max(
            0,
            renewalTimes.stalledNanos(leader)
                - renewal.stalledNanos()
                - SimulatedCluster.CHECK_INTERVAL_NANOS);
    cluster.recordCase(CoverageCase.VERDICT_AFTER_LOST_TIME, lost > SimScheduler.SECOND / 2);
    long elapsedNanos = Math.min(now - renewal.at() - lost, now - notBefore);
    if (elapsedNanos < requiredNanos * CLOCK_TOLERANCE) {
      recordViolation(
          leader.id()
              + " proposed that session "
              + session
              + " be "
              + action
              + " after "
              + elapsedNanos / SimScheduler.MILLI
              + " ms of lease time, but must wait "
              + requiredNanos / SimScheduler.MILLI
              + " ms");
    }
  }
}
