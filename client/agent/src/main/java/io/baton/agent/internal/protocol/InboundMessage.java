package io.baton.agent.internal.protocol;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.OfferedPeers;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message from a coordinator on the session stream. */
public sealed interface InboundMessage {
  /**
   * Confirms that the coordinator has accepted the stream.
   *
   * @param devCluster whether the cluster lives only as long as its {@code baton server --dev}
   *     process
   */
  record Welcome(
      String clusterId,
      long session,
      int driftPermille,
      long defaultTtlMillis,
      KnownLeader leader,
      boolean devCluster)
      implements InboundMessage {}

  /**
   * Lists the assignments of all of the session's memberships. A membership that is not listed is
   * lost.
   *
   * @param claims the session's lock claims
   */
  record CompleteSet(
      long session, long revision, List<Assignment> assignments, List<ClaimState> claims)
      implements InboundMessage {

    public CompleteSet {
      assignments = List.copyOf(assignments);
    }
  }

  /**
   * The complete current state of one membership, as assigned by the cluster.
   *
   * @param peers the peers on whose promises the holder may rely
   * @param leases the membership's leases. If the membership has ended, these are the leases that
   *     have yet to stop
   * @param ended why the membership has ended, or null if it has not
   * @param checks the health checks in the group's spec
   * @param replication the state of the replicated data, or null if the group has no replication
   * @param floatingIpObstacle why the group is unsafe for the member's floating IP, an empty string
   *     if it is safe, or null if that was not checked
   * @param requestedJobs the jobs with a run that waits to be claimed outside their schedule
   * @param maxActive how many members may be active at once
   */
  record Assignment(
      long session,
      long revision,
      String group,
      long joinRevision,
      Timing timing,
      CoordinatorLossPolicy onCoordinatorLoss,
      Peers peers,
      List<AssignedLease> leases,
      @Nullable Cause ended,
      List<CheckDefinition> checks,
      @Nullable ReplicationView replication,
      @Nullable String floatingIpObstacle,
      List<String> requestedJobs,
      int maxActive,
      Standing standing)
      implements InboundMessage {
    public Assignment {
      leases = List.copyOf(leases);
      checks = List.copyOf(checks);
      requestedJobs = List.copyOf(requestedJobs);
    }
  }

  /**
   * The durations in a group's spec.
   *
   * @param keepaliveMillis the keepalive interval, or 0 if the group does not set one
   * @param maxSilenceMillis how long work may give no sign of progress, or 0 for no limit
   */
  record Timing(
      long ttlMillis,
      long keepaliveMillis,
      long promoteMillis,
      long demoteMillis,
      long maxSilenceMillis) {}

  /**
   * The peers on whose promises an active member may rely while no coordinator confirms its lease.
   *
   * @param acknowledged the list that the coordinators know the active member to be using
   * @param offered the newest list
   * @param afterPromises whether another member may be relying on promises. If so, a granted lease
   *     must not start until any promises of this member's earlier processes have expired
   * @param acceptsClaims whether the holder may claim its lease after its membership has ended
   * @param promiseFloor the lowest epoch to which this member may give promises, or 0 for no change
   */
  record Peers(
      OfferedPeers acknowledged,
      OfferedPeers offered,
      boolean afterPromises,
      boolean acceptsClaims,
      long promiseFloor) {
    /** No peers. */
    public static final Peers NONE =
        new Peers(OfferedPeers.NONE, OfferedPeers.NONE, false, false, 0);

    /** Returns whether the slot is free, and its grant depends on the end of promises. */
    boolean awaitsClaim() {
      return afterPromises && acceptsClaims;
    }
  }

  /** How often a lease's slot has failed recently. Slots are started in this order. */
  enum Attempt {
    FIRST,

    /** The slot has failed once, perhaps only because another slot of the same call did. */
    FIRST_RETRY,

    /** The slot has failed again. */
    LATER_RETRY
  }

  /** The instruction for work that has not stopped within the demote deadline. */
  enum Overdue {
    /** Interrupt it. The move may be given up, so a lease with tasks in flight stays valid. */
    INTERRUPT,
    /** Make the lease invalid, and interrupt the work. */
    STOP
  }

  /**
   * One lease in an assignment.
   *
   * @param revoked if not null, the holder must stop for this cause, and report that it has stopped
   * @param release if not null, the holder is requested to finish its work and then to stop
   * @param overdue if not null, the release has outlasted the demote deadline
   */
  record AssignedLease(
      int slot,
      long epoch,
      @Nullable Cause revoked,
      @Nullable Cause release,
      Attempt attempt,
      @Nullable Overdue overdue) {
    /** Creates the entry of a slot that has not failed. */
    public AssignedLease(int slot, long epoch, @Nullable Cause revoked, @Nullable Cause release) {
      this(slot, epoch, revoked, release, Attempt.FIRST, null);
    }
  }

  /** Confirms that the renewal for the keepalive with the given {@code number} has been applied. */
  record Ack(
      long session, long revision, long number, List<Coverage> covered, @Nullable Ticket ticket)
      implements InboundMessage {
    public Ack {
      covered = List.copyOf(covered);
    }
  }

  /**
   * A membership that an acknowledgement covers. Its TTL counts from the time at which the
   * acknowledged message was sent.
   *
   * @param drained whether an operator has drained the member
   */
  record Coverage(String group, long joinRevision, long ttlMillis, boolean drained) {}

  /** The response to a join. Exactly one of {@code joined} and {@code refused} is set. */
  record JoinAnswer(
      long session,
      long revision,
      long joinId,
      String group,
      @Nullable Coverage joined,
      @Nullable JoinRefused refused,
      @Nullable Ticket ticket)
      implements InboundMessage {}

  /**
   * The rejection of a join. Every rejected join is retried, with a backoff that depends on the
   * reason.
   */
  record JoinRefused(Reason reason, AgentProblem problem) {
    /** The kind of rejection, which selects the backoff. */
    public enum Reason {
      NOT_FOUND,
      ALREADY_EXISTS,
      /** The request itself is invalid. */
      INVALID,
      /** The claim cannot be decided yet, so the holder goes on. */
      CLAIM_DEFERRED,
      /** The lease is gone, so the holder must stop. */
      CLAIM_REFUSED,
      /**
       * A temporary condition: the cluster is overloaded or read-only, or the outcome is unknown.
       */
      TRANSIENT
    }
  }

  /**
   * Lists the active members of one of the session's groups.
   *
   * @param slots the group's number of slots, or 0 if the group has been deleted
   */
  record GroupView(long session, long revision, String group, int slots, List<ActiveMember> active)
      implements InboundMessage {
    public GroupView {
      active = List.copyOf(active);
    }
  }

  /**
   * The state of a persistent claim.
   *
   * @param extension the latest extension that has taken effect, or 0
   * @param orphaned whether the claim has outlived its membership
   */
  record Persisted(long extension, boolean orphaned) {}

  /**
   * The state of a lock claim.
   *
   * @param epoch the lock's epoch, or 0 unless the claim is held
   * @param refused why the claim does not exist, if this is the response to a rejected request
   * @param job the job's record, if the claim is a request about a job
   * @param persisted null unless the cluster has recorded the claim as persistent
   */
  record ClaimState(
      long session,
      String group,
      long number,
      boolean exists,
      long epoch,
      LockClaim.@Nullable Refusal refused,
      @Nullable JobStatus job,
      @Nullable Persisted persisted)
      implements InboundMessage {}

  /** Reports that the session no longer exists. This is the last message on the stream. */
  record SessionGone(long session, long revision, String cause) implements InboundMessage {}

  /** Reports that another coordinator is the leader. */
  record Leader(KnownLeader hint) implements InboundMessage {}
}
