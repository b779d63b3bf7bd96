package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.OutboundMessage.KeepAlive;
import java.util.List;
import java.util.Map;

/**
 * The agent's stream: one counts, the newest (rule 13).
 *
 * <pre>
 * from      to        why
 * CLOSED    OPENING   it is time for a new stream
 * OPENING   WELCOMED  Welcome
 * WELCOMED  SYNCED    the complete set
 * any       CLOSED    it ended, two keepalive intervals passed without an acknowledgement, or another leads
 * </pre>
 */
final class StreamState {
  private enum Phase {
    CLOSED,
    OPENING,
    WELCOMED,
    SYNCED
  }

  /** The least time a stream gets before it is given up while it is being opened. */
  private static final long OPENING_PATIENCE = 500 * NanoTimes.MILLI;

  /** A wake-up that comes later than this shows that the process did not run. */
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

  /** When a stream was last known to work, or when the first one was opened. */
  long workedAt() {
    return workedAt;
  }

  List<String> coordinators() {
    return leaders.endpoints();
  }

  String address() {
    return address;
  }

  // ------------------------------------------------------------------ the stream's life

  /** Opens a stream that is due; gives up one that is silent. */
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
   * Time in which this process should have run and did not is no silence of the coordinator's. Only
   * lateness counts: to forgive every long wait would be to wait for ever.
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

  /** Whoever welcomes leads, by whatever address it was reached. */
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

  /** The newest stream ended by itself. */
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
      retry(now, stake, address + " is of another cluster: " + stranger.hint().clusterId());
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
    return "no coordinator answers at %s; check that the coordinators are running and reachable, and that the endpoints are their API addresses. Last error from %s: %s"
        .formatted(String.join(", ", leaders.endpoints()), address, lastError);
  }

  private void overloaded(long now, ReconnectPolicy.Stake stake, String why) {
    openAt = now + retries.overloaded(now, stake);
    mention(why, false);
  }

  /** Another cluster welcomes: no more use than a refusal. */
  void closeStrange(String why, long now) {
    core.effects().closeStream(streamNumber);
    refused(why, now);
  }

  /** The others are asked at once; only when all have refused it is left to people to help. */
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
        ? "coordinator "
            + address
            + " knows of no leader; check that a majority of the coordinators is running"
        : "coordinator %s names %s as the leader, which does not answer; check that it is reachable at that address"
            .formatted(address, leader);
  }

  private void mention(String why, boolean answered) {
    if (retries.worthMentioning(answered)) {
      core.effects().problem(null, why);
    }
  }

  /** Follows a leader of a higher term at once; rule 13: of this cluster. */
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

  /** Starts over with a new session; the coordinator has ended the stream. */
  void startOver(long now) {
    noteWorking(now);
    core.effects().closeStream(streamNumber);
    phase = Phase.CLOSED;
    openAt = now + retries.soon();
  }

  /** Starts over with a new cluster; what was learned about the old one no longer applies. */
  void changeCluster(long now) {
    leaders.forget();
    startOver(now);
  }

  /** Ends the stream for good. */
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
   * By the interval as it is now: a membership with a short TTL can't wait for the end of a long
   * one.
   */
  private long keepAliveAt(SessionTiming pace) {
    return keepAliveOwed ? NanoTimes.NEVER_YET : keepAliveSentAt + pace.keepAlive();
  }

  /** The time of sending is the reading taken before the message is handed over (rule 11). */
  void keepAlive(long now, Map<String, MemberProgress> progress) {
    keepAliveNumber++;
    sendTimes.sent(keepAliveNumber, now);
    keepAliveSentAt = now;
    keepAliveOwed = !welcome();
    core.effects().send(streamNumber, new KeepAlive(keepAliveNumber, progress));
  }

  /** Rule 12: what was sent before the notice confirms nothing; a keepalive goes out at once. */
  void suspended(long now) {
    sendTimes.forgetAll();
    keepAliveOwed = true;
    heardAt = now;
  }

  /** Who gives orders is there, and has to be: only a round brings new ones. */
  void ordered(long now) {
    heardAt = now;
  }

  /** When the acknowledged keepalive was sent, or {@link NanoTimes#NEVER_YET}. */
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
