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
 * Rules 6, 7 and 18: a leader wants nobody expired before the TTL, and nobody superseded before two
 * keepalive intervals, have passed since its own note of the last renewal; time in which its
 * process did not run or its rounds did not come back does not count. A verdict that a renewal or
 * another spec has overtaken was right when it was made, and {@code apply} refuses it.
 */
public final class NoEarlyExpiry extends Invariant {
  /** Clocks run up to half a percent fast, and an interval has no drift bound of its own. */
  private static final double FAST = 0.99;

  private final TrueRenewalTimes notes;

  /** The revision of each group's spec at the last takeover, by leader and group. */
  private final Map<String, Long> specs = new HashMap<>();

  public NoEarlyExpiry(TrueRenewalTimes notes) {
    this.notes = notes;
  }

  /**
   * A leader puts a command into a round.
   *
   * @param readyAt when it became ready
   */
  public void proposed(
      SimCoordinator leader,
      Command command,
      ClusterState state,
      long readyAt,
      SimulatedCluster world) {
    if (!world.withinDrift()) {
      return;
    }
    if (command instanceof LeaderCommand.Expire expire) {
      Group group = state.group(expire.group());
      if (group != null && group.info().specRevision() == expire.specRevision()) {
        long ttl = group.info().spec().ttlMillis() * SimScheduler.MILLI;
        judge(leader, "expired", expire.session(), expire.renewalNumber(), 0, ttl, world);
      }
    } else if (command instanceof LeaderCommand.Takeover takeover) {
      Session session = state.session(takeover.session());
      if (session != null && !session.memberships().isEmpty()) {
        String name = session.memberships().keySet().iterator().next();
        Group group = state.group(name);
        long interval =
            group == null || isNewSpec(leader, group)
                ? 0
                : KeepaliveInterval.nanos(group.info().spec());
        judge(
            leader,
            "superseded",
            takeover.session(),
            takeover.renewalNumber(),
            readyAt,
            2 * interval,
            world);
      }
    }
  }

  /** A takeover doesn't say by which spec its leader waited. */
  private boolean isNewSpec(SimCoordinator leader, Group group) {
    long revision = group.info().specRevision();
    Long before = specs.put(leader.id() + " " + group.info().name(), revision);
    return before == null || before != revision;
  }

  private void judge(
      SimCoordinator leader,
      String what,
      long session,
      long renewalNumber,
      long notBefore,
      long due,
      SimulatedCluster world) {
    TrueRenewalTimes.Note note = notes.of(leader, session);
    if (note.number() > renewalNumber) {
      return;
    }
    long now = world.scheduler().now();
    long lost = Math.max(0, notes.lost(leader) - note.lost() - SimulatedCluster.LOOK_EVERY);
    world.covered(CoverageCase.VERDICT_AFTER_LOST_TIME, lost > SimScheduler.SECOND / 2);
    long counted = Math.min(now - note.at() - lost, now - notBefore);
    if (counted < due * FAST) {
      violated(
          leader.id()
              + " wants session "
              + session
              + " "
              + what
              + " after "
              + counted / SimScheduler.MILLI
              + " ms that count, not "
              + due / SimScheduler.MILLI);
    }
  }
}
