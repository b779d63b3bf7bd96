package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClaimRef;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RenewalResult;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The agents' streams of a leader. One stream of a session counts, the newest (⚠ rule 13): orders
 * and acknowledgements go there, and an order goes before any acknowledgement or join answer of the
 * same or a later round.
 */
final class AgentStreamRegistry {
  private final Core core;
  private final GroupViewPublisher views;
  private final PendingTakeovers takeovers;
  private final Map<Long, AgentConnection> bySession = new LinkedHashMap<>();

  /** The highest stream number seen, by agent; kept for as long as its session. */
  private final Map<String, Long> highestNumber = new HashMap<>();

  private final Map<Long, String> agentBySession = new HashMap<>();

  /** What the streams need of the node around them. */
  interface Core {
    ClusterState state();

    LeaderHint hint();

    int driftPermille();

    /** See {@link CoreSettings#createsGroups}. */
    boolean createsGroups();

    /** Puts commands into one round, in order. */
    void propose(List<CommandRequest> requests, List<ResponseHandler<Outcome>> replies);

    void renew(Renewal renewal);

    /** The session's stream has ended, or there is a new one. */
    void connected(long session, boolean connected);

    /** Who is active in a group. */
    ToAgent.GroupView view(long session, String group);

    void readInRound(Runnable answer, Consumer<RequestFailure> refuse);
  }

  AgentStreamRegistry(Core core, GroupViewPublisher views, PendingTakeovers takeovers) {
    this.core = core;
    this.views = views;
    this.takeovers = takeovers;
  }

  /** Accepts a stream; it is welcomed once a round has confirmed or opened its session. */
  CoordinatorApi.AgentConnection open(OpenRequest open, AgentStream stream) {
    AgentConnection connection = new AgentConnection(open, stream, core, takeovers, this::ended);
    long highest = highestNumber.getOrDefault(open.agentId(), 0L);
    if (open.streamNumber() <= highest) {
      connection.ignore(
          new RequestFailure.Replaced(
              "stream " + open.streamNumber() + " is not newer than stream " + highest));
      return connection;
    }
    highestNumber.put(open.agentId(), open.streamNumber());
    if (open.session() == 0) {
      openSession(connection);
    } else {
      resume(connection);
    }
    return connection;
  }

  private void openSession(AgentConnection connection) {
    CommandRequest request = CommandRequest.of(new AgentCommand.OpenSession(connection.agentId()));
    core.propose(
        List.of(request),
        List.of(
            connection.reply(
                outcome -> {
                  if (outcome instanceof Outcome.Applied applied
                      && applied.result() instanceof Outcome.Opened opened) {
                    welcome(connection, opened.session());
                  }
                })));
  }

  /** Only a round can tell that a session is gone: a deposed leader may not know it yet. */
  private void resume(AgentConnection connection) {
    core.readInRound(
        () -> {
          Session session = core.state().session(connection.session());
          if (session == null || !session.agent().equals(connection.agentId())) {
            gone(connection, Cause.SESSION_EXPIRED);
          } else if (session.superseded()) {
            gone(connection, Cause.SUPERSEDED);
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
      before.close(new RequestFailure.Replaced("a newer stream of this session"));
    }
    agentBySession.put(sessionId, connection.agentId());
    core.connected(sessionId, true);
    connection.welcome(session);
  }

  /** Sends what a round changed, before anything of that round is acknowledged. */
  void sendOrders(RoundResult result, long nowNanos) {
    for (MembershipRef ref : result.orders()) {
      AgentConnection connection = bySession.get(ref.session());
      if (connection != null) {
        connection.assign(ref.group());
      }
    }
    for (ClaimRef ref : result.claims()) {
      AgentConnection connection = bySession.get(ref.session());
      if (connection != null) {
        connection.tell(ref, null);
      }
    }
    views.changed(result.views());
    sendViews(nowNanos);
  }

  /** Says who is active where that has changed and may be said again. */
  void sendViews(long nowNanos) {
    for (String name : views.due(nowNanos)) {
      Group group = core.state().group(name);
      if (group != null) {
        group.members().values().forEach(this::sendView);
      }
    }
  }

  private void sendView(Member member) {
    AgentConnection connection = bySession.get(member.session());
    if (connection != null) {
      connection.view(member.group());
    }
  }

  /**
   * Acknowledges the renewals of a round. Whose session ended in it is told so by {@link
   * #forgetEnded}, which knows why.
   */
  void acknowledge(RoundResult result) {
    for (RenewalResult renewal : result.renewals()) {
      AgentConnection connection = bySession.get(renewal.session());
      Session session = core.state().session(renewal.session());
      if (connection != null && session != null && !renewal.gone()) {
        connection.acknowledge(session, renewal.keepalive());
      }
    }
  }

  /** Forgets what belongs to sessions that ended. */
  void forgetEnded(RoundResult result) {
    for (HistoryEvent event : result.events()) {
      if (event.type() == HistoryEvent.Type.SESSION_ENDED
          || event.type() == HistoryEvent.Type.SESSION_SUPERSEDED) {
        String agent = agentBySession.remove(event.session());
        if (agent != null) {
          highestNumber.remove(agent);
        }
        AgentConnection connection = bySession.get(event.session());
        if (connection != null) {
          Cause cause = event.cause();
          gone(connection, cause == null ? Cause.SESSION_EXPIRED : cause);
        }
      }
    }
  }

  private void gone(AgentConnection connection, Cause cause) {
    connection.gone(cause);
    highestNumber.remove(connection.agentId(), connection.number());
  }

  private void ended(AgentConnection connection) {
    if (connection.session() == 0) {
      highestNumber.remove(connection.agentId(), connection.number());
    } else if (bySession.remove(connection.session(), connection)) {
      takeovers.forget(connection.session());
      if (core.state().session(connection.session()) != null) {
        core.connected(connection.session(), false);
      }
    }
  }

  /** Leadership is lost: every agent goes elsewhere. */
  void closeAll(RequestFailure why) {
    List<AgentConnection> all = new ArrayList<>(bySession.values());
    bySession.clear();
    views.clear();
    highestNumber.clear();
    agentBySession.clear();
    all.forEach(c -> c.close(why));
  }

  int size() {
    return bySession.size();
  }
}
