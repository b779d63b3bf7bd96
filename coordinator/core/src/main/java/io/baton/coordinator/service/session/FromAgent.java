package io.baton.coordinator.service.session;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.incident.WorkTimes;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaReport;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed and validated message from an agent's stream. The first message of a stream is an {@link
 * OpenRequest} instead.
 */
public sealed interface FromAgent {
  /**
   * Renews the session. Each coordinator records when it applied the renewal (protocol rule 5).
   *
   * @param number a sequence number that is never reset during the agent's lifetime
   * @param progress the replication progress of the agent's members, by group; a missing group is
   *     unchanged
   * @param replicas the state of the members' copies of the data, by group
   */
  record KeepAlive(
      long number, Map<String, ReplicationProgress> progress, Map<String, ReplicaReport> replicas)
      implements FromAgent {}

  /** Requests membership in a group. The response echoes {@code joinId}. */
  record Join(
      long joinId,
      String group,
      String member,
      String incarnation,
      String directory,
      List<String> deadIncarnations,
      String address,
      Map<String, String> metadata,
      MemberLocation site,
      boolean sharesOut,
      boolean runsChecks,
      MemberReadiness readiness,
      long stoppedEpoch,
      boolean handlesReleaseRequests,
      @Nullable LeaseClaim claim,
      boolean promising)
      implements FromAgent {
    /** Returns the join command for a session. */
    public AgentCommand.Join command(long session) {
      return new AgentCommand.Join(
          session,
          group,
          member,
          incarnation,
          directory,
          deadIncarnations,
          address,
          metadata,
          site,
          sharesOut,
          runsChecks && claim == null, // A claimant is running the checks already.
          readiness,
          stoppedEpoch,
          handlesReleaseRequests);
    }
  }

  /** Ends a membership. */
  record Leave(String group, long joinRevision) implements FromAgent {}

  /**
   * The state of one membership as the agent sees it. Every report contains the full state, not
   * only the changes.
   *
   * @param peersRevision the revision of the peer list that the agent uses, or 0 if it has none
   * @param stoppedEpoch the epoch up to which all of this process's leases have stopped, or 0 if
   *     not reported
   * @param returns whether the agent is shutting down and is expected to return
   * @param releases the state of its graceful releases
   * @param replica the state of the member's copy of the data, or null if not reported
   * @param inSync the proposed in-sync set, or null if there is no proposal
   * @param unconfirmed the started leases whose work has not yet run for long enough
   * @param obstacle why the member cannot take over, or null
   * @param promisesEndedBelow if not 0, the member has no valid promise, and gives none to an epoch
   *     below this one
   * @param evidence what the readiness follows from, or null for an agent of 0.6.0
   * @param work when the work last stopped and started, or null if that is not reported
   */
  record Report(
      String group,
      long joinRevision,
      MemberReadiness readiness,
      String readinessDetail,
      List<SlotEpoch> started,
      List<Lapse> lapsed,
      List<SlotEpoch> stopped,
      long peersRevision,
      long stoppedEpoch,
      boolean returns,
      Releases releases,
      @Nullable ReplicaReport replica,
      @Nullable InSyncSet inSync,
      Set<SlotEpoch> unconfirmed,
      @Nullable Obstacle obstacle,
      long promisesEndedBelow,
      @Nullable Evidence evidence,
      @Nullable WorkAges work)
      implements FromAgent {}

  /** The {@link WorkTimes} of a report, each as its age when the agent sent the report. */
  record WorkAges(
      long stopEpoch,
      OptionalLong lastWorkedMillis,
      long stoppedMillis,
      long startEpoch,
      long startedMillis,
      long startUncertaintyMillis) {
    /**
     * Returns the times of a report that arrives now, which makes the member's clock irrelevant.
     */
    public WorkTimes before(long nowMillis) {
      return new WorkTimes(
          stopEpoch,
          lastWorkedMillis.isEmpty() ? 0 : Math.max(1, nowMillis - lastWorkedMillis.getAsLong()),
          Math.max(1, nowMillis - stoppedMillis),
          startEpoch,
          Math.max(1, nowMillis - startedMillis),
          startUncertaintyMillis);
    }
  }

  /**
   * The part of a report that concerns graceful releases.
   *
   * @param handlesRequests whether the agent obeys release requests
   * @param releasing leases that it is still stopping without a pending request
   * @param forced the reason for each stop that was forced
   */
  record Releases(boolean handlesRequests, List<Lapse> releasing, Map<SlotEpoch, String> forced) {
    /** The value for an agent that does not support graceful releases. */
    public static final Releases NONE = new Releases(false, List.of(), Map.of());
  }

  /** Requests a lock; see {@link LockCommand.Acquire}. */
  record Acquire(
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long restMillis,
      boolean waits,
      long persistMillis)
      implements FromAgent {
    LockCommand.Acquire command(long session) {
      return new LockCommand.Acquire(
          session, group, joinRevision, number, name, permits, restMillis, waits, persistMillis);
    }
  }

  /** Restarts the times of a persistent claim; see {@link LockCommand.ExtendLock}. */
  record ExtendLock(String group, long number, long extension, long persistMillis, long restMillis)
      implements FromAgent {
    LockCommand.ExtendLock command(long session) {
      return new LockCommand.ExtendLock(
          session, group, number, extension, persistMillis, restMillis);
    }
  }

  /** Releases a lock, or stops waiting for it. */
  record Release(String group, long number, long restMillis) implements FromAgent {
    LockCommand.Release command(long session) {
      return new LockCommand.Release(session, group, number, restMillis);
    }
  }

  /** Reads or changes a run record; see {@link JobCommand.RequestJob}. */
  record RequestJob(
      Acquire lock,
      JobCommand.Action action,
      long dueMillis,
      int maxAttempts,
      @Nullable JobTiming schedule,
      boolean requested,
      boolean unfit)
      implements FromAgent {
    JobCommand.RequestJob command(long session) {
      return new JobCommand.RequestJob(
          lock.command(session), action, dueMillis, maxAttempts, schedule, requested, unfit);
    }
  }

  /** Releases the lock of a run, and reports the result. */
  record FinishJob(Release lock, JobAttempt.Result result) implements FromAgent {
    JobCommand.FinishJob command(long session) {
      return new JobCommand.FinishJob(lock.command(session), result);
    }
  }

  /** Ends the session. */
  record Close() implements FromAgent {}

  /** Identifies one lease by its slot and epoch. */
  record SlotEpoch(int slot, long epoch) {}

  /** A lease that the agent ended, or is ending, on its own initiative. */
  record Lapse(int slot, long epoch, ChangeCause cause, String detail) {}
}
