package io.baton.coordinator.state.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A state change as it is stored in the history and delivered to watches.
 *
 * @param atMillis the proposer's wall-clock time, which is never used to order events
 * @param group the affected group, or empty if there is none
 * @param member the affected member, or empty if there is none
 * @param epoch the epoch of the affected lease, or 0 if there is none
 * @param session the affected session, or 0 if there is none
 * @param handover the handover that this event completes, or null if there is none
 * @param lane the part of the retained history that holds this event, if it is retained
 */
public record HistoryEvent(
    long revision,
    long atMillis,
    Type type,
    String group,
    String member,
    int slot,
    long epoch,
    long session,
    @Nullable ChangeCause cause,
    Actor actor,
    List<Candidate> candidates,
    int candidatesOmitted,
    Map<String, String> details,
    @Nullable HandoverRecord handover,
    HistoryLane lane) {
  public HistoryEvent {
    candidates = List.copyOf(candidates);
    details = details.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(details));
  }

  /** Returns a copy in the given lane. */
  public HistoryEvent inLane(HistoryLane next) {
    return new HistoryEvent(
        revision,
        atMillis,
        type,
        group,
        member,
        slot,
        epoch,
        session,
        cause,
        actor,
        candidates,
        candidatesOmitted,
        details,
        handover,
        next);
  }

  /** The type of an event. The names are part of the API and must never change. */
  public enum Type {
    /** The cluster was bootstrapped. */
    CLUSTER_FOUNDED,
    /** A coordinator was registered with the cluster. */
    COORDINATOR_REGISTERED,
    /** A coordinator was removed from the cluster. */
    COORDINATOR_RETIRED,
    /** The leader lost most sessions at once, assumed its own fault, and transfers leadership. */
    LEADER_SUSPECTED_ITSELF,
    /** A group was created. */
    GROUP_CREATED(ViewPart.OUTLINE),
    /** A group's settings were changed. The details old.KEY and new.KEY have their values. */
    GROUP_CHANGED(ViewPart.OUTLINE),
    /** A group's lowered TTL took effect. */
    TTL_SETTLED,
    /** The deletion of a group began, and its leases were revoked. */
    GROUP_DELETED(ViewPart.OUTLINE),
    /** A deleted group was removed after its last lease ended. */
    GROUP_REMOVED(ViewPart.OUTLINE),
    /** An agent opened a session. */
    SESSION_OPENED,
    /** A session was superseded because its agent restarted. */
    SESSION_SUPERSEDED,
    /** A session was closed or expired. */
    SESSION_ENDED,
    /** A member joined a group. */
    MEMBER_JOINED(ViewPart.MEMBER),
    /** A member left its group or lost its session. */
    MEMBER_GONE(ViewPart.MEMBER),
    /** A member's readiness changed to ready, syncing or unhealthy. */
    READINESS_CHANGED(ViewPart.MEMBER),
    /** A lease with a new epoch was granted to a member. */
    LEASE_GRANTED(ViewPart.SLOT),
    /** The holder of a lease reported that it is active. */
    LEASE_STARTED(ViewPart.SLOT),
    /** A lease was revoked, so its holder must stop. */
    LEASE_REVOKED(ViewPart.SLOT),
    /** A lease ended, and its member no longer holds the slot. */
    LEASE_ENDED(ViewPart.SLOT),
    /** Automatic failover was paused for a group. */
    GROUP_PAUSED,
    /** Automatic failover was resumed for a group. */
    GROUP_RESUMED,
    /** Automatic failover was paused for the whole cluster. */
    CLUSTER_PAUSED,
    /** The cluster-wide pause of automatic failover ended. */
    CLUSTER_RESUMED,
    /** A group exhausted its flap budget, and waits for an operator's acknowledgement. */
    GROUP_FLAPPING,
    /** An operator acknowledged a group's failovers. */
    GROUP_ACKNOWLEDGED,
    /** An operator drained a member. */
    MEMBER_DRAINED(ViewPart.MEMBER),
    /** An operator undrained a member, or its drain ended. */
    MEMBER_UNDRAINED(ViewPart.MEMBER),
    /** An operator drained a host, which applies to all members on it. */
    HOST_DRAINED(ViewPart.MEMBERS_OF_HOST),
    /** An operator undrained a host, or its drain ended. */
    HOST_UNDRAINED(ViewPart.MEMBERS_OF_HOST),
    /** A switchover was requested, and waits until a successor can take the slot. */
    SWITCHOVER_PLANNED,
    /** A pending switchover was dropped without moving the lease. */
    SWITCHOVER_DROPPED,
    /** An operator ordered a failover of a slot. */
    FAILOVER_APPROVED,
    /** A failover was due, but the group's policy leaves the decision to an operator. */
    FAILOVER_WITHHELD,
    /** A timed wait, such as a cool-down, ended. The detail {@code wait} names it. */
    WAIT_PASSED,
    /** The active member was offered a set of peers for {@code hold-if-peers-agree}. */
    PEERS_OFFERED,
    /** The active member acknowledged the offered peers, and now relies on them. */
    PEERS_ACKNOWLEDGED,
    /** A restarted peer proved its previous incarnation dead, and replaced it as a peer. */
    PEER_SUCCEEDED,
    /** A peer agreement ended, because the member that relied on it is known to be passive. */
    AGREEMENT_ENDED(ViewPart.HOLDER),
    /** The cluster's feature level was raised. */
    LEVEL_RAISED("The cluster's feature level was raised to {level}."),
    /** A member announced that it is restarting, so its slots are reserved for it. */
    MEMBER_RETURNS(
        "Member {member} of group {group} is restarting; its slots are reserved for it."),
    /** The oldest events of the retained history expired and were discarded. */
    HISTORY_FORGOTTEN(
        "The oldest retained events, starting at revision {from_revision}, have expired and were"
            + " discarded."),
    /** The cluster was restored from a backup, and waits before it grants leases. */
    CLUSTER_RESTORED(
        "The cluster was restored from revision {from_revision}; no leases are granted for {millis}"
            + " ms."),
    /**
     * An operator vouched that the old cluster is down, which shortens the wait after a restore.
     */
    RESTORE_WAIT_SHORTENED(
        "Operator {operator} vouched that the old cluster is down, and that the lost changes raised"
            + " no ttl or lock-delay; each restored group waits only for its own."),
    /** The cluster detected that its data was rolled back, and blocked grants. */
    OLD_COPY_NOTICED(
        "Revision {witnessed} was seen before the cluster reached it, so the data was rolled back;"
            + " groups in which grants are now blocked: {groups}."),
    /** The cluster skipped a revision that a coordinator with a wrong state had already used. */
    REVISION_SKIPPED(
        "This revision was skipped, because a coordinator with a wrong state had used it."),
    /** An account was granted a role. */
    ACCESS_GRANTED("Account {account} was granted the role {role}."),
    /** An account was removed. */
    ACCESS_REVOKED("Account {account} was removed."),
    /** An account got a new token. */
    TOKEN_ISSUED("Account {account} got a new token; old tokens that stay valid: {old_tokens}."),
    /** Old tokens of an account expired, were ended, or had their time shortened. */
    OLD_TOKENS_CHANGED(
        "Old tokens of account {account} have ended or will end sooner; still valid: {old_tokens}."),
    /** Access control was enabled or disabled. */
    ACCESS_SWITCHED("Access control was switched {to}."),
    /** A holder was asked to finish its work and release its lease for a planned handover. */
    LEASE_RELEASE_REQUESTED(ViewPart.SLOT),
    /** A release request was withdrawn, which aborts the planned handover. */
    LEASE_RELEASE_ABORTED(ViewPart.SLOT),
    /** Planned handovers now wait for a member to finish its work. */
    RELEASE_REQUESTS_ENABLED(
        ViewPart.MEMBER,
        "Planned handovers now wait for member {member} of group {group} to finish its work."),
    /** A holder's work has run for long enough to complete a planned move or a trial. */
    LEASE_CONFIRMED("Member {member} of group {group} has confirmed its start."),
    /** A member reported why it cannot take over, or that it can again. */
    OBSTACLE_CHANGED,
    /** A new rollout ID gets one planned move as its trial. */
    ROLLOUT_TRIAL_BEGAN("Rollout {rollout} of group {group} gets its trial on member {member}."),
    /** A due time of a job was not claimed in time, or was passed over. */
    JOB_MISSED,
    /** A member reported that its run of a job failed. */
    JOB_FAILED,
    /** A run of a job was stopped, or its claim ended without a result. */
    JOB_INTERRUPTED,
    /** An operator deleted the run record of a job. */
    JOB_DELETED("The run record of job {job} of group {group} was deleted."),
    /** The run record of a job that no member schedules any more was forgotten. */
    JOB_RETIRED("Job {job} of group {group} was retired, because {reason}."),
    /** An operator requested a run of a job. */
    JOB_RUN_REQUESTED("A run of job {job} of group {group} was requested."),
    /** No member claimed a requested run within the job's maximum lateness. */
    JOB_REQUEST_EXPIRED(
        "No member claimed the requested run of job {job} of group {group} in time."),
    /** An operator suspended a job. */
    JOB_SUSPENDED("Job {job} of group {group} was suspended."),
    /** An operator resumed a job. */
    JOB_RESUMED("Job {job} of group {group} was resumed."),
    /** A run of a job takes far longer than its schedule allows. */
    JOB_OVERRUN(
        "The run of job {job} of group {group} on member {member} takes far longer than its schedule allows."),
    /** The latest claimed due time of a job is far ahead of the leader's clock. */
    JOB_FUTURE_RECORD,
    /** A member registered another schedule for a job. At most five of a series are recorded. */
    JOB_RESCHEDULED(
        "Member {member} changed the schedule of job {job} of group {group} from \"{previous}\" to \"{schedule}\"."),
    /** The members keep registering different schedules for a job. */
    JOB_SCHEDULE_CONFLICT(
        "The members of group {group} keep disagreeing about the schedule of job {job}: \"{previous}\" or \"{schedule}\"."),
    /** An operator released a lock. */
    LOCK_REVOKED("Lock {lock} of group {group} was forcibly released."),
    /**
     * A group's in-sync set was committed. The details are {@code members}, {@code added} and
     * {@code removed}.
     */
    IN_SYNC_CHANGED,
    /**
     * A member reported its first copy of the data, a different copy, or a copy that has lost
     * writes.
     */
    REPLICA_DATA_CHANGED,
    /**
     * A successor did not reach the previous holder's final position within {@code
     * catch-up-deadline}.
     */
    CATCH_UP_TIMED_OUT,
    /** An operator chose a primary regardless of the writes that it may lack. */
    DATA_LOSS_ACCEPTED,
    /** An operator drained a zone, which applies to all members in it. */
    ZONE_DRAINED(ViewPart.MEMBERS_OF_ZONE),
    /** An operator undrained a zone, or its drain ended. */
    ZONE_UNDRAINED(ViewPart.MEMBERS_OF_ZONE),
    /** A member has been absent for {@code retain-absent}. */
    REPLICA_EXPIRED(
        ViewPart.NOTHING,
        "Group {group} no longer retains its log for the absent member {member}."),
    /** The record of an absent member's copy expired, or an operator deleted it. */
    REPLICA_FORGOTTEN(ViewPart.NOTHING, "Group {group} forgot the copy of member {member}."),
    /** An operator asked a member to restart its service or to copy its data again. */
    REPLICA_TASK_REQUESTED(
        ViewPart.NOTHING, "Member {member} of group {group} was asked to {task} its service."),
    /** A replicated holder is restarting, serves again, or has prepared for a planned handover. */
    SERVING_CHANGED(ViewPart.SLOT, "The service of member {member} in group {group} is {state}."),
    /** A replicated holder has made progress in a planned handover, whose deadline starts over. */
    RELEASE_PROGRESSED("Member {member} of group {group} is making progress: {progress}."),
    /**
     * A holder that had kept working on its peers' promises got its lease back, with the same
     * epoch.
     */
    LEASE_RESUMED(ViewPart.SLOT, "Member {member} of group {group} resumed its lease."),
    /** A free slot waits for the claim of a holder that may be working on its peers' promises. */
    CLAIM_AWAITED("Group {group} waits for its last holder to claim its lease."),
    /** The holder of an expired lease has stopped, or the slot goes to another member. */
    CLAIM_RULED_OUT(
        ViewPart.HOLDER, "Member {member} of group {group} can no longer resume its lease."),
    /**
     * An operator gave up a holder that may be working on promises, or such a holder was heard of
     * again. The next grant waits until its peers have stopped promising.
     */
    HOLDER_GIVEN_UP("Group {group} waits until no member gives promises to its last holder."),
    /** A member confirmed that it has no valid promise to a holder that was given up. */
    PROMISES_ENDED("Member {member} of group {group} no longer gives promises to the last holder."),
    /** A member restarted its work in place, and kept its lease. */
    WORK_RESTARTED("Member {member} of group {group} restarted its work in place: {detail}."),
    /** A holder has not stopped within {@code demote-deadline}, and must interrupt its work. */
    LEASE_RELEASE_OVERDUE(
        ViewPart.SLOT,
        "Member {member} of group {group} did not stop within demote-deadline, so its work is interrupted."),
    /**
     * A holder's interrupted work has outlasted a second {@code demote-deadline}. The handover
     * waits.
     */
    LEASE_RELEASE_STALLED(
        ViewPart.SLOT,
        "Member {member} of group {group} has not confirmed its stop, so no successor can start.");

    private final ViewPart viewPart;
    private final String sentence;

    /** Creates a type that affects no group's members or slots. */
    Type() {
      this(ViewPart.NOTHING);
    }

    Type(ViewPart viewPart) {
      this(viewPart, "");
    }

    Type(String sentence) {
      this(ViewPart.NOTHING, sentence);
    }

    /** Creates a type with a sentence template, as used by types added from feature level 2 on. */
    Type(ViewPart viewPart, String sentence) {
      this.viewPart = viewPart;
      this.sentence = sentence;
    }

    /**
     * Returns the template of the human-readable description, or an empty string for types that are
     * formatted by dedicated code. Placeholders are in braces, and are {@code group}, {@code
     * member}, {@code slot} or the name of a detail.
     */
    public String sentence() {
      return sentence;
    }

    /** Returns the part of a group's view that an event of this type can change. */
    public ViewPart viewPart() {
      return viewPart;
    }
  }

  /** The part of a group's view, as its watchers see it, that an event can change. */
  public enum ViewPart {
    OUTLINE,
    SLOT,
    MEMBER,
    /** The first slot, and the member whose expired lease routers may have been shown. */
    HOLDER,
    MEMBERS_OF_HOST,
    MEMBERS_OF_ZONE,
    NOTHING
  }
}
