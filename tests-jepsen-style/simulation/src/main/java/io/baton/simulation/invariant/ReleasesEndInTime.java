package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.RollingUpgrades;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.KeepaliveInterval;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;

/**
 * Checks that no slot is stuck in a release. While the leader and a majority are healthy, a release
 * request ends at {@code demote-deadline}, and so does a stop that continues after an abort. With
 * {@code deadlines: progress}, that time counts from the last progress. If the holder is connected,
 * a release that it started ends by the holder's own deadline, and a holder whose request was
 * withdrawn resumes work or reports that it is still stopping.
 */
public final class ReleasesEndInTime extends Invariant {
  /**
   * The tolerance for both drift bounds, and for lease time that the leader loses to an occasional
   * slow round.
   */
  private static final double CLOCK_TOLERANCE = 1.05;

  /** The allowance for ticks, and for rounds on slow disks and links. */
  private static final long SLACK_NANOS = 2 * SimScheduler.SECOND;

  /** Checks a lease that is neither revoked nor ended. Called ten times a second. */
  public void check(
      LeaseHistory lease,
      GroupSpec spec,
      long specChangedAt,
      HealthTracker health,
      SimulatedCluster cluster) {
    ChangeCause release = lease.release;
    long from =
        Math.max(
            Math.max(lease.changedAt, specChangedAt),
            Math.max(health.healthySince(), health.readyAt()));
    long connectedSince = Math.max(from, health.connectedSince(lease.session));
    long now = cluster.scheduler().now();
    long demote = spec.demoteMillis() * SimScheduler.MILLI;
    if (release == null) {
      LeaseWork work = lease.work;
      if (work != null
          && !work.isGivenUp()
          && work.lifecycle.isReleaseRequested()
          && now - connectedSince > SLACK_NANOS + KeepaliveInterval.nanos(spec)) {
        recordViolation(lease + " admits no work, but no release is pending");
      }
    } else if (!LeaseMoveClassifier.isVoluntary(release)) {
      if (now - from > demote * CLOCK_TOLERANCE + SLACK_NANOS) {
        recordViolation(
            "the release (%s) of %s is still pending after %d ms"
                .formatted(release, lease, (now - from) / SimScheduler.MILLI));
      }
    } else if (now - connectedSince > ownDeadline(lease, demote) * CLOCK_TOLERANCE + SLACK_NANOS) {
      recordViolation(
          "the holder is still releasing (%s) %s after %d ms"
              .formatted(release, lease, (now - connectedSince) / SimScheduler.MILLI));
    }
  }

  /**
   * Returns the time limit for a release that the holder started. A close that follows a
   * resignation replaces the resignation's deadline.
   */
  private static long ownDeadline(LeaseHistory lease, long demote) {
    boolean closing = lease.work != null && lease.work.agentClosing;
    return closing
        ? RollingUpgrades.LONGEST_DEMOTE_MILLIS * SimScheduler.MILLI + SimAgent.LONGEST_CLOSE
        : demote;
  }
}
