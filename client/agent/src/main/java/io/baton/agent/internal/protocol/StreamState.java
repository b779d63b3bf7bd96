package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.OutboundMessage.KeepAlive;
import java.util.List;
import java.util.Map;

/**
 * The state machine of the agent's session stream. Only the newest stream is used, and older ones are ignored (protocol rule 13).
 *
 * <pre>
 * from      to        trigger
 * CLOSED    OPENING   the reconnect delay has passed
 * OPENING   WELCOMED  a Welcome arrived
 * WELCOMED  SYNCED    the complete set arrived
 * any       CLOSED    the stream was closed, two keepalive intervals passed without an
 *                     acknowledgement, or another coordinator became the leader
 * </pre>
 */
final class StreamState {
  private enum Phase {
    CLOSED,
    OPENING,
    WELCOMED,
    SYNCED
  }

  /**
   * The minimum time that a stream may take to open before it is abandoned.
   */
  private static final long OPENING_PATIENCE = 500 * NanoTimes.MILLI;

  /**
   * A wake-up that is later than this shows that the process was paused.
   */
  private static final long LATE = 100 * NanoTimes.MILLI;

  private final CoreContext core;
  private final SessionState session;
  private final LeaderSelector leaders;
  private final ReconnectPolicy retries;
  private final KeepAliveSendTimes sendTimes = new KeepAliveSendTimes();
  private Phase phase = Phase.CLOSED;
  private long streamNumber;
  private String address = "";
  private long keepAliveNumber;
  private long keepAliveSentAt = NanoTimes.NEVER_YET;
  private boolean keepAliveOwed;
  private int refusals;
  private long heardAt;
  private long workedAt;
  private long wakeAt = NanoTimes.NEVER;
  private long openAt = NanoTimes.NEVER_YET;

  StreamState(CoreContext core, SessionState session, LeaderSelector leaders) {
    this.core = core;
    this.session = session;
    this.leaders = leaders;
    this.retries = new ReconnectPolicy(core.random());
  }

  boolean isNewest(long number) {
    return number == streamNumber && phase != Phase.CLOSED;
  }

  boolean synced() {
    return phase == Phase.SYNCED;
  }

  /**
   * Returns when a stream was last known to work, or when the first one was opened.
   */
  long workedAt() {
    return workedAt;
  }

  List<String> coordinators() {
    return leaders.endpoints();
  }

  String address() {
    return address;
  }

  // ------------------------------------------------------------------ stream lifecycle

  /**
   * Abandons the stream if it has timed out, and opens a new one if that is due.
   */
  void evaluate(long now, SessionTiming pace, ReconnectPolicy.Stake stake) {
    forgiveOwnSleep(now);
    if (synced() || streamNumber == 0) {
      workedAt = synced() && now >= silentAt(pace) ? heardAt : now;
    }
    if (phase != Phase.CLOSED && now >= silentAt(pace)) {
      leaders.silent(address);
      core.effects().giveUpStream(streamNumber);
      closed(now, stake, unreachable("no response for two keepalive intervals"));
    }
    if (phase == Phase.CLOSED && now >= openAt) {
      open(now);
    }
  }

  /**
   * Discounts the time during which this process was paused, so that it does not count towards the coordinator's timeout. Only the lateness of the wake-up is discounted. If every long wait were, the timeout would never expire.
   */
  private void forgiveOwnSleep(long now) {
    long late = now - wakeAt;
    if (wakeAt != NanoTimes.NEVER && late > LATE) {
      heardAt = Math.min(now, heardAt + late);
    }
    wakeAt = NanoTimes.NEVER;
  }

  private long silentAt(SessionTiming pace) {
    return heardAt
        + (phase == Phase.OPENING
            ? Math.max(OPENING_PATIENCE, pace.opening())
            : 2 * pace.keepAlive());
  }

  private void open(long now) {
    streamNumber++;
    address = leaders.next();
    phase = Phase.OPENING;
    heardAt = now;
    core.effects().openStream(streamNumber, address, session.open(streamNumber));
    if (session.id() != 0) {
      keepAlive(now, Map.of());
    }
  }

  /**
   * Handles a Welcome. Its sender is the leader, whichever address was used to reach it.
   */
  void welcomed(LeaderHint leader, long now) {
    leaders.adopt(leader);
    refusals = 0;
    phase = Phase.WELCOMED;
    heardAt = now;
    keepAliveOwed = true;
  }

  void completed() {
    phase = Phase.SYNCED;
  }

  /**
   * Handles the closing of the newest stream by the coordinator or the network.
   */
  void ended(StreamCloseReason end, long now, ReconnectPolicy.Stake stake) {
    noteWorking(now);
    if (end instanceof StreamCloseReason.Refused refusal) {
      refused(refusal.message(), now);
      return;
    }
    phase = Phase.CLOSED;
    refusals = 0;
    leaders.failed(address);
    if (end instanceof StreamCloseReason.NotLeader stranger && session.isForeign(stranger.hint())) {
      retry(now, stake, address + " belongs to another cluster: " + stranger.hint().clusterId());
    } else if (end instanceof StreamCloseReason.NotLeader elected && elected.namesItself(address)) {
      leaders.electedOnly(elected.hint());
      openAt = now + retries.next(stake);
    } else if (end instanceof StreamCloseReason.NotLeader notLeader) {
      leaders.learn(notLeader.hint());
      schedule(now, stake);
      mention(notLeading(notLeader.hint().address()), true);
    } else if (end instanceof StreamCloseReason.Overloaded overloaded) {
      overloaded(now, stake, address + ": " + overloaded.message());
    } else if (end instanceof StreamCloseReason.Broken broken) {
      retry(now, stake, unreachable(broken.message()));
    }
  }

  private void noteWorking(long now) {
    if (synced()) {
      workedAt = now;
    }
  }

  private String unreachable(String lastError) {
    return "no coordinator responds at %s; check that the coordinators are running and reachable, and that the endpoints are their API addresses. Last error from %s: %s".formatted(String.join(", ", leaders.endpoints()), address, lastError);
  }

  private void overloaded(long now, ReconnectPolicy.Stake stake, String why) {
    openAt = now + retries.overloaded(now, stake);
    mention(why, false);
  }

  /**
   * Closes a stream that another cluster has accepted, and treats that as a rejection.
   */
  void closeStrange(String why, long now) {
    core.effects().closeStream(streamNumber);
    refused(why, now);
  }

  /**
   * Handles a rejection. The other coordinators are tried promptly. The long delay, which leaves time for an operator to intervene, applies only once all have rejected the agent.
   */
  private void refused(String why, long now) {
    phase = Phase.CLOSED;
    leaders.forget();
    boolean byAll = ++refusals >= leaders.endpoints().size();
    refusals = byAll ? 0 : refusals;
    long delay = retries.refused();
    openAt = now + (byAll ? delay : retries.soon());
    core.effects().problem(null, why);
  }

  private void closed(long now, ReconnectPolicy.Stake stake, String why) {
    phase = Phase.CLOSED;
    refusals = 0;
    leaders.failed(address);
    retry(now, stake, why);
  }

  private void retry(long now, ReconnectPolicy.Stake stake, String why) {
    schedule(now, stake);
    mention(why, false);
  }

  private void schedule(long now, ReconnectPolicy.Stake stake) {
    openAt = leaders.knowsLeader() ? now : now + retries.next(stake);
  }

  private String notLeading(String leader) {
    return leader.isEmpty()
        ? "coordinator " + address + " reports no leader; check that a majority of the coordinators is running"
        : "coordinator %s reports %s as the leader, which does not respond; check that it is reachable at that address".formatted(address, leader);
  }

  private void mention(String why, boolean answered) {
    if (retries.worthMentioning(answered)) {
      core.effects().problem(null, why);
    }
  }

  /**
   * Switches immediately to a leader with a higher term. Hints from another cluster are ignored (protocol rule 13).
   */
  void follow(LeaderHint hint, long now) {
    if (session.isForeign(hint) || !leaders.learn(hint)) {
      return;
    }
    retries.hopeful();
    noteWorking(now);
    if (phase == Phase.CLOSED) {
      openAt = now;
    } else if (!leaders.next().equals(address)) {
      core.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
      openAt = now;
    }
  }

  /**
   * Reconnects to open a new session, after the coordinator has ended the old one.
   */
  void startOver(long now) {
    noteWorking(now);
    core.effects().closeStream(streamNumber);
    phase = Phase.CLOSED;
    openAt = now + retries.soon();
  }

  /**
   * Reconnects to a new cluster, and discards what was learned about the old one.
   */
  void changeCluster(long now) {
    leaders.forget();
    startOver(now);
  }

  /**
   * Closes the stream permanently.
   */
  void shutDown() {
    if (phase != Phase.CLOSED) {
      core.effects().closeStream(streamNumber);
      phase = Phase.CLOSED;
    }
    openAt = NanoTimes.NEVER;
  }

  // ------------------------------------------------------------------ keepalives

  boolean keepAliveDue(long now, SessionTiming pace) {
    return welcome() && now >= keepAliveAt(pace);
  }

  private boolean welcome() {
    return phase == Phase.WELCOMED || phase == Phase.SYNCED;
  }

  /**
   * Returns when the next keepalive is due. It uses the current interval, because a new membership with a short TTL cannot wait for a long interval to end.
   */
  private long keepAliveAt(SessionTiming pace) {
    return keepAliveOwed ? NanoTimes.NEVER_YET : keepAliveSentAt + pace.keepAlive();
  }

  /**
   * Sends a keepalive. Its send time is the clock reading from before the message is handed over, so that the deadline is never too late (protocol rule 11).
   */
  void keepAlive(long now, Map<String, MemberProgress> progress) {
    keepAliveNumber++;
    sendTimes.sent(keepAliveNumber, now);
    keepAliveSentAt = now;
    keepAliveOwed = !welcome();
    core.effects().send(streamNumber, new KeepAlive(keepAliveNumber, progress));
  }

  /**
   * Handles a suspension of the machine. Keepalives that were sent before it was detected no longer confirm anything (protocol rule 12), so a new one is sent immediately.
   */
  void suspended(long now) {
    sendTimes.forgetAll();
    keepAliveOwed = true;
    heardAt = now;
  }

  /**
   * Records an assignment as a sign of life. Only a committed round produces a new assignment, so the leader must be working.
   */
  void ordered(long now) {
    heardAt = now;
  }

  /**
   * Handles an acknowledgement, and returns when its keepalive was sent, or {@link NanoTimes#NEVER_YET} if that is unknown.
   */
  long acknowledged(long number, long now) {
    heardAt = now;
    if (retries.worked()) {
      core.effects().problem(null, null);
    }
    return sendTimes.of(number);
  }

  void send(OutboundMessage message) {
    core.effects().send(streamNumber, message);
  }

  long nextWake(SessionTiming pace) {
    wakeAt =
        switch (phase) {
          case CLOSED -> openAt;
          case OPENING -> silentAt(pace);
          case WELCOMED, SYNCED -> Math.min(keepAliveAt(pace), silentAt(pace));
        };
    return wakeAt;
  }
}
