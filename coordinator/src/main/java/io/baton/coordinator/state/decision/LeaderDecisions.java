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
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import java.util.ArrayList;
import java.util.List;

/** Decides whether what the leader found still holds. Reads the state, changes nothing. */
public final class LeaderDecisions implements LeaderCommand.Handler<Decision> {
  private final ClusterState state;

  public LeaderDecisions(ClusterState state) {
    this.state = state;
  }

  @Override
  public Decision suspectSelf(LeaderCommand.SuspectSelf command) {
    return command.term() <= state.cluster().suspectedTerm()
        ? Decision.overtaken("term " + command.term() + " has suspected itself already")
        : Decision.accept(
            new ClusterEvent.LeaderSuspectedItself(
                command.coordinator(), command.term(), command.lost(), command.renewed()));
  }

  @Override
  public Decision settle(LeaderCommand.Settle command) {
    Group group = state.group(command.group());
    return group == null || !group.info().isHeldBy(command.specRevision())
        ? Decision.overtaken("no such lowering of the TTL")
        : Decision.accept(new GroupEvent.TtlSettled(command.group(), command.specRevision()));
  }

  /** Rule 7: void if a later renewal stands in the log before it, or a newer spec. */
  @Override
  public Decision expire(LeaderCommand.Expire command) {
    return lose(
        command.session(),
        command.group(),
        command.renewalNumber(),
        command.specRevision(),
        Cause.SESSION_EXPIRED,
        command.silentMillis());
  }

  /** Rule 19: the same, sooner, where the group's spec takes a broken connection for a sign. */
  @Override
  public Decision disconnected(LeaderCommand.Disconnected command) {
    Group group = state.group(command.group());
    if (group != null && group.info().spec().failover().disconnectGraceMillis() == 0) {
      return Decision.overtaken("a broken connection proves nothing in this group");
    }
    return lose(
        command.session(),
        command.group(),
        command.renewalNumber(),
        command.specRevision(),
        Cause.DISCONNECTED,
        command.silentMillis());
  }

  private Decision lose(
      long sessionId,
      String groupName,
      long renewalNumber,
      long specRevision,
      Cause cause,
      long silentMillis) {
    Session session = state.session(sessionId);
    Group group = state.group(groupName);
    if (session == null || group == null) {
      return Decision.overtaken("session or group is gone");
    }
    if (session.renewalNumber() != renewalNumber || group.info().specRevision() != specRevision) {
      return Decision.overtaken("renewed since, or another spec");
    }
    List<Event> events = LeaseTerminations.endLeases(state, session, group, cause, silentMillis);
    String member = session.memberships().get(groupName);
    if (member != null) {
      events.add(new MemberEvent.MemberGone(groupName, member, cause));
    }
    return Decision.accept(
        Outcome.Done.DONE, LockDecisions.endAll(state, session, groupName), events);
  }

  @Override
  public Decision expireSession(LeaderCommand.ExpireSession command) {
    Session session = state.session(command.session());
    if (session == null || session.renewalNumber() != command.renewalNumber()) {
      return Decision.overtaken("renewed since, or gone");
    }
    if (!session.memberships().isEmpty() || !session.holdsNothing()) {
      return Decision.overtaken("the session belongs to a group");
    }
    return Decision.accept(new MemberEvent.SessionEnded(session.id(), Cause.SESSION_EXPIRED));
  }

  /**
   * Rule 18: a new incarnation takes a silent session's place; its leases wait for its deadline.
   */
  @Override
  public Decision takeover(LeaderCommand.Takeover command) {
    Session session = state.session(command.session());
    if (session == null
        || session.superseded()
        || session.renewalNumber() != command.renewalNumber()) {
      return Decision.overtaken("renewed since, or gone");
    }
    List<Event> events = new ArrayList<>();
    for (String name : session.groups()) {
      for (Lease lease : LeaseTerminations.leasesOf(session, state.groupThatExists(name))) {
        if (!lease.revoked()) {
          events.add(LeaseTerminations.revokeLost(lease, Cause.SUPERSEDED, ""));
        }
      }
    }
    session
        .memberships()
        .forEach(
            (group, id) -> events.add(new MemberEvent.MemberGone(group, id, Cause.SUPERSEDED)));
    events.add(new MemberEvent.SessionSuperseded(session.id()));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  /** Rule 16: a forced move names epoch and revocation; a changed spec makes it void (rule 8). */
  @Override
  public Decision forceFree(LeaderCommand.ForceFree command) {
    Group group = state.group(command.group());
    Lease lease = group == null ? null : group.lease(command.slot());
    if (group == null
        || lease == null
        || lease.epoch() != command.epoch()
        || lease.revocation() == null
        || lease.revocation().revision() != command.revokedRevision()
        || group.info().specRevision() != command.specRevision()) {
      return Decision.overtaken("the lease has moved, or another spec");
    }
    return Decision.accept(
        Outcome.Done.DONE, LeaseTerminations.take(state, lease, Cause.FORCED, 0));
  }

  /** Void where the wait is over already, or another one stands under its name. */
  @Override
  public Decision waitOver(LeaderCommand.WaitOver command) {
    PendingDelay wait =
        state.waitOf(PendingDelay.keyOf(command.group(), command.kind(), command.number()));
    if (wait == null
        || wait.revision() != command.revision()
        || wait.kind() == PendingDelay.Kind.RELEASE) {
      return Decision.overtaken("no such wait");
    }
    return Decision.accept(Outcome.Done.DONE, events(wait));
  }

  @Override
  public Decision forget(LeaderCommand.Forget command) {
    HistoryRetention chronicle = state.chronicles().get(command.group());
    return chronicle == null || chronicle.oldest().revision() != command.pageRevision()
        ? Decision.overtaken("no such page")
        : Decision.accept(new ClusterEvent.HistoryForgotten(command.group()));
  }

  @Override
  public Decision releaseOverdue(LeaderCommand.ReleaseOverdue command) {
    return new ReleaseDecisions(state).overdue(command);
  }

  private List<Event> events(PendingDelay wait) {
    Event passed = new GroupEvent.WaitPassed(wait);
    return switch (wait.kind()) {
      case LOCK_DELAY, COOL_DOWN, FLAP, CALM, GATHER, RETURN, RESTORE, OLD_COPY, RECOVERY ->
          List.of(passed);
      case RELEASE -> throw new IllegalStateException("only ReleaseOverdue ends " + wait);
      case PAUSE ->
          List.of(
              wait.group().isEmpty()
                  ? new ClusterEvent.ClusterResumed(Cause.DEADLINE_PASSED)
                  : new GroupEvent.GroupResumed(wait.group(), Cause.DEADLINE_PASSED));
      case SWITCHOVER ->
          List.of(
              new LeaseEvent.SwitchoverDropped(
                  wait.group(), (int) wait.number(), target(wait), Cause.DEADLINE_PASSED));
    };
  }

  private String target(PendingDelay switchover) {
    Slot slot = state.groupThatExists(switchover.group()).slots().get((int) switchover.number());
    Slot.Planned planned = slot == null ? null : slot.planned();
    return planned == null ? "" : planned.to();
  }
}
