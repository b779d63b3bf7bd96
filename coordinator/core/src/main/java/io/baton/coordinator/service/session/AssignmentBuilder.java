package io.baton.coordinator.service.session;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LostClaims;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.FloatingIpRules;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.policy.StartAllowance;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.replica.HolderActivity;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.LeaseFormulas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the messages that describe a session's state to its agent. All methods are pure functions
 * of the cluster state.
 */
final class AssignmentBuilder {
  private AssignmentBuilder() {}

  /**
   * Returns the assignments and lock claims for all of a session's groups. This includes ended
   * memberships that still hold a lease that must be stopped, and the agent's orphaned claims.
   */
  static ToAgent.CompleteSet completeSet(ClusterState state, Session session, long wallMillis) {
    List<ToAgent.Assignment> all = new ArrayList<>();
    List<ToAgent.ClaimState> claims = new ArrayList<>();
    for (String group : session.groups()) {
      all.add(assignment(state, session.id(), group, 0));
      for (LockClaimState claim : state.claims(session, group)) {
        claims.add(
            claimState(state, new ClaimRef(session.id(), group, claim.number()), null, wallMillis));
      }
    }
    for (LockClaimState claim : LostClaims.earlierOf(state, session)) {
      ClaimRef ref = new ClaimRef(session.id(), claim.group(), claim.number());
      claims.add(new ToAgent.ClaimState(ref, claim, null));
    }
    return new ToAgent.CompleteSet(session.id(), state.revision(), all, claims);
  }

  /** Returns the state of a claim, with the run record if the claim is a run. */
  static ToAgent.ClaimState claimState(
      ClusterState state, ClaimRef ref, Outcome.@Nullable Rejected refused, long wallMillis) {
    LockClaimState claim = LostClaims.find(state, ref);
    if (claim == null) {
      return new ToAgent.ClaimState(ref, null, refused);
    }
    JobState job = state.jobs().runningUnder(claim);
    return new ToAgent.ClaimState(
        ref, claim, null, job == null ? null : new ToAgent.JobStatus(job, wallMillis));
  }

  /**
   * Returns the response to a job request. It has the record if the request was accepted or met a
   * conflict.
   */
  static ToAgent.ClaimState jobResponse(
      ClusterState state,
      ClaimRef ref,
      JobCommand.RequestJob command,
      Outcome outcome,
      long wallMillis) {
    Outcome.Rejected refused = outcome instanceof Outcome.Rejected why ? why : null;
    if (state.claim(ref) != null || (refused != null && refused.code() != Outcome.Code.CONFLICT)) {
      return claimState(state, ref, refused, wallMillis);
    }
    String name = command.lock().name();
    JobState job =
        Objects.requireNonNullElseGet(
            state.jobs().get(ref.group(), name), () -> JobState.empty(ref.group(), name, ""));
    if (refused == null && command.action() == JobCommand.Action.CLAIM) {
      // The claim has changed the record without being granted.
      Outcome.Rejected why = StateMachine.rejectionOf(state, command);
      refused = why != null && why.code() == Outcome.Code.CONFLICT ? why : null;
    }
    if (!command.requested() && job.isSuspendedAt(command.dueMillis())) {
      // The member must also give up a due time of a suspension that has ended.
      job = job.with(job.control().withSuspended(true));
    }
    return new ToAgent.ClaimState(ref, null, refused, new ToAgent.JobStatus(job, wallMillis));
  }

  /**
   * Returns the current assignment of one membership. If the membership has ended, the assignment
   * includes the cause.
   *
   * @param sentJoinRevision the join revision that was last sent to the agent; it identifies the
   *     membership if the state no longer has it
   */
  static ToAgent.Assignment assignment(
      ClusterState state, long sessionId, String groupName, long sentJoinRevision) {
    Group group = state.group(groupName);
    Session session = state.session(sessionId);
    Member member = group == null || session == null ? null : memberOf(group, session);
    List<ToAgent.LeaseInstruction> orders = new ArrayList<>();
    long joinRevision = member != null ? member.joinRevision() : sentJoinRevision;
    if (group != null && session != null) {
      for (int slot : session.slotsIn(groupName)) {
        Lease lease = group.lease(slot);
        if (lease != null) {
          orders.add(
              instructionFor(
                  HolderActivity.forHolder(group, lease),
                  Objects.requireNonNull(group.slots().get(slot))));
          joinRevision = member != null ? joinRevision : lease.joinRevision();
        }
      }
    }
    GroupSpec spec = group == null ? GroupSpec.DEFAULT : group.info().spec();
    TakeoverRules takeover = group == null ? null : new TakeoverRules(state, group);
    Obstacle obstacle = takeover == null || member == null ? null : takeover.obstacle(member);
    StartAllowance allowance =
        group == null
            ? new StartAllowance(spec.promoteMillis(), false)
            : StartAllowance.of(new GroupRules(state, group), member);
    return new ToAgent.Assignment(
        sessionId,
        state.revision(),
        groupName,
        joinRevision,
        new ToAgent.Timing(
            spec.ttlMillis(),
            Math.min(spec.keepaliveMillis(), LeaseFormulas.MAX_CONFIGURED_KEEPALIVE_MILLIS),
            allowance.millis(),
            spec.demoteMillis(),
            spec.setting(GroupSetting.MAX_SILENCE),
            allowance.noReplacement()),
        spec.failover().onCoordinatorLoss(),
        group == null ? ToAgent.PeerLists.NONE : peers(state, group, sessionId, member),
        orders,
        member != null ? null : endedCause(group, sessionId),
        member != null ? spec.checks() : List.of(),
        group == null ? null : ReplicationAssignments.of(state, group, member),
        member != null && FloatingIpRules.appliesTo(member) ? FloatingIpRules.obstacle(spec) : null,
        member == null ? List.of() : state.jobs().toAnnounce(groupName),
        spec.mode().hasSlotPerMember() ? Integer.MAX_VALUE : spec.slots(),
        obstacle == null ? null : obstacle.kind(),
        takeover == null || member == null ? null : takeover.rollouts().stateOf(member),
        takeover != null
            && !orders.isEmpty()
            && orders.stream().allMatch(order -> takeover.isProvisional(order.slot(), sessionId)),
        group != null
            && member != null
            && member.followsPauses()
            && (state.cluster().pause() != null || group.info().operating().pause() != null));
  }

  private static ToAgent.PeerLists peers(
      ClusterState state, Group group, long sessionId, @Nullable Member member) {
    long floor =
        member != null && PromiseRules.canPromise(member)
            ? PromiseRules.promiseFloor(state, group)
            : 0;
    PeerAgreement agreement = state.agreement(group.info().name());
    if (agreement != null && agreement.mayBeRunningWithoutLease(group)) {
      return new ToAgent.PeerLists(
          PeerList.NONE, PeerList.NONE, true, agreement.expiry() != null, floor);
    }
    if (agreement != null && agreement.session() == sessionId) {
      return new ToAgent.PeerLists(
          agreement.acknowledged(), agreement.offered(), false, true, floor);
    }
    // Both flags together make an agent report the end of its promises.
    boolean awaited = member != null && PromiseRules.isAwaited(state, member);
    return new ToAgent.PeerLists(PeerList.NONE, PeerList.NONE, awaited, awaited, floor);
  }

  private static @Nullable Member memberOf(Group group, Session session) {
    String id = session.memberships().get(group.info().name());
    return id == null ? null : group.member(id);
  }

  private static ChangeCause endedCause(@Nullable Group group, long sessionId) {
    if (group == null || group.info().deleting()) {
      return ChangeCause.GROUP_DELETED;
    }
    for (Member gone : group.formerMembers()) {
      Member.Gone departure = gone.gone();
      if (gone.session() == sessionId && departure != null) {
        return departure.cause();
      }
    }
    return ChangeCause.SESSION_EXPIRED;
  }

  /**
   * Returns the order for one lease. A release that the holder started itself is included only once
   * the lease is revoked and the holder must stop early.
   */
  private static ToAgent.LeaseInstruction instructionFor(Lease lease, Slot slot) {
    Lease.Revocation revocation = lease.revocation();
    GracefulRelease release = lease.release();
    GracefulRelease ordered =
        release != null && (release.isRequest() || lease.isRevoked()) ? release : null;
    SlotFailures failures = slot.failures();
    return new ToAgent.LeaseInstruction(
        lease.slot(),
        lease.epoch(),
        revocation == null ? 0 : revocation.revision(),
        revocation == null ? null : causeForAgents(revocation.cause()),
        ordered == null ? 0 : ordered.revision(),
        ordered == null ? null : causeForAgents(ordered.cause()),
        failures == null ? 0 : failures.count(),
        overdue(lease.pendingRelease()));
  }

  private static ToAgent.@Nullable Overdue overdue(@Nullable GracefulRelease release) {
    if (release == null || !release.isOverdue()) {
      return null;
    }
    return release.isAutomatic() ? ToAgent.Overdue.INTERRUPT : ToAgent.Overdue.STOP;
  }

  /** Listeners know a fixed set of causes, in which these moves are switchovers. */
  private static ChangeCause causeForAgents(ChangeCause cause) {
    return cause == ChangeCause.ROLLOUT || cause == ChangeCause.ROLE_UNUSED
        ? ChangeCause.SWITCHOVER
        : cause;
  }

  /**
   * Returns the memberships that an acknowledgement renews, each with its group's current TTL. The
   * agent computes its deadline from that TTL and the time at which it sent the keepalive (protocol
   * rules 8 and 11).
   */
  static List<ToAgent.Coverage> coverage(ClusterState state, Session session) {
    List<ToAgent.Coverage> covered = new ArrayList<>(session.memberships().size());
    for (Map.Entry<String, String> membership : session.memberships().entrySet()) {
      ToAgent.Coverage entry = coverage(state, membership.getKey(), membership.getValue());
      if (entry != null) {
        covered.add(entry);
      }
    }
    return covered;
  }

  static ToAgent.@Nullable Coverage coverage(ClusterState state, String groupName, String id) {
    Group group = state.group(groupName);
    Member member = group == null ? null : group.member(id);
    return group == null || member == null
        ? null
        : new ToAgent.Coverage(
            groupName,
            member.joinRevision(),
            group.info().spec().ttlMillis(),
            PlacementExplanation.isDrained(state, group, member));
  }

  /** Returns the view of a group's active members. */
  static ToAgent.GroupView view(ClusterState state, long session, String groupName) {
    List<ToAgent.Active> active = new ArrayList<>();
    Group group = state.group(groupName);
    int slots = 0;
    if (group != null) {
      slots = group.slots().size();
      for (Slot slot : group.slots().values()) {
        Lease lease = ClaimRules.routedLease(state, group, slot.index());
        Member member =
            lease == null ? null : ClaimRules.routedMember(state, group, lease.member());
        if (lease != null && member != null && !lease.isLeaving()) {
          active.add(
              new ToAgent.Active(
                  lease.slot(),
                  lease.epoch(),
                  lease.member(),
                  member.address(),
                  member.metadata(),
                  lease.started()));
        }
      }
    }
    return new ToAgent.GroupView(session, state.revision(), groupName, slots, active);
  }
}
