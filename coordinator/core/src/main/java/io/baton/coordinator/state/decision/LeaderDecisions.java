package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lifetime.Drains;
import io.baton.coordinator.state.lifetime.LifetimeDecisions;
import io.baton.coordinator.state.lock.LostClaims;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.ReplicationEvent;
import io.baton.coordinator.state.replica.SuccessionRules;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides {@link LeaderCommand}s by verifying that the condition that the leader detected still
 * holds. Reads the state but does not change it.
 */
public final class LeaderDecisions {
  private final ClusterState state;

  public LeaderDecisions(ClusterState state) {
    this.state = state;
  }

  public Decision decide(LeaderCommand command) {
    return switch (command) {
      case LeaderCommand.SuspectSelf c -> suspectSelf(c);
      case LeaderCommand.Settle c -> settle(c);
      case LeaderCommand.Expire c -> expire(c);
      case LeaderCommand.ExpireSession c -> expireSession(c);
      case LeaderCommand.Takeover c -> takeover(c);
      case LeaderCommand.ForceFree c -> forceFree(c);
      case LeaderCommand.Disconnected c -> disconnected(c);
      case LeaderCommand.WaitOver c -> waitOver(c);
      case LeaderCommand.Forget c -> forget(c);
      case LeaderCommand.ReleaseOverdue c -> new ReleaseDecisions(state).overdue(c);
      case LeaderCommand.Sweep c -> new LifetimeDecisions(state).sweep(c);
    };
  }

  private Decision suspectSelf(LeaderCommand.SuspectSelf command) {
    return command.term() <= state.cluster().suspectedTerm()
        ? Decision.obsolete(
            "the leader of term " + command.term() + " has already reported a mass session loss")
        : Decision.accept(
            new ClusterEvent.LeaderSuspectedItself(
                command.coordinator(), command.term(), command.lost(), command.renewed()));
  }

  private Decision settle(LeaderCommand.Settle command) {
    Group group = state.group(command.group());
    return group == null || !group.info().hasHold(command.specRevision())
        ? Decision.obsolete("no TTL reduction is pending for this spec revision")
        : Decision.accept(new GroupEvent.TtlSettled(command.group(), command.specRevision()));
  }

  /**
   * Expires the session in the group, unless a later renewal or a newer spec precedes the command
   * in the log (protocol rule 7).
   */
  private Decision expire(LeaderCommand.Expire command) {
    return expireInGroup(
        command.session(),
        command.group(),
        command.renewalNumber(),
        command.specRevision(),
        ChangeCause.SESSION_EXPIRED,
        command.silentMillis());
  }

  /**
   * Expires a disconnected session before its TTL has passed, in a group that has stored a {@code
   * disconnect-grace}. No group has one from {@link ReplayRule#NO_DISCONNECT_GRACE} on.
   */
  private Decision disconnected(LeaderCommand.Disconnected command) {
    Group group = state.group(command.group());
    if (group != null && group.info().spec().failover().disconnectGraceMillis() == 0) {
      return Decision.obsolete("the group does not set disconnect-grace");
    }
    return expireInGroup(
        command.session(),
        command.group(),
        command.renewalNumber(),
        command.specRevision(),
        ChangeCause.DISCONNECTED,
        command.silentMillis());
  }

  private Decision expireInGroup(
      long sessionId,
      String groupName,
      long renewalNumber,
      long specRevision,
      ChangeCause cause,
      long silentMillis) {
    Session session = state.session(sessionId);
    Group group = state.group(groupName);
    if (session == null || group == null) {
      return Decision.obsolete("the session or the group no longer exists");
    }
    if (session.renewalNumber() != renewalNumber || group.info().specRevision() != specRevision) {
      return Decision.obsolete("the session was renewed or the spec has changed");
    }
    List<Event> events = LeaseTerminations.endLeases(state, session, group, cause, silentMillis);
    String member = session.memberships().get(groupName);
    if (member != null) {
      events.add(new MemberEvent.MemberGone(groupName, member, cause));
    }
    return Decision.accept(
        Outcome.Done.DONE, LostClaims.afterExpiry(state, session, groupName), events);
  }

  private Decision expireSession(LeaderCommand.ExpireSession command) {
    Session session = state.session(command.session());
    if (session == null || session.renewalNumber() != command.renewalNumber()) {
      return Decision.obsolete("the session was renewed or has ended");
    }
    if (!session.memberships().isEmpty() || !session.holdsNothing()) {
      return Decision.obsolete("the session still has a membership, a lease or a lock");
    }
    return Decision.accept(new MemberEvent.SessionEnded(session.id(), ChangeCause.SESSION_EXPIRED));
  }

  /**
   * Supersedes a silent session, so that a new incarnation can join (protocol rule 18). The
   * session's leases are revoked, but do not end before its deadline.
   */
  private Decision takeover(LeaderCommand.Takeover command) {
    Session session = state.session(command.session());
    if (session == null
        || session.superseded()
        || session.renewalNumber() != command.renewalNumber()) {
      return Decision.obsolete("the session was renewed or has ended");
    }
    List<Event> events = new ArrayList<>();
    for (String name : session.groups()) {
      for (Lease lease : LeaseTerminations.leasesOf(session, state.requireGroup(name))) {
        if (!lease.isRevoked()) {
          events.add(LeaseTerminations.revokeLost(lease, ChangeCause.SUPERSEDED, hangOf(lease)));
        }
      }
    }
    session
        .memberships()
        .forEach((group, id) ->
            events.add(new MemberEvent.MemberGone(group, id, ChangeCause.SUPERSEDED)));
    events.add(new MemberEvent.SessionSuperseded(session.id()));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  /** Returns the holder's report of a hang, which would otherwise end with its membership. */
  private String hangOf(Lease lease) {
    Member holder = state.requireGroup(lease.group()).holder(lease);
    return holder != null && holder.reportsHang() && state.cluster().has(ReplayRule.HUNG_MEMBERS)
        ? holder.readinessDetail()
        : "";
  }

  /**
   * Ends a revoked lease whose holder has not reported a stop (protocol rule 16). The command must
   * match the lease's epoch and revocation. It is rejected if the spec, and so possibly the TTL,
   * has changed (protocol rule 8).
   */
  private Decision forceFree(LeaderCommand.ForceFree command) {
    Group group = state.group(command.group());
    Lease lease = group == null ? null : group.lease(command.slot());
    if (group == null
        || lease == null
        || lease.epoch() != command.epoch()
        || lease.revocation() == null
        || lease.revocation().revision() != command.revokedRevision()
        || group.info().specRevision() != command.specRevision()) {
      return Decision.obsolete("the lease has moved or the spec has changed");
    }
    return Decision.accept(
        Outcome.Done.DONE, LeaseTerminations.endWithoutReport(state, lease, ChangeCause.FORCED, 0));
  }

  /**
   * Ends a pending delay, unless it has already ended or another delay has replaced it under the
   * same key.
   */
  private Decision waitOver(LeaderCommand.WaitOver command) {
    PendingDelay delay =
        state.pendingDelay(PendingDelay.keyOf(command.group(), command.kind(), command.number()));
    if (delay == null
        || delay.revision() != command.revision()
        || delay.kind() == PendingDelay.Kind.RELEASE) {
      return Decision.obsolete("the delay is no longer pending");
    }
    return Decision.accept(Outcome.Done.DONE, events(delay));
  }

  private Decision forget(LeaderCommand.Forget command) {
    HistoryRetention retention = state.historyRetentions().get(command.group());
    return retention == null
            || retention.oldestOfEachLane().stream()
                .noneMatch(page -> page.revision() == command.pageRevision())
        ? Decision.obsolete("the page is not the oldest page of the retained history")
        : Decision.accept(
            new ClusterEvent.HistoryForgotten(command.group(), command.pageRevision()));
  }

  private List<Event> events(PendingDelay delay) {
    Event passed = new GroupEvent.WaitPassed(delay);
    return switch (delay.kind()) {
      case LOCK_DELAY,
          COOL_DOWN,
          FLAP,
          CALM,
          GATHER,
          RETURN,
          RESTORE,
          OLD_COPY,
          RECOVERY,
          FAILED_START,
          SLOT_BACKOFF,
          SLOT_RECOVERY,
          PROBATION,
          MOVE_BACKOFF,
          RESTORED_CLAIM,
          CLAIM_GRACE,
          HOLDER_GIVEN_UP,
          AWAITED_PEER,
          LAST_PROMISE,
          RETRY,
          PROOF,
          POSITIONS ->
          List.of(passed);
      case CATCH_UP -> List.of(catchUpEnded(delay));
      case ABSENCE -> List.of(absenceEnded(delay));
      case DRAIN -> List.of(Drains.expiry(state, delay).orElse(passed));
      case RELEASE -> throw new IllegalStateException("only ReleaseOverdue may end " + delay);
      case PAUSE ->
          List.of(
              delay.group().isEmpty()
                  ? new ClusterEvent.ClusterResumed(ChangeCause.DEADLINE_PASSED)
                  : new GroupEvent.GroupResumed(delay.group(), ChangeCause.DEADLINE_PASSED));
      case SWITCHOVER ->
          List.of(
              new LeaseEvent.SwitchoverDropped(
                  delay.group(), (int) delay.number(), target(delay), ChangeCause.DEADLINE_PASSED));
    };
  }

  private String target(PendingDelay switchover) {
    Slot slot = state.requireGroup(switchover.group()).slots().get((int) switchover.number());
    Slot.Planned planned = slot == null ? null : slot.planned();
    return planned == null ? "" : planned.to();
  }

  /** Reports a timeout only if the slot was still waiting for a successor to catch up. */
  private Event catchUpEnded(PendingDelay delay) {
    SuccessionRules succession =
        new GroupRules(state, state.requireGroup(delay.group())).succession();
    FinalPosition awaited = succession == null ? null : succession.awaitedPosition();
    return succession == null || awaited == null
        ? new GroupEvent.WaitPassed(delay)
        : new ReplicationEvent.CatchUpTimedOut(delay, awaited, succession.target());
  }

  /** The member may have returned without reporting its copy yet. */
  private Event absenceEnded(PendingDelay delay) {
    Group group = state.requireGroup(delay.group());
    return Stream.ofNullable(group.replication())
        .flatMap(data -> data.replicas().values().stream())
        .filter(
            copy -> copy.joinRevision() == delay.number() && group.member(copy.member()) == null)
        .<Event>map(copy -> new ReplicationEvent.Expired(delay, copy.member()))
        .findFirst()
        .orElse(new GroupEvent.WaitPassed(delay));
  }
}
