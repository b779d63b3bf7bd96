package io.baton.simulation.invariant;

import io.baton.coordinator.state.Session;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;

/**
 * Checks that the members of a lost site hold no lease 1.15 TTLs later, although the leader first
 * suspects its own network (protocol rule 10). A loss that overlaps another is not checked.
 */
public final class SiteFailsOverInTime extends Invariant {
  private long losses;
  private long recoveredAt;

  /** Records that the agents are about to crash, and stay down for the given time. */
  public void onSiteLost(List<SimAgent> site, long downNanos, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    long limit = cluster.setup().ttlMillis() * SimScheduler.MILLI * 115 / 100;
    long loss = ++losses;
    if (now > recoveredAt && downNanos > limit) {
      List<Long> sessions = site.stream().map(SimAgent::session).toList();
      cluster.scheduler().after(limit, () -> check(loss, sessions, cluster));
    }
    recoveredAt = Math.max(recoveredAt, now + downNanos + limit);
  }

  private void check(long loss, List<Long> sessions, SimulatedCluster cluster) {
    if (loss != losses) {
      return;
    }
    cluster.recordCase(CoverageCase.SITE_FAILED_OVER);
    SimCoordinator leader = cluster.raft().leader();
    if (leader == null) {
      recordViolation("there is no leader 1.15 TTLs after the loss of a site");
      return;
    }
    for (long id : sessions) {
      Session session = leader.state().session(id);
      if (session != null && session.holdsLeases()) {
        recordViolation("session " + id + " holds a lease 1.15 TTLs after the loss of its site");
      }
    }
  }
}
