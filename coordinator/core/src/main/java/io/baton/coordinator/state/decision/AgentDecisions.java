package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.AgreementEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.ReleaseEvent;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.ReportedTimes;
import io.baton.coordinator.state.lock.LockEvent;
import io.baton.coordinator.state.lock.LostClaims;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.OneCommandIds;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.policy.UnsupportedSetting;
import io.baton.coordinator.state.replica.InSyncDecisions;
import io.baton.coordinator.state.replica.ReplicaDecisions;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides {@link AgentCommand}s. Reads the state but does not change it. */
public final class AgentDecisions {
  private final ClusterState state;
  private final AgreementDecisions agreements;
  private final ReleaseDecisions releases;
  private final ClaimDecisions claims;

  public AgentDecisions(ClusterState state, long roundAtMillis) {
    this.state = state;
    this.agreements = new AgreementDecisions(state);
    this.releases = new ReleaseDecisions(state);
    this.claims = new ClaimDecisions(state, roundAtMillis);
  }

  // ------------------------------------------------------------------ sessions and memberships

  public Decision decide(AgentCommand command) {
    return switch (command) {
      case AgentCommand.OpenSession c -> openSession(c);
      case AgentCommand.CloseSession c -> closeSession(c);
      case AgentCommand.Join c -> join(c);
      case AgentCommand.ClaimLease c -> claimLease(c);
      case AgentCommand.ReportPromises c -> claims.reportPromises(c);
      case AgentCommand.EndPromises c -> endPromises(c);
      case AgentCommand.Leave c -> leave(c);
      case AgentCommand.SetReadiness c -> setReadiness(c);
      case AgentCommand.SetObstacle c -> setObstacle(c);
      case AgentCommand.ReportWorkTimes c -> reportWorkTimes(c);
      case AgentCommand.Returns c -> returns(c);
      case AgentCommand.Started c -> started(c);
      case AgentCommand.Lapsed c -> lapsed(c);
      case AgentCommand.Stopped c -> stopped(c);
      case AgentCommand.AcknowledgePeers c -> agreements.acknowledge(c);
      case AgentCommand.EnableReleaseRequests c -> enableReleaseRequests(c);
      case AgentCommand.Releasing c -> releasing(c);
      case AgentCommand.ReportReplica c -> reportReplica(c);
      case AgentCommand.ProposeInSync c -> proposeInSync(c);
      case AgentCommand.ReportCrash c -> reportCrash(c);
    };
  }

  private Decision openSession(AgentCommand.OpenSession command) {
    long oneCommandId = command.forOneCommand() ? nextOneCommandId() : 0;
    return Decision.accept(
        new Outcome.Opened(command.forOneCommand() ? oneCommandId : state.revision() + 1),
        List.of(new MemberEvent.SessionOpened(command.agent(), command.account(), oneCommandId)));
  }

  private long nextOneCommandId() {
    return OneCommandIds.of(state.locks().nextEpoch(0));
  }

  private Decision closeSession(AgentCommand.CloseSession command) {
    Session session = state.session(command.session());
    if (session == null || session.superseded()) {
      return noSession(command.session());
    }
    if (session.holdsLeases()) {
      return Decision.reject(
          Code.PRECONDITION, "session", "session " + command.session() + " still holds a lease");
    }
    if (!session.holdsNothing()) {
      return Decision.reject(
          Code.PRECONDITION,
          "session",
          "session " + command.session() + " still holds or waits for a lock");
    }
    return Decision.accept(
        Outcome.Done.DONE, LeaseTerminations.endSession(state, session, ChangeCause.LEFT));
  }

  /** Ends everything that a dead process held, including what is left of a superseded session. */
  private Decision reportCrash(AgentCommand.ReportCrash command) {
    if (!state.cluster().has(ReplayRule.CRASH_WITNESS)) {
      return Decision.rejectWithout(ReplayRule.CRASH_WITNESS);
    }
    List<Session> sessions = state.sessionsOf(command.agent());
    List<LockEvent> locks = LostClaims.afterCrash(state, command.agent());
    if (sessions.isEmpty() && locks.isEmpty()) {
      return Decision.obsolete("the agent has no session");
    }
    List<Event> events = new ArrayList<>();
    for (Session dead : sessions) {
      events.addAll(agreements.crashed(dead));
      events.addAll(LeaseTerminations.endSession(state, dead, ChangeCause.CRASHED));
    }
    return Decision.accept(Outcome.Done.DONE, locks, events);
  }

  /**
   * Admits a member. A restarted member replaces its previous incarnation immediately only if it
   * proves that the previous incarnation is dead (protocol rule 18).
   */
  private Decision join(AgentCommand.Join command) {
    Outcome.Rejected invalid = InputValidation.join(command);
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    Session session = state.session(command.session());
    if (session == null || session.superseded()) {
      return noSession(command.session());
    }
    Group group = state.group(command.group());
    if (group == null || group.info().deleting()) {
      return GroupDecisions.noGroup("group", command.group());
    }
    if (group.info().spec().mode().isSharded() && !command.sharesOut()) {
      return Decision.reject(
          Code.PRECONDITION,
          "shares_out",
          "group "
              + command.group()
              + " is sharded, but this member's agent or listener does not support sharded groups;"
              + " it needs runPerSlot, a ShardListener, or Spring's baton.sharded");
    }
    Decision rejoin = rejoin(command, session, group);
    if (rejoin != null) {
      return rejoin;
    }
    Decision unsupported = unsupportedSetting(command, group);
    if (unsupported != null) {
      return unsupported;
    }
    List<Event> events = new ArrayList<>();
    Member registered = group.member(command.member());
    Session old = registered == null ? null : state.session(registered.session());
    if (registered != null) {
      if (old == null || !command.provesDeathOf(registered)) {
        return alreadyExists(command);
      }
      events.addAll(LeaseTerminations.endSession(state, old, ChangeCause.PROVEN_DEAD));
    }
    events.addAll(agreements.joined(command));
    long oneCommandId = OneCommandIds.contains(command.session()) ? nextOneCommandId() : 0;
    events.add(
        new MemberEvent.MemberJoined(
            command.group(),
            command.member(),
            command.session(),
            command.incarnation(),
            command.directory(),
            command.address(),
            command.metadata(),
            command.site(),
            readiness(command, group),
            command.handlesReleaseRequests(),
            oneCommandId));
    long joinRevision = oneCommandId != 0 ? oneCommandId : revisionAfter(events);
    return Decision.accept(
        new Outcome.Joined(joinRevision), LostClaims.afterRestart(state, command, old), events);
  }

  /**
   * Rejects a new member on which a setting of the group would have no effect. A member that the
   * group knows is admitted, or its next restart or lost session would end a service that has
   * worked.
   */
  private @Nullable Decision unsupportedSetting(AgentCommand.Join command, Group group) {
    if (!state.cluster().has(ReplayRule.UNSUPPORTED_SETTINGS)
        || group.member(command.member()) != null
        || group.formerMember(command.member()) != null) {
      return null;
    }
    return UnsupportedSetting.in(group.info().spec(), command.metadata()).stream()
        .findFirst()
        .map(setting ->
            Decision.reject(Code.PRECONDITION, "group", setting.explain(command.member())))
        .orElse(null);
  }

  private Decision claimLease(AgentCommand.ClaimLease command) {
    Outcome.Rejected invalid = InputValidation.claim(command.claim());
    return invalid != null
        ? new Decision.Reject(invalid)
        : claims.claim(command, join(command.join()));
  }

  private Decision endPromises(AgentCommand.EndPromises command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    return PromiseRules.isAwaited(state, member)
        ? Decision.accept(new AgreementEvent.PromisesEnded(member))
        : Decision.noChange();
  }

  private long revisionAfter(List<Event> events) {
    return state.revision()
        + events.stream()
            .filter(
                event -> !(event instanceof MemberEvent change && change.isForOneCommand(state)))
            .count();
  }

  /**
   * Returns the initial readiness. A member that has to run the group's health checks starts as
   * {@code SYNCING}, because it learns of the checks only by joining.
   */
  private static MemberReadiness readiness(AgentCommand.Join command, Group group) {
    return waitsForChecks(command, group) || isBarred(command.session(), command.readiness())
        ? MemberReadiness.SYNCING
        : command.readiness();
  }

  /**
   * A member that exists for one command is never READY, because its leases would have no holder in
   * the history.
   */
  private static boolean isBarred(long session, MemberReadiness readiness) {
    return readiness == MemberReadiness.READY && OneCommandIds.contains(session);
  }

  private static boolean waitsForChecks(AgentCommand.Join command, Group group) {
    return command.runsChecks()
        && command.readiness() == MemberReadiness.READY
        && !group.info().spec().checks().isEmpty();
  }

  /**
   * Decides a join by a session that is already a member of the group. Returns the existing
   * membership, or a rejection if the member id or the incarnation differs. Returns null if the
   * session is not a member.
   */
  private static @Nullable Decision rejoin(
      AgentCommand.Join command, Session session, Group group) {
    String existingId = session.memberships().get(command.group());
    if (existingId == null) {
      return null;
    }
    Member member = group.member(existingId);
    if (!existingId.equals(command.member()) || member == null) {
      return Decision.reject(
          Code.ALREADY_EXISTS,
          "member",
          "this session has already joined group " + command.group() + " as member " + existingId);
    }
    if (!member.incarnation().equals(command.incarnation())) {
      return Decision.reject(
          Code.ALREADY_EXISTS,
          "incarnation",
          "this session joined as incarnation "
              + member.incarnation()
              + "; a new process must open a new session");
    }
    List<Event> events =
        member.readiness() == command.readiness()
                || waitsForChecks(command, group)
                || isBarred(command.session(), command.readiness())
            ? List.of()
            : List.of(
                new MemberEvent.ReadinessChanged(
                    command.group(), command.member(), command.readiness(), "", null));
    return Decision.accept(new Outcome.Joined(member.joinRevision()), events);
  }

  private static Decision alreadyExists(AgentCommand.Join command) {
    return Decision.reject(
        Code.ALREADY_EXISTS,
        "member",
        "member "
            + command.member()
            + " of group "
            + command.group()
            + " is alive in another process; two processes must not share a member id");
  }

  private Decision leave(AgentCommand.Leave command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    Session session = state.session(command.session());
    if (session != null && !session.slotsIn(command.group()).isEmpty()) {
      return Decision.reject(
          Code.PRECONDITION, "group", "the member still holds a lease in group " + command.group());
    }
    if (session != null && !session.claimsIn(command.group()).isEmpty()) {
      return Decision.reject(
          Code.PRECONDITION,
          "group",
          "the member still holds or waits for a lock in group " + command.group());
    }
    return Decision.accept(
        new MemberEvent.MemberGone(command.group(), member.id(), ChangeCause.LEFT));
  }

  private Decision setReadiness(AgentCommand.SetReadiness command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    Evidence evidence = state.cluster().storesEvidence() ? command.evidence() : null;
    List<Event> events = new ArrayList<>();
    if (evidence != null && evidence.restarts() > member.record().restarts()) {
      events.add(
          new MemberEvent.WorkRestarted(member, evidence.restarts(), evidence.restartDetail()));
    }
    boolean repeats =
        evidence == null
            ? command.repeats(member.readiness(), member.readinessDetail())
            : command.repeats(member.readiness(), member.readinessDetail(), member.conditions());
    if (!repeats && !isBarred(command.session(), command.readiness())) {
      events.add(
          new MemberEvent.ReadinessChanged(
              command.group(),
              member.id(),
              command.readiness(),
              command.detail(),
              evidence == null ? null : evidence.conditions()));
    }
    if (evidence != null && measuresLatestStart(member, evidence)) {
      events.add(new MemberEvent.StartMeasured(command.group(), evidence.startMillis()));
    }
    return events.isEmpty() ? Decision.noChange() : Decision.accept(Outcome.Done.DONE, events);
  }

  /** A member that is not working reports an earlier start, which only beats knowing none. */
  private boolean measuresLatestStart(Member member, Evidence evidence) {
    Group group = state.requireGroup(member.group());
    long known = group.info().operating().startMillis();
    return evidence.startMillis() != 0
        && evidence.startMillis() != known
        && (known == 0
            || (evidence.conditions().stream().noneMatch(each -> each.source().needsRole())
                && group
                    .leases()
                    .anyMatch(each -> each.session() == member.session() && each.works())));
  }

  private Decision setObstacle(AgentCommand.SetObstacle command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    return member.isForOneCommand() || Obstacle.haveSameKind(member.obstacle(), command.obstacle())
        ? Decision.noChange()
        : Decision.accept(new MemberEvent.ObstacleChanged(member.withObstacle(command.obstacle())));
  }

  private Decision reportWorkTimes(AgentCommand.ReportWorkTimes command) {
    List<Incident> changed = ReportedTimes.changes(state, command);
    return changed.isEmpty()
        ? Decision.noChange()
        : Decision.accept(new MemberEvent.TimesReported(changed));
  }

  private Decision returns(AgentCommand.Returns command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    GroupSpec spec = state.requireGroup(command.group()).info().spec();
    Entity.Key delayKey =
        PendingDelay.keyOf(command.group(), PendingDelay.Kind.RETURN, command.session());
    return !spec.mode().isSharded()
            || spec.setting(GroupSetting.RETURN_GRACE) == 0
            || state.pendingDelay(delayKey) != null
        ? Decision.noChange()
        : Decision.accept(
            new MemberEvent.MemberReturns(command.group(), member.id(), command.session()));
  }

  private static Decision noSession(long session) {
    return Decision.reject(
        Code.NOT_FOUND, "session", "session " + session + " no longer exists; open a new session");
  }

  public static Decision noMembership(String group) {
    return Decision.reject(
        Code.NOT_FOUND,
        "join_revision",
        "the session has no membership with this join revision in group " + group);
  }

  // ------------------------------------------------------------------ leases

  private Decision started(AgentCommand.Started command) {
    Lease lease = find(command.group(), command.slot(), command.session(), command.epoch());
    if (lease == null) {
      return noLease(command.epoch());
    }
    if (lease.isLeaving() || !lease.acceptsStart(command.unconfirmed())) {
      return Decision.noChange();
    }
    if (lease.started()) {
      return Decision.accept(new LeaseEvent.LeaseConfirmed(lease));
    }
    boolean unconfirmed =
        command.unconfirmed()
            && new TakeoverRules(state, state.requireGroup(lease.group())).needsConfirmation(lease);
    return Decision.accept(
        new LeaseEvent.LeaseStarted(
            lease.group(), lease.slot(), lease.member(), lease.epoch(), unconfirmed));
  }

  /**
   * Revokes a lapsed lease, which is one whose holder stopped being active on its own (protocol
   * rule 14). The lease ends once the holder has stopped.
   */
  private Decision lapsed(AgentCommand.Lapsed command) {
    Lease lease = find(command.group(), command.slot(), command.session(), command.epoch());
    if (lease == null) {
      return noLease(command.epoch());
    }
    return lease.isRevoked()
        ? Decision.noChange()
        : Decision.accept(LeaseTerminations.revokeLost(lease, command.cause(), command.detail()));
  }

  /**
   * Ends the lease so that the slot can move, but only if session, slot and epoch all match
   * (protocol rule 16).
   */
  private Decision stopped(AgentCommand.Stopped command) {
    Lease lease = find(command.group(), command.slot(), command.session(), command.epoch());
    if (lease != null) {
      return Decision.accept(Outcome.Done.DONE, releases.stopped(lease, command.stop()));
    }
    Event agreementEnded = agreements.stopped(command);
    return agreementEnded == null ? noLease(command.epoch()) : Decision.accept(agreementEnded);
  }

  private Decision enableReleaseRequests(AgentCommand.EnableReleaseRequests command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    return member.handlesReleaseRequests()
        ? Decision.noChange()
        : Decision.accept(new ReleaseEvent.RequestsEnabled(member));
  }

  private Decision releasing(AgentCommand.Releasing command) {
    Lease lease = find(command.group(), command.slot(), command.session(), command.epoch());
    return lease == null ? noLease(command.epoch()) : releases.releasing(lease, command);
  }

  private Decision reportReplica(AgentCommand.ReportReplica command) {
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return noMembership(command.group());
    }
    return member.isForOneCommand()
        ? Decision.noChange()
        : ReplicaDecisions.report(
            state.cluster(), state.requireGroup(command.group()), member, command);
  }

  private Decision proposeInSync(AgentCommand.ProposeInSync command) {
    Lease lease = find(command.group(), 0, command.session(), command.proposal().epoch());
    return lease == null
        ? noLease(command.proposal().epoch())
        : InSyncDecisions.propose(state.requireGroup(command.group()), lease, command.proposal());
  }

  private @Nullable Lease find(String groupName, int slot, long session, long epoch) {
    Group group = state.group(groupName);
    return group == null ? null : group.lease(slot, session, epoch);
  }

  private static Decision noLease(long epoch) {
    return Decision.reject(
        Code.NOT_FOUND, "epoch", "the session does not hold a lease under epoch " + epoch);
  }
}
