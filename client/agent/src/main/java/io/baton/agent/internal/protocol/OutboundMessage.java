package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A message from the agent on the session stream. */
public sealed interface OutboundMessage {
  /**
   * Opens or resumes a session. This is the first message on every stream, and is never sent later.
   *
   * @param session the session to resume, or 0 to open a new one
   * @param clusterId the cluster's id, or an empty string before the first Welcome
   */
  record Open(
      String agentId,
      long streamNumber,
      long session,
      String clusterId,
      long seenRevision,
      boolean forOneCommand)
      implements OutboundMessage {}

  /**
   * Renews the session. The numbers never restart within an agent.
   *
   * @param progress the progress that has changed since the last keepalive on this stream, by group
   */
  record KeepAlive(long number, Map<String, MemberProgress> progress) implements OutboundMessage {
    public KeepAlive {
      progress = Map.copyOf(progress);
    }
  }

  /**
   * Requests a membership. The response echoes {@code joinId}.
   *
   * @param stoppedEpoch all leases of this process up to this epoch have stopped; 0 if not reported
   */
  record Join(
      long joinId,
      MemberConfig member,
      Readiness readiness,
      long stoppedEpoch,
      @Nullable LeaseClaim claim,
      boolean promising)
      implements OutboundMessage {}

  /** Ends a membership. */
  record Leave(String group, long joinRevision) implements OutboundMessage {}

  /**
   * Reports the state of one membership. Reports are level-triggered: each one carries the full
   * state, split into several messages if it is large.
   *
   * @param peersRevision the revision of the peer list that the member uses, or 0 if there is none
   * @param stoppedEpoch all leases of this process up to this epoch have stopped; 0 if not reported
   * @param expectsRestart whether the agent is closing and is expected to restart
   * @param replica the state of a replicated service's data, or null
   * @param unconfirmed the entries of {@code started} whose start has not succeeded yet
   * @param promisesEndedBelow if not 0, this process has no valid promise, and gives none to an
   *     epoch below this one
   * @param times null if no work has started yet, and in all but the last part of a report
   */
  record Report(
      String group,
      long joinRevision,
      HealthReport health,
      List<SlotEpoch> started,
      List<Lapse> lapsed,
      List<SlotEpoch> stopped,
      long peersRevision,
      long stoppedEpoch,
      boolean expectsRestart,
      Releases releases,
      @Nullable ReplicaUpdate replica,
      List<SlotEpoch> unconfirmed,
      long promisesEndedBelow,
      @Nullable WorkTimes times)
      implements OutboundMessage {
    public Report {
      started = List.copyOf(started);
      lapsed = List.copyOf(lapsed);
      stopped = List.copyOf(stopped);
      unconfirmed = List.copyOf(unconfirmed);
    }

    public Readiness readiness() {
      return health.readiness();
    }

    /** Returns this part of a report as it is sent after a wait for room in the stream. */
    Report sentAt(long now) {
      return new Report(
          group,
          joinRevision,
          health,
          started,
          lapsed,
          stopped,
          peersRevision,
          stoppedEpoch,
          expectsRestart,
          releases,
          replica,
          unconfirmed,
          promisesEndedBelow,
          times == null ? null : times.sentAt(now));
    }
  }

  /**
   * The part of a report that concerns graceful releases.
   *
   * @param releasing the leases that the agent releases gracefully on its own initiative
   * @param demoting the leases that are still stopping for a request that was withdrawn
   * @param forced the stopped leases whose work did not finish by itself
   */
  record Releases(List<Lapse> releasing, List<SlotEpoch> demoting, List<ForcedStop> forced) {
    public Releases {
      releasing = List.copyOf(releasing);
      demoting = List.copyOf(demoting);
      forced = List.copyOf(forced);
    }
  }

  /** Identifies a lease. */
  record SlotEpoch(int slot, long epoch) {}

  /** A lease whose work was interrupted, or failed to stop cleanly. */
  record ForcedStop(int slot, long epoch, String detail) {}

  /** A lease that the agent ended on its own initiative. */
  record Lapse(int slot, long epoch, Cause cause, String detail) {
    private static final Set<Cause> CAUSES =
        EnumSet.of(
            Cause.DEADLINE,
            Cause.PROMOTION_FAILED,
            Cause.PROMOTION_TIMEOUT,
            Cause.RESIGNED,
            Cause.CLOSING,
            Cause.LOST,
            Cause.FAILED);

    /**
     * Returns whether this is a cause for which the agent itself ends a lease, and so must report
     * the end (protocol rule 14).
     */
    static boolean isLapseCause(Cause cause) {
      return CAUSES.contains(cause);
    }
  }

  /**
   * Requests a lock.
   *
   * @param minHoldMillis the minimum hold time, during which no other claim is granted if the
   *     session ends while the lock is held
   * @param job the request about the job of this name, or null for a plain lock
   * @param persistMillis for how long after the grant the claim outlives its session, or 0
   */
  record Acquire(
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long minHoldMillis,
      boolean waits,
      @Nullable JobRequest job,
      long persistMillis)
      implements OutboundMessage {}

  /** Restarts the times of a persistent claim. */
  record ExtendLock(
      String group, long number, long extension, long persistMillis, long minHoldMillis)
      implements OutboundMessage {}

  /**
   * Releases a lock, or stops waiting for it.
   *
   * @param result the result of a job's run, or null for a plain lock
   */
  record Release(String group, long number, long minHoldMillis, @Nullable JobResult result)
      implements OutboundMessage {}

  /** Closes the session gracefully. */
  record CloseSession() implements OutboundMessage {}
}
