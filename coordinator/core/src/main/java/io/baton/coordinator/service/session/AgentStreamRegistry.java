package io.baton.coordinator.service.session;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.extension.Ticket;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.GroupRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the agent streams that are connected to the leader. Only the newest stream of a session is
 * valid, and it receives all assignments and acknowledgements. An assignment is always sent before
 * any acknowledgement or join response of the same or a later round (protocol rule 13).
 *
 * <p>Stream numbers are tracked only during one leadership. A re-elected leader may mistake an old
 * stream for the newest, which is harmless, because the agent ignores messages on it.
 */
public final class AgentStreamRegistry {
  private final Core core;
  private final GroupViewPublisher views;
  private final PendingTakeovers takeovers;
  private final StreamBatches batches = new StreamBatches();
  private final Map<Long, AgentConnection> bySession = new LinkedHashMap<>();

  /**
   * The highest stream number seen from each agent. An entry is kept as long as the agent's newest
   * session exists.
   */
  private final Map<String, Long> highestStreamNumbers = new HashMap<>();

  /** An agent that has missed a Welcome opens a second session, and leaves the first to expire. */
  private final Map<String, Long> newestSessionByAgent = new HashMap<>();

  private final Map<Long, String> agentBySession = new HashMap<>();
  private final Set<Long> sessionsWithoutRelay = new HashSet<>();
  private final Set<Long> sessionsIgnoringOverdue = new HashSet<>();

  /** The operations that streams need from the coordinator core. */
  public interface Core {
    ClusterState state();

    LeaderHint hint();

    /** Returns the ticket for the round that has just been applied, if it has one. */
    @Nullable Ticket ticket();

    int driftPermille();

    long wallMillis();

    /** See {@code CoreSettings.createsGroups}. */
    boolean createsGroups();

    /** Submits the commands together and in order, for the next round. */
    void propose(List<CommandRequest> requests, List<ResponseHandler<Outcome>> replies);

    /**
     * Submits a command that may wait a few milliseconds for a round that something else starts.
     */
    void proposeSoon(CommandRequest request, ResponseHandler<Outcome> reply);

    /** Returns whether the commands of all streams that are queued leave room in the next round. */
    boolean hasRoomInNextRound();

    /** Returns whether so much is queued that new sessions are refused. */
    boolean isFull();

    void renew(Renewal renewal);

    /** Returns the lease time since the session's last renewal. */
    long silentMillis(long session);

    /** Returns the view of a group's active members, addressed to the given session. */
    ToAgent.GroupView view(long session, String group);

    /** Runs {@code answer} after the next round, and refuses the agent's earlier such read. */
    void readInRound(String agent, Runnable answer, Consumer<RequestFailure> refuse);
  }

  public AgentStreamRegistry(Core core, GroupViewPublisher views, PendingTakeovers takeovers) {
    this.core = core;
    this.views = views;
    this.takeovers = takeovers;
  }

  /**
   * Accepts a new stream. The welcome message is sent after a round has opened or confirmed its
   * session.
   */
  public CoordinatorApi.AgentConnection open(OpenRequest open, AgentStream stream) {
    AgentConnection connection =
        new AgentConnection(open, stream, batches, core, takeovers, this::onStreamEnded);
    long highest = highestStreamNumbers.getOrDefault(open.agentId(), 0L);
    if (open.streamNumber() <= highest) {
      connection.reject(
          new RequestFailure.Replaced(
              "stream " + open.streamNumber() + " is not newer than stream " + highest));
      return connection;
    }
    highestStreamNumbers.put(open.agentId(), open.streamNumber());
    if (open.session() == 0) {
      openSession(connection, open);
    } else {
      resume(connection);
    }
    return connection;
  }

  private void openSession(AgentConnection connection, OpenRequest open) {
    CommandRequest request =
        CommandRequest.of(
            new AgentCommand.OpenSession(
                connection.agentId(), open.account(), open.forOneCommand()));
    core.propose(
        List.of(request),
        List.of(
            connection.reply(outcome -> {
              if (outcome instanceof Outcome.Applied applied
                  && applied.result() instanceof Outcome.Opened opened) {
                welcome(connection, opened.session());
              }
            })));
  }

  /**
   * Resumes a session after a linearizable read. A local read is not enough to report that the
   * session has ended, because this coordinator may have lost leadership without having noticed.
   */
  private void resume(AgentConnection connection) {
    core.readInRound(
        connection.agentId(),
        () -> {
          Session session = core.state().session(connection.session());
          if (session == null || !session.agent().equals(connection.agentId())) {
            closeWithSessionGone(connection, ChangeCause.SESSION_EXPIRED);
          } else if (session.superseded()) {
            closeWithSessionGone(connection, ChangeCause.SUPERSEDED);
          } else {
            welcome(connection, session.id());
          }
        },
        connection::close);
  }

  private void welcome(AgentConnection connection, long sessionId) {
    Session session = core.state().session(sessionId);
    if (connection.isClosed() || session == null) {
      return;
    }
    AgentConnection before = bySession.put(sessionId, connection);
    if (before != null && before != connection) {
      before.close(
          new RequestFailure.Replaced(
              "the stream was replaced by a newer stream of the same session"));
    }
    agentBySession.put(sessionId, connection.agentId());
    newestSessionByAgent.merge(connection.agentId(), sessionId, Math::max);
    if (!connection.canUseRelay()) {
      sessionsWithoutRelay.add(sessionId);
    }
    if (!connection.obeysOverdue()) {
      sessionsIgnoringOverdue.add(sessionId);
    }
    connection.welcome(session);
  }

  private void refreshAllowances(String name) {
    Group group = core.state().group(name);
    if (group == null) {
      return;
    }
    GroupRules rules = new GroupRules(core.state(), group);
    for (Member member : group.members().values()) {
      AgentConnection connection = bySession.get(member.session());
      if (connection != null) {
        connection.refreshAllowance(rules, member);
      }
    }
  }

  /**
   * Sends the assignments, claim states and views that a round changed. Must be called before
   * anything from that round is acknowledged.
   */
  public void sendAssignments(RoundResult result, long nowNanos) {
    if (bySession.isEmpty()) {
      return;
    }
    result.touched().forEach(this::recheckCoverage);
    // Work may be waiting for a holder's assignment, but not for that of a former holder.
    List<MembershipRef> holders = new ArrayList<>();
    List<MembershipRef> others = new ArrayList<>();
    for (MembershipRef ref : result.orders()) {
      Session session = core.state().session(ref.session());
      (session != null && !session.slotsIn(ref.group()).isEmpty() ? holders : others).add(ref);
    }
    batches.collect(() -> holders.forEach(this::sendAssignment));
    batches.collect(() -> {
      others.forEach(this::sendAssignment);
      sendOtherChanges(result, nowNanos);
    });
  }

  /** Runs an action, whose messages to each agent then travel together. */
  public void sendTogether(Runnable action) {
    batches.collect(action);
  }

  private void recheckCoverage(Entity.Key key, Optional<Entity> changed) {
    switch (key.kind()) {
      case HOST_DRAIN, ZONE_DRAIN -> bySession.values().forEach(each -> each.coverage().clear());
      case GROUP ->
          changed.ifPresent(_ ->
              core.state()
                  .requireGroup(key.name())
                  .members()
                  .values()
                  .forEach(this::recheckCoverage));
      case MEMBER -> changed.ifPresent(member -> recheckCoverage((Member) member));
      default -> {}
    }
  }

  private void recheckCoverage(Member member) {
    AgentConnection connection = bySession.get(member.session());
    if (connection != null) {
      connection.coverage().recheck(core.state(), member);
    }
  }

  private void sendOtherChanges(RoundResult result, long nowNanos) {
    result.settled().forEach(this::refreshAllowances);
    for (ClaimRef ref : result.claims()) {
      AgentConnection connection = bySession.get(ref.session());
      if (connection != null) {
        connection.sendClaimState(ref, null);
      }
    }
    views.changed(result.views());
    sendViews(nowNanos);
  }

  private void sendAssignment(MembershipRef ref) {
    AgentConnection connection = bySession.get(ref.session());
    if (connection != null) {
      connection.sendAssignment(ref.group());
    }
  }

  /**
   * Sends the views of groups whose active members have changed, subject to the rate limit of
   * {@link GroupViewPublisher}.
   */
  public void sendViews(long nowNanos) {
    batches.collect(() -> views.due(nowNanos).forEach(this::sendViewsOf));
  }

  private void sendViewsOf(String name) {
    Group group = core.state().group(name);
    if (group != null) {
      group.members().values().forEach(this::sendView);
    }
  }

  private void sendView(Member member) {
    AgentConnection connection = bySession.get(member.session());
    if (connection != null) {
      connection.sendView(member.group());
    }
  }

  /**
   * Acknowledges the renewals of a round. Sessions that ended in the round are skipped; {@link
   * #closeEndedSessions} notifies their agents and includes the cause.
   */
  public void acknowledge(RoundResult result) {
    for (RenewalResult renewal : result.renewals()) {
      AgentConnection connection = bySession.get(renewal.session());
      Session session = core.state().session(renewal.session());
      if (connection != null && session != null && !renewal.isSessionGone()) {
        connection.acknowledge(session, renewal.keepalive());
      }
    }
  }

  /**
   * Closes the streams of sessions that ended or were superseded in a round, and removes their
   * entries.
   */
  public void closeEndedSessions(RoundResult result) {
    for (HistoryEvent event : result.allEvents()) {
      if (event.type() == HistoryEvent.Type.SESSION_ENDED
          || event.type() == HistoryEvent.Type.SESSION_SUPERSEDED) {
        sessionsWithoutRelay.remove(event.session());
        sessionsIgnoringOverdue.remove(event.session());
        String agent = agentBySession.remove(event.session());
        if (agent != null && newestSessionByAgent.remove(agent, event.session())) {
          highestStreamNumbers.remove(agent);
        }
        AgentConnection connection = bySession.get(event.session());
        if (connection != null) {
          ChangeCause cause = event.cause();
          closeWithSessionGone(connection, cause == null ? ChangeCause.SESSION_EXPIRED : cause);
        }
      }
    }
  }

  private void closeWithSessionGone(AgentConnection connection, ChangeCause cause) {
    connection.closeWithSessionGone(cause);
    highestStreamNumbers.remove(connection.agentId(), connection.streamNumber());
  }

  private void onStreamEnded(AgentConnection connection) {
    if (connection.session() == 0) {
      highestStreamNumbers.remove(connection.agentId(), connection.streamNumber());
    } else if (bySession.remove(connection.session(), connection)) {
      takeovers.dropSession(connection.session());
    }
  }

  /**
   * Closes all streams after the loss of leadership, so that the agents reconnect to the new
   * leader.
   */
  public void closeAll(RequestFailure why) {
    List<AgentConnection> all = new ArrayList<>(bySession.values());
    bySession.clear();
    views.clear();
    highestStreamNumbers.clear();
    agentBySession.clear();
    newestSessionByAgent.clear();
    sessionsWithoutRelay.clear();
    sessionsIgnoringOverdue.clear();
    all.forEach(c -> c.close(why));
  }

  /** Returns whether the session's agent can renew only over its own connection to the leader. */
  public boolean needsDirectConnection(long session) {
    return sessionsWithoutRelay.contains(session);
  }

  /** Returns whether the session's agent interrupts its work only if its lease is revoked. */
  public boolean ignoresOverdue(long session) {
    return sessionsIgnoringOverdue.contains(session);
  }

  /** Returns whether some agent uses no relay. Such an agent is assumed not to extend either. */
  public boolean hasAgentsWithoutRelay() {
    return !sessionsWithoutRelay.isEmpty();
  }

  public int size() {
    return bySession.size();
  }
}
