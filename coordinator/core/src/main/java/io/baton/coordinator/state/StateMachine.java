package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LeaseReport;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.decision.AccessDecisions;
import io.baton.coordinator.state.decision.AgentDecisions;
import io.baton.coordinator.state.decision.ClusterDecisions;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.decision.FollowUpDecisions;
import io.baton.coordinator.state.decision.GroupDecisions;
import io.baton.coordinator.state.decision.LeaderDecisions;
import io.baton.coordinator.state.decision.OperatorDecisions;
import io.baton.coordinator.state.incident.IncidentTable;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobDecisions;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.LockDecisions;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies rounds of commands to a {@link ClusterState}. Every coordinator applies the same rounds
 * in the same order, and therefore has the same state.
 *
 * <p>A command is processed in two steps. First a decider reads the state and returns events or a
 * rejection. Then {@link EventApplier} applies the events, which never fails. Automatic
 * consequences of the new state ({@link FollowUpDecisions}) are computed and applied in the same
 * round.
 *
 * <p>An instance lives for one call, so the state machine remembers nothing outside the state. Call
 * it only on the thread that owns the state.
 */
public final class StateMachine {
  private final ClusterState state;
  private final FollowUpDecisions followUps;

  /** The time of the previous round. This round's renewals arrived after it. */
  private final long previousMillis;

  private StateMachine(ClusterState state) {
    this.state = state;
    this.followUps = new FollowUpDecisions(state);
    this.previousMillis = state.incidents().availability().lastRoundMillis();
  }

  /**
   * Applies one round. Bad input never causes a failure: an invalid command is rejected and changes
   * nothing.
   */
  public static RoundResult apply(ClusterState state, Round round) {
    state.roundAtMillis(round.atMillis());
    return new StateMachine(state).applyRound(round);
  }

  /**
   * Returns the rejection that the command would get now, or null if it would be accepted. Does not
   * change the state.
   */
  public static Outcome.@Nullable Rejected rejectionOf(ClusterState state, Command command) {
    return decide(state, command) instanceof Decision.Reject refuse ? refuse.rejection() : null;
  }

  /** Like {@link #rejectionOf}, but also rejects a command that needs a higher feature level. */
  public static Outcome.@Nullable Rejected rejectionAtLevel(ClusterState state, Command command) {
    Outcome.Rejected why = rejectionOf(state, command);
    return why != null || command.neededLevel() <= state.cluster().featureLevel()
        ? why
        : new Outcome.Rejected(
            Outcome.Code.PRECONDITION,
            "",
            "this request requires feature level "
                + command.neededLevel()
                + "; run baton cluster raise-level");
  }

  /**
   * Returns the access control that would result from the command, which is the current one if the
   * command would be rejected. Does not change the state.
   */
  public static AccessControl accessAfter(ClusterState state, AccessCommand command) {
    AccessControl after = state.access();
    if (decide(state, command) instanceof Decision.Accept accepted) {
      for (Event event : accepted.events()) {
        after = ((ClusterEvent.AccessChange) event).after(after);
      }
    }
    return after;
  }

  private static Decision decide(ClusterState state, Command command) {
    long atMillis = state.roundAtMillis();
    return switch (command) {
      case ClusterCommand c -> new ClusterDecisions(state).decide(c);
      case GroupCommand c -> new GroupDecisions(state).decide(c);
      case OperatorCommand c -> new OperatorDecisions(state).decide(c);
      case AgentCommand c -> new AgentDecisions(state, atMillis).decide(c);
      case LeaderCommand c -> new LeaderDecisions(state).decide(c);
      case AccessCommand c -> new AccessDecisions(state, atMillis).decide(c);
      case LockCommand c -> new LockDecisions(state).decide(c);
      case JobCommand c -> new JobDecisions(state, atMillis).decide(c);
    };
  }

  private RoundResult applyRound(Round round) {
    if (state.cluster().recordsIncidents()) {
      IncidentTable table = state.incidents();
      table.put(table.availability().afterRound(round.atMillis(), !state.sessions().isEmpty()));
    }
    EventApplier applier = new EventApplier(state, round.atMillis());
    List<RenewalResult> renewals = new ArrayList<>(round.renewals().size());
    for (Renewal renewal : round.renewals()) {
      renewals.add(renew(renewal, applier));
    }
    applier.beginCommand(Actor.SYSTEM);
    applier.settle(followUps);
    List<Outcome> outcomes = new ArrayList<>(round.requests().size());
    for (CommandRequest request : round.requests()) {
      if (!settlesLater(request.command())) {
        applier.settleDeferred(followUps);
      }
      outcomes.add(applyRequest(request, applier));
    }
    applier.settleDeferred(followUps);
    applier.compact();
    RoundChanges changes = applier.changes();
    return new RoundResult(
        round,
        renewals,
        outcomes,
        changes.history(),
        changes.allEvents(),
        changes.retainedEvents(),
        changes.touched(),
        changes.changedAssignments(),
        changes.changedViews(),
        applier.claimsToNotify(),
        changes.settledGroups());
  }

  /**
   * Increments the session's renewal number, or reports that the session is gone. Each coordinator
   * records when it applied the renewal (protocol rule 5). A renewal creates no event and no
   * revision.
   */
  private RenewalResult renew(Renewal renewal, EventApplier applier) {
    Session session = state.session(renewal.session());
    if (session == null || session.superseded()) {
      return new RenewalResult(renewal.session(), renewal.keepalive(), 0);
    }
    renewal
        .progress()
        .forEach((group, progress) -> {
          if (session.progress(group, progress)) {
            applier.onProgress(group);
          }
        });
    state.claimableGroupsOf(session).forEach(applier::onProgress);
    return new RenewalResult(renewal.session(), renewal.keepalive(), session.renew(previousMillis));
  }

  private Outcome applyRequest(CommandRequest request, EventApplier applier) {
    RequestId id = request.id();
    if (id != null) {
      StoredResponse cached = state.responses().find(id);
      if (cached != null) {
        return cached.answer();
      }
      if (state.responses().isAcknowledged(id)) {
        return new Outcome.Rejected(
            Outcome.Code.STALE_REQUEST,
            "id.sequence",
            "the client has already acknowledged this request as complete, so its response was"
                + " discarded");
      }
      if (id.baseRevision() < state.cluster().answersFloor()) {
        return new Outcome.Rejected(
            Outcome.Code.STALE_REQUEST,
            "id.base_revision",
            "responses to requests with a base revision below "
                + state.cluster().answersFloor()
                + " were discarded; check whether the request took effect, then send a new one");
      }
    }
    Decision decision = decide(state, request.command());
    if (decision instanceof Decision.Reject refuse) {
      return refuse.rejection();
    }
    Decision.Accept accepted = (Decision.Accept) decision;
    applier.beginCommand(request.actor());
    accepted.locks().forEach(applier::applyLockEvent);
    accepted.events().forEach(applier::applyEvent);
    if (settlesLater(request.command())) {
      applier.deferSettling();
    } else {
      applier.settle(followUps);
    }
    AgentCommand.Join join = AgentCommand.joinOf(request.command());
    if (join != null) {
      renewByJoin(join, applier);
    }
    Outcome.Applied applied = new Outcome.Applied(state.revision(), accepted.result());
    if (id != null) {
      applier.cacheResponse(id, applied);
    }
    return applied;
  }

  /**
   * Returns whether the command's follow-up events wait for the next other command, or the end of
   * the round. Settling a sharded group visits all of its slots, so settling after each slot's
   * report would take quadratic time.
   */
  private boolean settlesLater(Command command) {
    Group group = command instanceof LeaseReport report ? state.group(report.group()) : null;
    return group != null
        && group.info().spec().mode().isSharded()
        && state.cluster().has(ReplayRule.BATCHED_SHARD_REPORTS);
  }

  /** Renews the session, because a join counts as a renewal (protocol rule 5). */
  private void renewByJoin(AgentCommand.Join join, EventApplier applier) {
    Session session = state.session(join.session());
    if (session != null) {
      session.renew(previousMillis);
      if (state.cluster().has(ReplayRule.JOIN_ENDS_SILENCE)) {
        state.claimableGroupsOf(session).forEach(applier::onProgress);
        applier.settle(followUps);
      }
    }
  }
}
