package io.baton.agent.internal.protocol;

import static java.util.stream.Collectors.groupingBy;

import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.ClaimState;
import io.baton.agent.internal.protocol.stream.RevisionGate;
import io.baton.agent.internal.protocol.stream.StreamState;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the coordinators' messages to the session, the stream and the groups. It ignores messages
 * for another session, and those with a stale revision (protocol rule 13).
 *
 * <p>{@link AgentCore} passes on only the messages of the newest stream, and afterwards evaluates
 * the groups that they have changed.
 */
final class MessageHandler {
  private final CoreContext context;
  private final SessionState session;
  private final RevisionGate gate;
  private final StreamState stream;
  private final ShutdownTiming shutdown;
  private final GroupStates groups;
  private final Map<String, Long> viewRevisions = new LinkedHashMap<>();

  /**
   * Whether a grant waits for a keepalive (protocol rule 33). It is sent once none is in flight, so
   * that many groups share it.
   */
  private boolean renewalPrompted;

  /** The time of the input that is being handled. */
  private AgentInstant now = new AgentInstant(0, 0);

  MessageHandler(
      CoreContext context,
      SessionState session,
      RevisionGate gate,
      StreamState stream,
      ShutdownTiming shutdown,
      GroupStates groups) {
    this.context = context;
    this.session = session;
    this.gate = gate;
    this.stream = stream;
    this.shutdown = shutdown;
    this.groups = groups;
  }

  void handle(AgentInstant at, InboundMessage message) {
    now = at;
    switch (message) {
      case InboundMessage.Welcome welcome -> welcome(welcome);
      case InboundMessage.CompleteSet set -> completeSet(set);
      case Assignment assignment -> assignment(assignment);
      case InboundMessage.Ack ack -> ack(ack);
      case InboundMessage.JoinAnswer answer -> joinAnswer(answer);
      case InboundMessage.GroupView view -> groupView(view);
      case ClaimState state -> claimState(state);
      case InboundMessage.SessionGone gone -> sessionGone(gone);
      case InboundMessage.Leader leader -> stream.onLeaderHint(leader.hint(), now.nanos());
    }
    if (renewalPrompted && !stream.awaitsAcknowledgement()) {
      renewalPrompted = false;
      stream.requestKeepAlive();
    }
  }

  /**
   * Joins a restarted development server, which has lost the session and everything that it held.
   */
  void followDevCluster(AgentInstant at, String clusterId) {
    now = at;
    context.effects().log("the development server was restarted; joining cluster " + clusterId);
    loseSession();
    session.switchTo(clusterId);
    viewRevisions.clear();
    stream.changeCluster(now.nanos());
  }

  private void welcome(InboundMessage.Welcome message) {
    if (!session.acceptsCluster(message.clusterId())) {
      stream.closeForeign(
          "the coordinator belongs to another cluster: " + message.clusterId(), now.nanos());
      return;
    }
    if (session.id() != 0 && session.id() != message.session()) {
      loseSession();
    }
    session.welcome(message);
    context.durations().setDriftPermille(message.driftPermille());
    stream.onWelcome(message.leader(), now.nanos());
  }

  private void completeSet(InboundMessage.CompleteSet message) {
    if (message.session() != session.id()) {
      return;
    }
    boolean current = gate.admit(message.revision());
    Collection<GroupMemberState> all = groups.visitAll(now.nanos());
    if (current) {
      for (Assignment assignment : message.assignments()) {
        if (groups.visit(assignment.group(), now.nanos()) == null) {
          addStray(assignment.group());
        }
      }
      Map<String, List<Assignment>> assignments =
          message.assignments().stream().collect(groupingBy(Assignment::group));
      all.forEach(member -> member.changes().completeSet(partOf(member, assignments), now.nanos()));
    }
    completeClaims(all, current ? message.claims() : List.of());
    stream.onCompleteSet();
    all.forEach(member -> member.outbox().onNewStream(now.nanos()));
  }

  private void completeClaims(Collection<GroupMemberState> all, List<ClaimState> listed) {
    Map<String, List<ClaimState>> claims = listed.stream().collect(groupingBy(ClaimState::group));
    all.forEach(member -> member.claims().completeSet(partOf(member, claims)));
  }

  private void assignment(Assignment message) {
    GroupMemberState member = groups.visit(message.group(), now.nanos());
    if (message.session() != session.id() || !gate.admit(message.revision())) {
      return;
    }
    stream.onAssignment(now.nanos());
    shutdown.onProgress(now.nanos());
    if (member != null) {
      boolean awaited = member.awaitsClaim();
      member.changes().assignment(message, now.nanos());
      renewalPrompted |= member.awaitsClaim() && !awaited;
    } else if (message.ended() == null) {
      addStray(message.group()).changes().completeSet(List.of(message), now.nanos());
    }
  }

  /** The session's keepalives would otherwise renew a membership that nothing serves. */
  private GroupMemberState addStray(String group) {
    return groups.addStray(group, now.nanos());
  }

  void onLeft(String group) {
    viewRevisions.remove(group);
    context.effects().groupLeft(group);
  }

  private void ack(InboundMessage.Ack message) {
    if (message.session() != session.id()) {
      return;
    }
    gate.observe(message.revision());
    if (stream.hasBacklog()) {
      shutdown.onBacklogProgress(now.nanos());
    }
    long sentAt = stream.onAck(message.number(), now.nanos());
    if (sentAt == NanoTimes.DISTANT_PAST) {
      return;
    }
    for (InboundMessage.Coverage coverage : groups.renewSteady(message, sentAt)) {
      GroupMemberState member = groups.visit(coverage.group(), now.nanos());
      if (member != null) {
        member.changes().onRenewed(coverage, message.ticket(), sentAt);
      }
    }
    context.effects().keepAliveAcknowledged(now.nanos() - sentAt);
  }

  private void joinAnswer(InboundMessage.JoinAnswer message) {
    GroupMemberState member = groups.visit(message.group(), now.nanos());
    if (member != null && message.session() == session.id()) {
      gate.observe(message.revision());
      member.changes().joinAnswer(message, now);
    }
  }

  private void groupView(InboundMessage.GroupView message) {
    boolean fresh =
        groups.isAttached(message.group())
            && message.session() == session.id()
            && message.revision() >= viewRevisions.getOrDefault(message.group(), 0L);
    if (fresh) {
      viewRevisions.put(message.group(), message.revision());
      context.effects().viewChanged(message.group(), message.slots(), message.active());
    }
  }

  private void claimState(ClaimState message) {
    GroupMemberState member = groups.visit(message.group(), now.nanos());
    if (member != null && message.session() == session.id()) {
      member.claims().onClaimState(message);
    }
  }

  private void sessionGone(InboundMessage.SessionGone message) {
    if (message.session() == session.id()) {
      context.effects().log("session " + session.id() + " has ended: " + message.cause());
      gate.observe(message.revision());
      loseSession();
      stream.restartSession(now.nanos());
    }
  }

  private void loseSession() {
    session.clear();
    groups.visitAll(now.nanos()).forEach(member -> member.changes().sessionGone(now.nanos()));
  }

  private static <T> List<T> partOf(GroupMemberState member, Map<String, List<T>> byGroup) {
    return member.joinAttempts().isSuspended()
        ? List.of()
        : byGroup.getOrDefault(member.config().group(), List.of());
  }
}
