package io.baton.simulation;

import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.Release;

/**
 * No slot is stuck in a release. While a leader and a majority are well, a request ends at {@code
 * demote-deadline}, and so does the stop that goes on after an abort. If the holder is connected, a
 * release that it started ends by the holder's own deadline, and a holder whose request was
 * withdrawn resumes work or reports that it is still stopping.
 */
final class ReleasesEndInTime extends Invariant {
  /** Both drift bounds, and lease time that the leader loses to an occasional slow round. */
  private static final double SLOW = 1.05;

  /** For ticks, and rounds on slow disks and links. */
  private static final long SLACK = 2 * Scheduler.SECOND;

  /** Checks a lease that stands, ten times a second. */
  void look(LeaseStory lease, GroupSpec spec, long specChangedAt, Health health, World world) {
    Cause release = lease.release;
    long from =
        Math.max(
            Math.max(lease.changedAt, specChangedAt),
            Math.max(health.wellSince(), health.readyAt()));
    long heard = Math.max(from, health.servedSince(lease.session));
    long now = world.scheduler().now();
    long demote = spec.demoteMillis() * Scheduler.MILLI;
    if (release == null) {
      Work work = lease.work;
      if (work != null
          && !work.isGivenUp()
          && work.tenure.isReleaseRequested()
          && now - heard > SLACK + Keepalive.nanos(spec)) {
        violated(lease + " admits no work, but no release is pending");
      }
    } else if (!Release.isVoluntary(release)) {
      if (now - from > demote * SLOW + SLACK) {
        violated(
            "the release (%s) of %s is still pending after %d ms"
                .formatted(release, lease, (now - from) / Scheduler.MILLI));
      }
    } else if (now - heard > ownDeadline(lease, demote) * SLOW + SLACK) {
      violated(
          "the holder is still releasing (%s) %s after %d ms"
              .formatted(release, lease, (now - heard) / Scheduler.MILLI));
    }
  }

  /** A close that follows a resignation replaces its deadline. */
  private static long ownDeadline(LeaseStory lease, long demote) {
    boolean closing = lease.work != null && lease.work.agentClosing;
    return closing
        ? Versions.LONGEST_DEMOTE_MILLIS * Scheduler.MILLI + SimAgent.LONGEST_CLOSE
        : demote;
  }
}
