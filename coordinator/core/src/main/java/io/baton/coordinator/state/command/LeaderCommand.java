package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FeatureLevel;

/** A command that one of the leader's own tasks proposes, usually because a deadline has passed. */
public sealed interface LeaderCommand extends Command {
  /**
   * Records that the leader lost most of its sessions at once. The leader assumes that it is at
   * fault itself, and transfers leadership after this command (protocol rule 10).
   */
  record SuspectSelf(String coordinator, long term, int lost, int renewed)
      implements LeaderCommand {}

  /**
   * Reports that the old TTL has elapsed since a group's TTL was lowered. Until then nothing in the
   * group expires, because an agent may still use the old TTL (protocol rule 8).
   */
  record Settle(String group, long specRevision) implements LeaderCommand {}

  /**
   * Expires a session in a group after it has been silent for the group's TTL. Rejected if the
   * session has been renewed or the spec has changed in the meantime (protocol rule 7).
   *
   * @param silentMillis how long the session was silent by the leader's lease clock, for display
   *     only; 0 if not reported
   */
  record Expire(
      long session, String group, long renewalNumber, long specRevision, long silentMillis)
      implements LeaderCommand {
    /**
     * Returns this command without {@code silentMillis}, so that repeated proposals compare equal.
     */
    public Expire withoutSilentMillis() {
      return new Expire(session, group, renewalNumber, specRevision, 0);
    }
  }

  /**
   * Expires a session that has no memberships or leases and has been silent for the cluster's
   * default TTL.
   */
  record ExpireSession(long session, long renewalNumber) implements LeaderCommand {}

  /**
   * Supersedes a silent session, so that a new incarnation can take its place. Rejected if the
   * session has been renewed in the meantime (protocol rule 18).
   */
  record Takeover(long session, long renewalNumber) implements LeaderCommand {}

  /** Ends a revoked lease whose holder did not report a stop within the TTL (protocol rule 16). */
  record ForceFree(String group, int slot, long epoch, long revokedRevision, long specRevision)
      implements LeaderCommand {}

  /**
   * Expires a session in a group because its connection broke and it did not reconnect within the
   * group's {@code disconnect-grace}. Only leaders up to 0.6.0 propose it. Rejected if the session
   * has been renewed or the spec has changed in the meantime.
   *
   * @param silentMillis how long the session was silent by the leader's lease clock, for display
   *     only; 0 if not reported
   */
  record Disconnected(
      long session, String group, long renewalNumber, long specRevision, long silentMillis)
      implements LeaderCommand {}

  /**
   * Reports that a {@link PendingDelay} has elapsed. Rejected if the delay has been ended or
   * replaced in the meantime.
   */
  record WaitOver(String group, PendingDelay.Kind kind, long number, long revision)
      implements LeaderCommand {}

  /**
   * Discards the oldest page of a retained history because it has expired. Rejected if that page is
   * no longer the oldest.
   */
  record Forget(String group, long pageRevision) implements LeaderCommand {}

  /**
   * The holder has not released its lease within {@code demote-deadline}. Rejected if that release
   * is over, or if the spec, and so possibly the deadline, has changed.
   *
   * @param awaitsStop whether to keep waiting for the holder's stop instead of revoking the lease
   */
  record ReleaseOverdue(
      String group, int slot, long waitRevision, long specRevision, boolean awaitsStop)
      implements LeaderCommand {
    @Override
    public int neededLevel() {
      return awaitsStop ? FeatureLevel.SEVENTH : FeatureLevel.FIRST;
    }
  }

  /**
   * Reports that an hour has passed since the previous sweep, so that unused names age and end.
   *
   * @param hour the number of this sweep
   */
  record Sweep(int hour) implements LeaderCommand {}
}
