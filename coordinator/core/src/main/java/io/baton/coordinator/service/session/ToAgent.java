package io.baton.coordinator.service.session;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.extension.Ticket;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.policy.StartAllowance;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupCheck;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message that a coordinator sends on an agent's stream. */
public sealed interface ToAgent {
  /** Confirms that the stream has been accepted. */
  record Welcome(
      String clusterId,
      long session,
      long revision,
      int driftPermille,
      long defaultTtlMillis,
      LeaderHint leader)
      implements ToAgent {}

  /**
   * All assignments and lock claims of a session. The agent must treat anything that is not listed
   * as lost (protocol rule 13).
   */
  record CompleteSet(
      long session, long revision, List<Assignment> assignments, List<ClaimState> claims)
      implements ToAgent {}

  /**
   * The current state of a lock claim.
   *
   * @param claim the claim, or null if the agent has no such claim. If it does not belong to the
   *     session, it is orphaned for the agent
   * @param refused the rejection, if the agent has just requested the claim and it was rejected
   * @param job the state of the job, if this responds to a job request or the claim is a run
   */
  record ClaimState(
      ClaimRef ref,
      @Nullable LockClaimState claim,
      Outcome.@Nullable Rejected refused,
      @Nullable JobStatus job)
      implements ToAgent {
    /** Creates a state without a run record. */
    public ClaimState(
        ClaimRef ref, @Nullable LockClaimState claim, Outcome.@Nullable Rejected refused) {
      this(ref, claim, refused, null);
    }
  }

  /** A run record, and the leader's wall clock at the time of sending. */
  record JobStatus(JobState record, long leaderMillis) {}

  /**
   * The complete current state of one membership, including an order for each of its leases.
   *
   * @param peers the peers that the holder may rely on under hold-if-peers-agree
   * @param endedCause the reason why the membership ended, or null if it has not ended
   * @param checks the health checks that the member must run; empty once the membership has ended
   * @param replication the state of replication, or null if the group has none
   * @param floatingIpObstacle why the group is unsafe for the member's floating IP, an empty string
   *     if it is safe, or null if that was not checked
   * @param requestedJobs the jobs with a run that waits to be claimed outside the schedule
   * @param maxActive how many members may be active at once
   * @param obstacle why no planned move would go to the member, or null
   * @param provisional whether all of the leases can still return to their former holders
   * @param paused whether the group or the cluster is paused, for a member that needs to know
   * @param rollout the state of the member's rollout ID, or null if it has none that can get a
   *     trial
   */
  record Assignment(
      long session,
      long revision,
      String group,
      long joinRevision,
      Timing timing,
      FailoverPolicy.CoordinatorLoss onCoordinatorLoss,
      PeerLists peers,
      List<LeaseInstruction> leases,
      @Nullable ChangeCause endedCause,
      List<GroupCheck> checks,
      @Nullable Replication replication,
      @Nullable String floatingIpObstacle,
      List<String> requestedJobs,
      int maxActive,
      Obstacle.@Nullable Kind obstacle,
      Rollout.@Nullable State rollout,
      boolean provisional,
      boolean paused)
      implements ToAgent {}

  /**
   * The durations in a group's spec, and the member's {@link StartAllowance}.
   *
   * @param keepaliveMillis the keepalive interval, or 0 if the group does not set one
   * @param maxSilenceMillis how long work may give no sign of progress, or 0 for no limit
   */
  record Timing(
      long ttlMillis,
      long keepaliveMillis,
      long promoteMillis,
      long demoteMillis,
      long maxSilenceMillis,
      boolean noReplacement) {
    StartAllowance allowance() {
      return new StartAllowance(promoteMillis, noReplacement);
    }
  }

  /**
   * What a member needs to know about its group's replicated data.
   *
   * @param positionRequest the revision since which positions count as fresh, or 0 while the slot
   *     is held
   * @param dataIds the data ID of each recorded copy, by member
   * @param primary the member to follow, or null if there is none
   * @param followers the other members whose copies have the holder's lineage
   */
  record Replication(
      boolean synchronous,
      long positionRequest,
      InSyncSet inSync,
      Map<String, String> dataIds,
      long syncTimeoutMillis,
      @Nullable Active primary,
      List<String> followers,
      ReplicationDetails details) {}

  /**
   * The part of {@link Replication} about lineages, the limits of the in-sync set, and tasks.
   *
   * @param lineage the epoch of the latest lineage
   * @param detachedForEpoch the epoch for which this member's detachment is committed, or 0
   * @param nextSourceEpoch the latest epoch whose primary this member may follow
   * @param syncRanks for the holder of a limited in-sync set, the rank of each copy
   * @param task the task that this member has yet to end, or null
   */
  record ReplicationDetails(
      long lineage,
      long detachedForEpoch,
      long nextSourceEpoch,
      int minInSync,
      int maxInSync,
      Map<String, Integer> syncRanks,
      @Nullable ReplicaTask task,
      Availability availability) {}

  /**
   * The part of {@link Replication} that keeps slow work from interrupting the service.
   *
   * @param building the present members that have no copy yet
   * @param prepareRevision the release for which this holder has yet to prepare, or 0
   * @param progressDeadlines whether the deadlines limit the time without progress
   */
  record Availability(
      List<String> building,
      long prepareRevision,
      boolean progressDeadlines,
      long stallTimeoutMillis,
      long lastStandbyTimeoutMillis) {}

  /**
   * The peers that an active member may rely on while no coordinator confirms its lease.
   *
   * @param afterPromises whether a former holder may still be relying on its peers; if so, the
   *     agent starts a granted lease only after the promises made by this member's earlier
   *     processes have expired
   * @param promiseFloor the lowest epoch to which the member may give promises, or 0 for no change
   */
  record PeerLists(
      PeerList acknowledged,
      PeerList offered,
      boolean afterPromises,
      boolean acceptsClaims,
      long promiseFloor) {
    /** The value for a member that may not rely on any peers. */
    public static final PeerLists NONE =
        new PeerLists(PeerList.NONE, PeerList.NONE, false, false, 0);
  }

  /**
   * The instruction for one lease. The agent holds the lease while {@code revokedRevision} is 0,
   * and must stop otherwise.
   *
   * @param releaseRevision if not 0, the holder must finish its work and then stop; if the lease is
   *     also revoked, it must stop immediately
   * @param failures how often the slot has failed recently
   * @param overdue what to do about work that has outlasted the release's deadline, or null
   */
  record LeaseInstruction(
      int slot,
      long epoch,
      long revokedRevision,
      @Nullable ChangeCause revokeCause,
      long releaseRevision,
      @Nullable ChangeCause releaseCause,
      int failures,
      @Nullable Overdue overdue) {}

  /** The instruction for work that has not stopped within {@code demote-deadline}. */
  enum Overdue {
    /** Interrupt it. The move may be given up, so a lease with tasks in flight stays valid. */
    INTERRUPT,
    /** Make the lease invalid, and interrupt the work. */
    STOP
  }

  /** Confirms that the renewal with the keepalive number {@code number} has been applied. */
  record Ack(
      long session, long revision, long number, List<Coverage> covered, @Nullable Ticket ticket)
      implements ToAgent {}

  /**
   * A membership that an acknowledgement renews. Its TTL counts from the time at which the agent
   * sent the keepalive.
   */
  record Coverage(String group, long joinRevision, long ttlMillis, boolean drained) {}

  /** The response to a join. Exactly one of {@code joined} and {@code refused} is set. */
  record JoinAnswer(
      long session,
      long revision,
      long joinId,
      String group,
      @Nullable Coverage joined,
      Outcome.@Nullable Rejected refused,
      @Nullable Ticket ticket)
      implements ToAgent {
    /** Creates a response that cannot be extended. */
    public JoinAnswer(
        long session,
        long revision,
        long joinId,
        String group,
        @Nullable Coverage joined,
        Outcome.@Nullable Rejected refused) {
      this(session, revision, joinId, group, joined, refused, null);
    }
  }

  /** The active members and the number of slots of one of the session's groups. */
  record GroupView(long session, long revision, String group, int slots, List<Active> active)
      implements ToAgent {

    /** Returns a copy of this view for another session. */
    GroupView forSession(long otherSession) {
      return new GroupView(otherSession, revision, group, slots, active);
    }
  }

  /** One active member. */
  record Active(
      int slot,
      long epoch,
      String member,
      String address,
      Map<String, String> metadata,
      boolean started) {}

  /** Reports that the session no longer exists. This is the last message of the stream. */
  record SessionGone(long session, long revision, ChangeCause cause) implements ToAgent {}

  /** Reports that another coordinator is the leader. */
  record Leader(LeaderHint hint) implements ToAgent {}
}
