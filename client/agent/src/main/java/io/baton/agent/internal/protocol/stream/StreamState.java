package io.baton.agent.internal.protocol.stream;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.CoreContext;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage.KeepAlive;
import io.baton.agent.internal.protocol.SessionState;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.connection.internal.AddressSelector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state machine of the agent's session stream. Only the newest stream is used, and older ones
 * are ignored (protocol rule 13).
 *
 * <pre>
 * from      to        trigger
 * CLOSED    OPENING   the reconnect delay has passed
 * OPENING   WELCOMED  a Welcome arrived
 * WELCOMED  SYNCED    the complete set arrived
 * SYNCED    OPENING   the stream is relayed, and the leader can be reached directly
 * OPENING   CLOSED    its address has no working connection, but another one has
 * any       CLOSED    the stream was closed or timed out, or another coordinator became the leader
 * </pre>
 */
public final class StreamState {
  private enum Phase {
    CLOSED,
    OPENING,
    WELCOMED,
    SYNCED
  }

  /** The keepalive interval that keeps late acknowledgements within {@link KeepAliveSendTimes}. */
  private static final long BACKLOG_KEEPALIVE = 500 * NanoTimes.MILLI;

  /** Keeps a keepalive within the size of a message that the coordinators accept. */
  private static final int MAX_PROGRESS_GROUPS = 512;

  private final CoreContext context;
  private final SessionState session;
  private final AddressSelector leaders;
  private final ReconnectPolicy retries;
  private final ReconnectStagger stagger;
  private final StreamProblems problems;
  private final ClusterReplacement replacement;
  private final KeepAliveSendTimes sendTimes = new KeepAliveSendTimes();
  private final SendWindow window = new SendWindow();
  private final StreamTimeouts timeouts;
  private final RelayReturn relayReturn = new RelayReturn();
  private Phase phase = Phase.CLOSED;
  private long streamNumber;
  private String address = "";
  private long keepAliveNumber;
  private long acknowledgedNumber;
  private long keepAliveSentAt = NanoTimes.DISTANT_PAST;
  private boolean keepAliveOwed;
  private int refusals;
  private long lastWorkingAt;
  private long openedAt;
  private boolean leaderAnnounced;
  private long openAt = NanoTimes.DISTANT_PAST;

  public StreamState(CoreContext context, SessionState session, List<String> endpoints) {
    this.context = context;
    this.session = session;
    this.leaders =
        new AddressSelector(
            endpoints,
            context.random().nextInt(endpoints.size()),
            each -> connections().isConnected(each));
    this.stagger = new ReconnectStagger(context.random());
    this.timeouts = new StreamTimeouts(leaders, stagger);
    this.retries = new ReconnectPolicy(context.random());
    this.replacement = new ClusterReplacement(endpoints);
    this.problems = new StreamProblems(context.effects(), retries, leaders);
  }

  public boolean isNewest(long number) {
    return number == streamNumber && phase != Phase.CLOSED;
  }

  public boolean isSynced() {
    return phase == Phase.SYNCED;
  }

  /** Returns whether a direct stream is about to replace a relayed one that was working. */
  public boolean isReturningToLeader() {
    return relayReturn.isUnderWay() && (phase == Phase.OPENING || phase == Phase.WELCOMED);
  }

  private Connections connections() {
    return context.connections();
  }

  /** Returns when a stream was last known to work, or when the first one was opened. */
  public long lastWorkingAt() {
    return lastWorkingAt;
  }

  public List<String> coordinators() {
    return leaders.known();
  }

  public String address() {
    return address;
  }

  // ------------------------------------------------------------------ stream lifecycle

  /** Abandons the stream if it has timed out, and opens a new one if that is due. */
  public void evaluate(long now, SessionTiming timing, ReconnectPolicy.LossAtRisk stake) {
    timeouts.discountLocalPause(now);
    window.setKeepAliveInterval(timing.keepAlive());
    boolean opening = phase == Phase.OPENING;
    boolean overdue = phase != Phase.CLOSED && now >= timeouts.overdueAt(timing, opening);
    if (overdue) {
      connections().check(timing.keepAlive() * 9 / 10);
      timeouts.onChecked(now, connections().isConnected(address));
    }
    boolean timedOut = phase != Phase.CLOSED && now >= timeouts.timeoutAt(timing, opening);
    if (isSynced() || streamNumber == 0) {
      lastWorkingAt = isSynced() && timedOut ? timeouts.lastReceivedAt() : now;
    }
    boolean returnDue = relayReturn.takeDue();
    if (timedOut) {
      timeouts.onTimeout(now);
      leaders.onSilence(address);
      context.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
      refusals = 0;
      leaders.onFailure(address);
      scheduleReconnect(now, stake);
      problems.onUnreachable(address, "no response for two keepalive intervals");
      replacement.onUnreachable(address);
    } else if (overdue && opening && leaders.hasBetterThan(address) && !isUnlistedLeader(address)) {
      context.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
      leaders.onFailure(address);
      openAt = now;
    } else if (returnDue && isSynced()) {
      open(now, leaders.leader());
      relayReturn.begin();
    }
    if (phase == Phase.CLOSED && now >= reconnectAt(timing)) {
      open(now, isUnlistedLeader(leaders.leader()) ? leaders.leader() : leaders.forLeader());
    }
  }

  /** Nothing has tried to connect to such a leader, so its lack of a connection means nothing. */
  private boolean isUnlistedLeader(String candidate) {
    return leaders.hasUsableLeader()
        && candidate.equals(leaders.leader())
        && !leaders.known().contains(candidate);
  }

  /** Stops waiting for other agents to reconnect first. */
  public void cancelStagger() {
    stagger.cancel();
  }

  /**
   * Records a confirmed extension. While those keep the leases, quick retries gain nothing, and
   * those of a thousand agents would take the CPU time that the extensions need.
   */
  public void onExtended(long now) {
    timeouts.onExtended(now);
    replacement.reset();
  }

  private long reconnectAt(SessionTiming timing) {
    long pacedUntil =
        !leaderAnnounced && timeouts.isExtendedAt(openedAt, timing)
            ? openedAt + 2 * timing.keepAlive()
            : NanoTimes.DISTANT_PAST;
    return Math.max(Math.max(openAt, pacedUntil), stagger.endsAt(timing));
  }

  private void open(long now, String to) {
    streamNumber++;
    address = to;
    relayReturn.onOpen();
    openedAt = now;
    leaderAnnounced = false;
    phase = Phase.OPENING;
    timeouts.onReceived(now);
    context.effects().openStream(streamNumber, address, session.open(streamNumber));
    if (session.id() != 0) {
      sendKeepAlive(now, Map.of());
    }
  }

  /** Handles a Welcome. Its sender is the leader, whichever address was used to reach it. */
  public void onWelcome(KnownLeader leader, long now) {
    leaders.discover(leader.coordinators(), leader.revision());
    leaders.setLeader(leader.term(), leader.address());
    timeouts.onResponse(now - timeouts.lastReceivedAt());
    replacement.onOwnCluster(address);
    replacement.onCoordinators(leader.coordinators());
    relayReturn.onWelcome(now);
    stagger.onWelcome(leader, now);
    refusals = 0;
    phase = Phase.WELCOMED;
    timeouts.onReceived(now);
    keepAliveOwed = true;
  }

  public void onCompleteSet() {
    phase = Phase.SYNCED;
    window.reset();
  }

  /** Handles the closing of the newest stream by the coordinator or the network. */
  public void onClosed(StreamCloseReason closeReason, long now, ReconnectPolicy.LossAtRisk stake) {
    recordWorking(now);
    if (closeReason instanceof StreamCloseReason.Refused refusal) {
      onRejected(refusal.problem(), now);
      return;
    }
    phase = Phase.CLOSED;
    refusals = 0;
    leaders.onFailure(address);
    if (closeReason instanceof StreamCloseReason.NotLeader foreign
        && session.isForeign(foreign.hint())) {
      scheduleReconnect(now, stake);
      replacement.onForeignCluster(address, now);
      problems.onForeignCluster(address, foreign.hint().clusterId());
    } else if (closeReason instanceof StreamCloseReason.NotLeader elected
        && elected.isUnreadyLeader(address)) {
      applyHint(elected.hint());
      leaders.retryLeader(address); // no other coordinator will serve sooner
      openAt = now + retries.nextDelay(stake);
    } else if (closeReason instanceof StreamCloseReason.NotLeader notLeader) {
      if (applyHint(notLeader.hint()) || notLeader.hint().address().isEmpty()) {
        stagger.onLeaderLost(notLeader.hint(), now);
      }
      leaders.onFailure(address); // a new leader has begun a new round
      leaders.stopSkipping(notLeader.hint().address());
      scheduleReconnect(now, stake);
      if (!notLeader.hint().clusterId().isEmpty()) {
        replacement.onOwnCluster(address);
      }
      problems.onRedirected(address, notLeader.hint().address());
    } else if (closeReason instanceof StreamCloseReason.Overloaded overloaded) {
      openAt = now + retries.delayAfterOverload(now, stake);
      problems.onOverloaded(address, overloaded.problem());
    } else if (closeReason instanceof StreamCloseReason.Broken broken) {
      scheduleReconnect(now, stake);
      replacement.onUnreachable(address);
      problems.onBroken(address, broken);
    }
  }

  public boolean isClusterReplaced() {
    return replacement.isEstablished();
  }

  private void recordWorking(long now) {
    if (isSynced()) {
      lastWorkingAt = now;
    }
  }

  /** Closes a stream that another cluster has accepted, and treats that as a rejection. */
  public void closeForeign(String reason, long now) {
    context.effects().closeStream(streamNumber);
    onRejected(new AgentProblem(ProblemCode.WRONG_CLUSTER, reason), now);
  }

  /**
   * Handles a rejection. The other coordinators are tried promptly. The long delay, which leaves
   * time for an operator to intervene, applies only once all have rejected the agent. It ends as
   * soon as a response could establish that the cluster was replaced.
   */
  private void onRejected(AgentProblem reason, long now) {
    phase = Phase.CLOSED;
    leaders.onFailure(address);
    leaders.reset();
    if (reason.code() == ProblemCode.WRONG_CLUSTER) {
      replacement.onForeignCluster(address, now);
    }
    boolean rejectedByAll = ++refusals >= leaders.known().size();
    refusals = rejectedByAll ? 0 : refusals;
    long retryAt = Math.min(now + retries.delayAfterRejection(), replacement.confirmableAt());
    openAt = rejectedByAll && retryAt > now ? retryAt : now + retries.shortJitter();
    context.effects().reportProblem(null, reason);
  }

  private void scheduleReconnect(long now, ReconnectPolicy.LossAtRisk stake) {
    openAt = leaders.hasUsableLeader() ? now : now + retries.nextDelay(stake);
  }

  /**
   * Switches to a leader with a higher term. Hints from another cluster are ignored (protocol rule
   * 13).
   */
  public void onLeaderHint(KnownLeader hint, long now) {
    if (session.isForeign(hint) || !applyHint(hint)) {
      return;
    }
    retries.onNewLeader();
    leaderAnnounced = true;
    recordWorking(now);
    if (phase == Phase.CLOSED) {
      openAt = now;
    } else if (!hint.address().equals(address) && !mayBeRelayedTo(hint.address())) {
      context.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
      openAt = now;
    }
    if (phase == Phase.CLOSED) {
      stagger.onNewLeader(hint, now);
    }
  }

  /** Returns whether the opening stream is the best way to a leader that has no connection. */
  private boolean mayBeRelayedTo(String leader) {
    return phase == Phase.OPENING
        && session.id() == 0
        && !connections().isConnected(leader)
        && connections().isConnected(address);
  }

  private boolean applyHint(KnownLeader hint) {
    leaders.discover(hint.coordinators(), hint.revision());
    return leaders.onHint(hint.term(), hint.address());
  }

  /** Reconnects to the same coordinator. That opens a new session if the old one has ended. */
  public void restartSession(long now) {
    recordWorking(now);
    context.effects().closeStream(streamNumber);
    phase = Phase.CLOSED;
    openAt = now + retries.shortJitter();
  }

  /** Reconnects to a new cluster, and discards what was learned about the old one. */
  public void changeCluster(long now) {
    leaders.reset();
    restartSession(now);
  }

  /** Closes the stream permanently. */
  public void shutDown() {
    if (phase != Phase.CLOSED) {
      context.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
    }
    openAt = NanoTimes.NEVER;
  }

  // ------------------------------------------------------------------ keepalives

  public boolean isKeepAliveDue(long now, SessionTiming timing) {
    return isWelcomed() && now >= keepAliveAt(timing);
  }

  public void requestKeepAlive() {
    keepAliveOwed = true;
  }

  public boolean awaitsAcknowledgement() {
    return phase != Phase.CLOSED && acknowledgedNumber < keepAliveNumber;
  }

  private boolean isWelcomed() {
    return phase == Phase.WELCOMED || phase == Phase.SYNCED;
  }

  /**
   * Returns when the next keepalive is due. It uses the current interval, because a new membership
   * with a short TTL cannot wait for a long interval to end.
   */
  private long keepAliveAt(SessionTiming timing) {
    boolean backlog = keepAliveNumber - acknowledgedNumber >= KeepAliveSendTimes.CAPACITY / 2;
    return keepAliveOwed
        ? NanoTimes.DISTANT_PAST
        : keepAliveSentAt + Math.max(timing.keepAlive(), backlog ? BACKLOG_KEEPALIVE : 0);
  }

  /**
   * Sends a keepalive. Its send time is the clock reading from before the message is handed over,
   * so that the deadline is never too late (protocol rule 11). The progress of very many groups
   * takes several keepalives.
   */
  public void sendKeepAlive(long now, Map<String, MemberProgress> progress) {
    keepAliveSentAt = now;
    keepAliveOwed = !isWelcomed();
    Map<String, MemberProgress> part = new LinkedHashMap<>();
    for (Map.Entry<String, MemberProgress> group : progress.entrySet()) {
      if (part.size() == MAX_PROGRESS_GROUPS) {
        sendNextKeepAlive(now, part, true);
        part = new LinkedHashMap<>();
      }
      part.put(group.getKey(), group.getValue());
    }
    sendNextKeepAlive(now, part, false);
  }

  private void sendNextKeepAlive(
      long now, Map<String, MemberProgress> progress, boolean additional) {
    keepAliveNumber++;
    sendTimes.recordSend(keepAliveNumber, now, additional);
    window.onKeepAlive(keepAliveNumber, now);
    context.effects().send(streamNumber, new KeepAlive(keepAliveNumber, progress));
  }

  /**
   * Handles a suspension of the machine. Keepalives that were sent before it was detected no longer
   * confirm anything (protocol rule 12), so a new one is sent immediately.
   */
  public void onSuspension(long now) {
    sendTimes.invalidateAll();
    keepAliveOwed = true;
    timeouts.onReceived(now);
  }

  /**
   * Records an assignment as a sign of life. Only a committed round produces a new assignment, so
   * the leader must be working.
   */
  public void onAssignment(long now) {
    timeouts.onReceived(now);
  }

  /**
   * Handles an acknowledgement, and returns when its keepalive was sent, or {@link
   * NanoTimes#DISTANT_PAST} if it renews nothing. That is so if the time is unknown, or if it
   * confirms only additional keepalives: a renewal visits every group, which is too slow to do for
   * each batch.
   */
  public long onAck(long number, long now) {
    boolean renews = !sendTimes.areAdditional(acknowledgedNumber, number);
    acknowledgedNumber = number;
    window.onAck(number, now);
    timeouts.onExtended(NanoTimes.DISTANT_PAST);
    timeouts.onReceived(now);
    if (retries.onSuccess()) {
      context.effects().reportProblem(null, null);
    }
    relayReturn.onAck(now, connections(), leaders);
    long sentAt = sendTimes.sendTimeOf(number);
    if (sentAt != NanoTimes.DISTANT_PAST) {
      timeouts.onResponse(now - sentAt);
    }
    return renews ? sentAt : NanoTimes.DISTANT_PAST;
  }

  /** Returns whether the stream is synced, and its {@link SendWindow} is open. */
  public boolean hasRoom() {
    return isSynced() && window.isOpen();
  }

  /** Returns whether the leader has many messages to confirm. That lasts through a reconnection. */
  public boolean hasBacklog() {
    return window.hasBacklog();
  }

  /**
   * Sends a message, and an additional keepalive if that fills a batch. The regular keepalives keep
   * their schedule, because they also carry the progress.
   */
  public void send(OutboundMessage message, long now) {
    context.effects().send(streamNumber, message);
    if (window.onSent(message)) {
      sendNextKeepAlive(now, Map.of(), true);
    }
  }

  public long nextWake(SessionTiming timing) {
    long overdueAt = timeouts.overdueAt(timing, phase == Phase.OPENING);
    long wakeAt =
        switch (phase) {
          case CLOSED -> reconnectAt(timing);
          case OPENING -> overdueAt;
          case WELCOMED, SYNCED -> Math.min(keepAliveAt(timing), overdueAt);
        };
    timeouts.expectWakeAt(wakeAt);
    return wakeAt;
  }
}
