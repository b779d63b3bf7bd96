package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One agent's half of the lease protocol (rules 11 to 18): its session, its streams, and its places
 * in groups.
 *
 * <p>Not thread-safe: the caller holds a lock around each call. Each input takes a {@link
 * AgentInstant} made inside that lock, does what it says and then everything else that is due; so a
 * {@link #tick} at any time is harmless, and one at {@link #nextWakeNanos} or soon after is all the
 * core needs to make progress without messages. Long as a map is: whatever an agent may hear or be
 * asked is a short method here.
 */
public final class AgentCore {
  private static final int MOST_NAMED = 5;

  private final CoreContext core;
  private final SessionState session;
  private final StreamState link;
  private final ShutdownTiming closing;
  private final Map<String, GroupMemberState> seats = new LinkedHashMap<>();
  private final Map<String, Long> viewRevisions = new LinkedHashMap<>();
  private final RevisionGate gate = new RevisionGate();
  private final JoinIds joinIds = new JoinIds();
  private final InboundMessage.Handler handler = new Received();
  private int suspensions;
  private int doubts;
  private boolean running;
  private AgentInstant now = new AgentInstant(0, 0);

  /** Makes a core that does nothing before {@link #start}. */
  public AgentCore(CoreConfig config, RandomGenerator random, CoreEffects effects) {
    core =
        new CoreContext(
            effects,
            new LeaseDurations(config.marginNanos()),
            random,
            config.haltWhenStuck(),
            config.comesBack());
    session = new SessionState(config.agentId(), gate);
    link = new StreamState(core, session, new LeaderSelector(config.endpoints(), random));
    closing = new ShutdownTiming(config.closeNanos());
    for (MemberConfig member : config.members()) {
      seats.put(member.group(), new GroupMemberState(member, core));
    }
  }

  // ------------------------------------------------------------------ inputs

  /** Opens the first stream. */
  public void start(AgentInstant at) {
    suspensions = at.suspensions();
    doubts = at.doubts();
    running = true;
    seats.values().forEach(seat -> seat.begin(at.nanos()));
    begin(at);
    evaluate();
  }

  /** Time passed. A group that fails keeps none of the others from its turn. */
  public void tick(AgentInstant at) {
    try {
      begin(at);
    } finally {
      evaluate();
    }
  }

  /** A message arrived on a stream; of no interest unless it is the newest. */
  public void received(AgentInstant at, long streamNumber, InboundMessage message) {
    begin(at);
    if (link.isNewest(streamNumber)) {
      message.accept(handler);
    }
    evaluate();
  }

  /** A stream ended, by any side's doing. */
  public void streamClosed(AgentInstant at, long streamNumber, StreamCloseReason end) {
    begin(at);
    if (link.isNewest(streamNumber)) {
      if (end instanceof StreamCloseReason.Refused refusal
          && session.mayFollow(refusal.devClusterId())) {
        followDevCluster(refusal.devClusterId());
      } else {
        link.ended(end, at.nanos(), stake());
      }
    }
    evaluate();
  }

  /** The development server was restarted, and has forgotten the session and all it held. */
  private void followDevCluster(String clusterId) {
    core.effects().log("the development server was restarted; joining cluster " + clusterId);
    loseSession();
    session.follow(clusterId);
    viewRevisions.clear();
    link.changeCluster(now.nanos());
  }

  private void loseSession() {
    session.gone();
    seats.values().forEach(seat -> seat.sessionGone(now.nanos()));
  }

  /** A coordinator told who leads, on whatever connection. */
  public void leaderHint(AgentInstant at, LeaderHint hint) {
    begin(at);
    link.follow(hint, at.nanos());
    evaluate();
  }

  /** Another member asks whether this one will start anything; the answer is binding. */
  public PromiseResponse asked(AgentInstant at, PromiseRequest ask) {
    begin(at);
    GroupMemberState seat = seats.get(ask.group());
    PromiseResponse answer;
    if (seat == null) {
      answer = PromiseResponse.refused("does not belong to group " + ask.group());
    } else if (!running || closing.over()) {
      answer = PromiseResponse.refused("not running");
    } else if (!session.clusterId().equals(ask.clusterId())) {
      answer = PromiseResponse.refused("of another cluster");
    } else {
      answer = seat.asked(ask, at.nanos());
    }
    evaluate();
    return answer;
  }

  /**
   * Another member answered.
   *
   * @param millis that it promised; 0: it did not
   */
  public void answered(AgentInstant at, String group, long number, long millis) {
    begin(at);
    seat(group).answered(number, millis, at);
    evaluate();
  }

  /** A callback returned, or threw {@code error}. */
  public void callbackReturned(
      AgentInstant at,
      String group,
      int slot,
      long epoch,
      CallbackType which,
      @Nullable String error) {
    begin(at);
    seat(group).returned(slot, epoch, which, error, at.nanos());
    evaluate();
  }

  /** onPassive returned, and reports that it had to stop the service by force. */
  public void stoppedByForce(AgentInstant at, String group, int slot, long epoch, String reason) {
    begin(at);
    seat(group).stoppedByForce(slot, epoch, reason, at.nanos());
    evaluate();
  }

  /** The service says whether it can take a lease, and why not. */
  public void setReadiness(AgentInstant at, String group, Readiness readiness, String detail) {
    begin(at);
    seat(group).readiness(readiness, detail);
    evaluate();
  }

  /** The service says how far it is; told with the next keepalive. */
  public void setProgress(AgentInstant at, String group, MemberProgress progress) {
    begin(at);
    seat(group).progress(progress);
    evaluate();
  }

  /**
   * Gives back what is held in a group.
   *
   * @param failed whether the service failed, and is to be held back for longer each time
   */
  public void resign(AgentInstant at, String group, boolean failed, String detail) {
    begin(at);
    seat(group).resign(failed, detail, at.nanos());
    evaluate();
  }

  /** As above, but only the lease of that epoch; does nothing if that has ended. */
  public void resign(AgentInstant at, String group, long epoch, boolean failed, String detail) {
    begin(at);
    seat(group).resign(epoch, failed, detail, at.nanos());
    evaluate();
  }

  /** The service has failed: ends what is held in a group at once, and reports a failure. */
  public void fail(AgentInstant at, String group, String reason) {
    begin(at);
    seat(group).fail(reason, at.nanos());
    evaluate();
  }

  /**
   * Asks for a lock of a group.
   *
   * @param changed told of each change of the claim; it may not block, nor call the core
   */
  public LockClaim claim(AgentInstant at, String group, LockClaim.Terms terms, Runnable changed) {
    begin(at);
    LockClaim claim = seat(group).claims().ask(terms, changed);
    evaluate();
    return claim;
  }

  /** Counts the times of a lock anew; false: it is not valid. */
  public boolean extend(
      AgentInstant at, String group, LockClaim claim, long atMostNanos, long atLeastNanos) {
    begin(at);
    boolean valid = seat(group).claims().extend(claim, atMostNanos, atLeastNanos, at.nanos());
    evaluate();
    return valid;
  }

  /** Gives a lock back, or waits for it no longer. */
  public void release(AgentInstant at, String group, LockClaim claim) {
    begin(at);
    seat(group).claims().release(claim);
    evaluate();
  }

  /**
   * Ends everything in good order; {@link CoreEffects#closed} follows, after the configured time at
   * the latest.
   */
  public void close(AgentInstant at) {
    closing.begin(at.nanos(), longestDemoteNanos());
    try {
      begin(at);
    } finally {
      closeSeats();
    }
  }

  /**
   * Like {@link #close}, but renews until the work has stopped, however long that takes.
   *
   * @param interruptAfterNanos work that still runs after this time is interrupted
   */
  public void closeWithoutTimeout(AgentInstant at, long interruptAfterNanos) {
    closing.beginWithoutTimeout(at.nanos(), interruptAfterNanos);
    close(at);
  }

  private long longestDemoteNanos() {
    long longest = 0;
    for (GroupMemberState seat : seats.values()) {
      for (GroupMembership membership : seat.memberships()) {
        longest = Math.max(longest, membership.demoteNanos());
      }
    }
    return longest;
  }

  private void closeSeats() {
    try {
      forEachSeat((seat, at) -> seat.close(at, closing.interruptAt(), closing.neverGivesUp()));
    } finally {
      evaluate();
    }
  }

  // ------------------------------------------------------------------ looks

  /** The agent time at which the next {@link #tick} is due; {@code Long.MAX_VALUE}: none. */
  public long nextWakeNanos() {
    if (!running) {
      return NanoTimes.NEVER;
    }
    boolean mayJoin = link.synced() && !closing.over();
    long wake =
        closing.over() ? NanoTimes.NEVER : Math.min(link.nextWake(pace()), closing.nextWake());
    for (GroupMemberState seat : seats.values()) {
      wake = Math.min(wake, seat.nextWake(now.nanos(), mayJoin));
    }
    return wake;
  }

  /** How long the close may take; only after {@link #close}. */
  public long closeTimeoutNanos() {
    return closing.timeout();
  }

  /** The leases and locks that are still in use, human-readable; empty if there are none. */
  public String unfinished() {
    List<String> all = new ArrayList<>();
    seats.values().forEach(seat -> all.addAll(seat.unfinished()));
    String first = String.join(", ", all.subList(0, Math.min(all.size(), MOST_NAMED)));
    return all.size() > MOST_NAMED ? first + " and " + (all.size() - MOST_NAMED) + " more" : first;
  }

  /** Every tenure that has not left its set, in the order of groups and epochs. */
  public List<LeaseLifecycle> tenures() {
    List<LeaseLifecycle> all = new ArrayList<>();
    for (GroupMemberState seat : seats.values()) {
      for (GroupMembership membership : seat.memberships()) {
        all.addAll(membership.tenures());
      }
    }
    return all;
  }

  /** What keeps the member of that group from being active. */
  public ReadinessBlocker obstacle(String group) {
    return seat(group).obstacle();
  }

  /** Whether the group is joined: there is a membership that has not ended. */
  public boolean isJoined(String group) {
    return seat(group).current() != null;
  }

  /** For how long the member has been disconnected or outside its group; 0 if it is neither. */
  public long outageNanos(AgentInstant at, String group) {
    return seat(group).outage().lengthAt(at.nanos());
  }

  /** Whether no callback is running nor will be for what is held now. */
  public boolean isQuiet() {
    for (GroupMemberState seat : seats.values()) {
      if (!seat.quiet()) {
        return false;
      }
    }
    return true;
  }

  /** Whether orders flow: a stream is open and brought its complete set. */
  public boolean isConnected() {
    return link.synced();
  }

  /** The coordinator the newest stream goes to; empty before the first. */
  public String streamAddress() {
    return link.address();
  }

  /** Every coordinator known, configured ones included. */
  public Collection<String> coordinators() {
    return link.coordinators();
  }

  /** The session; 0 while there is none. */
  public long session() {
    return session.id();
  }

  private GroupMemberState seat(String group) {
    GroupMemberState seat = seats.get(group);
    if (seat == null) {
      throw new IllegalArgumentException("group " + group + ": the agent does not belong to it");
    }
    return seat;
  }

  private ReconnectPolicy.Stake stake() {
    for (GroupMemberState seat : seats.values()) {
      if (seat.holds() || seat.claims().holds()) {
        return ReconnectPolicy.Stake.LEASE;
      }
    }
    return session.id() != 0 ? ReconnectPolicy.Stake.SESSION : ReconnectPolicy.Stake.NOTHING;
  }

  private SessionTiming pace() {
    @Nullable SessionTiming quickest = null;
    for (GroupMemberState seat : seats.values()) {
      GroupMembership membership = seat.current();
      if (membership != null) {
        SessionTiming own = membership.pace(seat.claims().inUse());
        quickest = quickest == null ? own : quickest.and(own);
      }
    }
    return quickest == null ? NanoTimes.pace(session.defaultTtlMillis(), false) : quickest;
  }

  // ------------------------------------------------------------------ what every input does

  /** Deadlines come first: no message can revive what time has ended. */
  private void begin(AgentInstant at) {
    long before = now.nanos();
    now = at;
    try {
      forEachSeat(GroupMemberState::expire);
    } finally {
      noticeSuspension(before, at);
    }
  }

  private void noticeSuspension(long before, AgentInstant at) {
    if (at.suspensions() != suspensions) {
      boolean unmeasured = at.doubts() != doubts;
      suspensions = at.suspensions();
      doubts = at.doubts();
      link.suspended(at.nanos());
      seats.values().forEach(seat -> seat.suspended(before, at.nanos(), unmeasured));
      core.effects()
          .log(
              unmeasured
                  ? "the machine may have stood still: leases wait to be confirmed"
                  : "the machine was suspended");
    }
  }

  private void evaluate() {
    if (!running) {
      return;
    }
    long at = now.nanos();
    forEachSeat(GroupMemberState::evaluate);
    seats.values().forEach(seat -> seat.ask(now, session.clusterId()));
    if (!closing.over()) {
      link.evaluate(at, pace(), stake());
      seats.values().forEach(seat -> trackOutage(seat, at));
      speak(at);
      finish(at);
    }
    if (closing.over()) {
      forEachSeat(GroupMemberState::closed);
    }
  }

  private void trackOutage(GroupMemberState seat, long at) {
    if (!link.synced()) {
      seat.outage().begin(link.workedAt());
    } else if (seat.current() == null) {
      seat.outage().begin(at);
    } else {
      seat.outage().end();
    }
  }

  /** Something to do for a group, at that time. */
  private interface Step {
    void take(GroupMemberState seat, long now);
  }

  /** One that fails keeps none of the others from its turn. */
  private void forEachSeat(Step step) {
    RuntimeException failure = null;
    Error error = null;
    for (GroupMemberState seat : seats.values()) {
      try {
        step.take(seat, now.nanos());
      } catch (RuntimeException e) {
        failure = e;
      } catch (Error e) {
        error = e;
      }
    }
    if (error != null) {
      throw error;
    } else if (failure != null) {
      throw failure;
    }
  }

  private void speak(long at) {
    if (link.keepAliveDue(at, pace())) {
      link.keepAlive(at, newProgress());
      seats.values().forEach(GroupMemberState::repeatEndings);
      closing.sayAgain();
    }
    if (link.synced()) {
      for (GroupMemberState seat : seats.values()) {
        speakFor(seat, at);
      }
    }
  }

  /** What could not be sent counts as said, so everything is said again, as on a new stream. */
  private void speakFor(GroupMemberState seat, long at) {
    try {
      seat.speak(now, joinIds, link::send);
    } catch (RuntimeException | Error e) {
      seat.newStream(at);
      throw e;
    }
  }

  private Map<String, MemberProgress> newProgress() {
    Map<String, MemberProgress> progress = new LinkedHashMap<>();
    for (Map.Entry<String, GroupMemberState> seat : seats.entrySet()) {
      seat.getValue().takeProgress().ifPresent(p -> progress.put(seat.getKey(), p));
    }
    return progress;
  }

  private void finish(long at) {
    if (!closing.begun()) {
      return;
    }
    boolean quiet = isQuiet() && seats.values().stream().noneMatch(seat -> seat.claims().holds());
    boolean said = seats.values().stream().allMatch(seat -> seat.claims().isSaid());
    if (closing.endIfDue(at, quiet, session.id() != 0)) {
      link.shutDown();
      if (!quiet) {
        core.effects().gaveUp(unfinished());
      }
      seats.values().forEach(seat -> seat.claims().closed());
      core.effects().closed();
    } else if (quiet && said && link.synced() && closing.takeGoodbye()) {
      seats.values().forEach(seat -> seat.leave(link::send));
      link.send(new OutboundMessage.CloseSession());
    }
  }

  // ------------------------------------------------------------------ messages

  /** Messages of the newest stream, at {@link #now}. */
  private final class Received implements InboundMessage.Handler {
    @Override
    public void welcome(InboundMessage.Welcome message) {
      if (!session.fits(message.clusterId())) {
        link.closeStrange("another cluster answers: " + message.clusterId(), now.nanos());
        return;
      }
      if (session.id() != 0 && session.id() != message.session()) {
        loseSession();
      }
      session.welcome(message);
      core.leaseLength().drift(message.driftPermille());
      link.welcomed(message.leader(), now.nanos());
    }

    @Override
    public void completeSet(InboundMessage.CompleteSet message) {
      if (message.session() != session.id()) {
        return;
      }
      boolean current = gate.admits(message.revision());
      if (current) {
        for (GroupMemberState seat : seats.values()) {
          seat.completeSet(of(message.assignments(), seat.config().group()), now.nanos());
        }
      }
      List<InboundMessage.ClaimState> claims = current ? message.claims() : List.of();
      seats.values().forEach(seat -> seat.claims().completeSet(claims));
      link.completed();
      seats.values().forEach(seat -> seat.newStream(now.nanos()));
    }

    @Override
    public void assignment(InboundMessage.Assignment message) {
      GroupMemberState seat = seats.get(message.group());
      if (seat != null && message.session() == session.id() && gate.admits(message.revision())) {
        link.ordered(now.nanos());
        seat.assignment(message);
      }
    }

    @Override
    public void ack(InboundMessage.Ack message) {
      if (message.session() != session.id()) {
        return;
      }
      gate.note(message.revision());
      long sentAt = link.acknowledged(message.number(), now.nanos());
      if (sentAt == NanoTimes.NEVER_YET) {
        return;
      }
      for (InboundMessage.Coverage coverage : message.covered()) {
        GroupMemberState seat = seats.get(coverage.group());
        if (seat != null) {
          seat.covered(coverage, sentAt);
        }
      }
      core.effects().renewed(now.nanos() - sentAt);
    }

    @Override
    public void joinAnswer(InboundMessage.JoinAnswer message) {
      GroupMemberState seat = seats.get(message.group());
      if (seat != null && message.session() == session.id()) {
        gate.note(message.revision());
        seat.joinAnswer(message, now);
      }
    }

    @Override
    public void groupView(InboundMessage.GroupView message) {
      boolean news =
          message.session() == session.id()
              && message.revision() >= viewRevisions.getOrDefault(message.group(), 0L);
      if (news) {
        viewRevisions.put(message.group(), message.revision());
        core.effects().viewChanged(message.group(), message.slots(), message.active());
      }
    }

    @Override
    public void claimState(InboundMessage.ClaimState message) {
      GroupMemberState seat = seats.get(message.group());
      if (seat != null && message.session() == session.id()) {
        seat.claims().told(message);
      }
    }

    @Override
    public void sessionGone(InboundMessage.SessionGone message) {
      if (message.session() == session.id()) {
        core.effects().log("session " + session.id() + " is gone: " + message.cause());
        gate.note(message.revision());
        loseSession();
        link.startOver(now.nanos());
      }
    }

    @Override
    public void leader(InboundMessage.Leader message) {
      link.follow(message.hint(), now.nanos());
    }
  }

  private static List<InboundMessage.Assignment> of(
      List<InboundMessage.Assignment> all, String group) {
    List<InboundMessage.Assignment> chosen = new ArrayList<>();
    for (InboundMessage.Assignment assignment : all) {
      if (assignment.group().equals(group)) {
        chosen.add(assignment);
      }
    }
    return chosen;
  }
}
