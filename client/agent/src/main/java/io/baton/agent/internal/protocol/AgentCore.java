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
 * The agent's side of the lease protocol, as a state machine without I/O, threads or a clock. It manages the session, the stream to the leader, and the member's state in each group. It implements protocol rules 11 to 18, which cover local deadlines, suspensions, stale messages, and the ending, granting and takeover of leases. <p>Not thread-safe: the caller holds a lock around each call. Each input takes an {@link AgentInstant} that was read inside that lock. The core handles the input, and then does everything else that is due. A {@link #tick} is therefore harmless at any time, and a tick at or soon after {@link #nextWakeNanos} is all that the core needs to make progress without messages.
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

  /**
   * Creates a core, which does nothing until {@link #start}.
   */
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

  /**
   * Performs whatever is due at the given time. A failure in one group does not affect the other groups.
   */
  public void tick(AgentInstant at) {
    try {
      begin(at);
    } finally {
      evaluate();
    }
  }

  /**
   * Handles a message from a coordinator. It is ignored unless it arrived on the newest stream.
   */
  public void received(AgentInstant at, long streamNumber, InboundMessage message) {
    begin(at);
    if (link.isNewest(streamNumber)) {
      message.accept(handler);
    }
    evaluate();
  }

  /**
   * Handles the closing of a stream by either side.
   */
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

  /**
   * Joins a restarted development server, which has lost the session and everything that it held.
   */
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

  /**
   * Handles a leader hint, which may arrive on any connection.
   */
  public void leaderHint(AgentInstant at, LeaderHint hint) {
    begin(at);
    link.follow(hint, at.nanos());
    evaluate();
  }

  /**
   * Handles another member's request for a promise not to become active. A promise in the response is binding.
   */
  public PromiseResponse asked(AgentInstant at, PromiseRequest ask) {
    begin(at);
    GroupMemberState seat = seats.get(ask.group());
    PromiseResponse answer;
    if (seat == null) {
      answer = PromiseResponse.refused("the peer does not belong to group " + ask.group());
    } else if (!running || closing.over()) {
      answer = PromiseResponse.refused("the peer's agent is not running");
    } else if (!session.clusterId().equals(ask.clusterId())) {
      answer = PromiseResponse.refused("the peer belongs to another cluster");
    } else {
      answer = seat.asked(ask, at.nanos());
    }
    evaluate();
    return answer;
  }

  /**
   * Handles another member's response to a promise request.
   * @param millis the duration of the promise, or 0 if the member refused
   */
  public void answered(AgentInstant at, String group, long number, long millis) {
    begin(at);
    seat(group).answered(number, millis, at);
    evaluate();
  }

  /**
   * Handles the return of a callback.
   * @param error a description of the callback's exception, or null if it returned normally
   */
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

  /**
   * Handles the return of an {@code onPassive} that had to stop the service by force.
   */
  public void stoppedByForce(AgentInstant at, String group, int slot, long epoch, String reason) {
    begin(at);
    seat(group).stoppedByForce(slot, epoch, reason, at.nanos());
    evaluate();
  }

  /**
   * Records whether the service can take a lease, and the reason if it cannot.
   */
  public void setReadiness(AgentInstant at, String group, Readiness readiness, String detail) {
    begin(at);
    seat(group).readiness(readiness, detail);
    evaluate();
  }

  /**
   * Records the service's position and resync progress, which are sent with the next keepalive.
   */
  public void setProgress(AgentInstant at, String group, MemberProgress progress) {
    begin(at);
    seat(group).progress(progress);
    evaluate();
  }

  /**
   * Releases the leases held in a group.
   * @param failed whether the service failed, in which case the member's candidacy backs off exponentially
   */
  public void resign(AgentInstant at, String group, boolean failed, String detail) {
    begin(at);
    seat(group).resign(failed, detail, at.nanos());
    evaluate();
  }

  /**
   * Releases only the lease with the given epoch. Does nothing if that lease has ended.
   */
  public void resign(AgentInstant at, String group, long epoch, boolean failed, String detail) {
    begin(at);
    seat(group).resign(epoch, failed, detail, at.nanos());
    evaluate();
  }

  /**
   * Ends the leases held in a group immediately, and reports that the service has failed.
   */
  public void fail(AgentInstant at, String group, String reason) {
    begin(at);
    seat(group).fail(reason, at.nanos());
    evaluate();
  }

  /**
   * Requests one of a group's locks.
   * @param changed called on each change of the claim; must not block or call the core
   */
  public LockClaim claim(AgentInstant at, String group, LockClaim.Terms terms, Runnable changed) {
    begin(at);
    LockClaim claim = seat(group).claims().ask(terms, changed);
    evaluate();
    return claim;
  }

  /**
   * Restarts a lock's maximum and minimum hold times. Returns false if the lock is no longer valid.
   */
  public boolean extend(
      AgentInstant at, String group, LockClaim claim, long atMostNanos, long atLeastNanos) {
    begin(at);
    boolean valid = seat(group).claims().extend(claim, atMostNanos, atLeastNanos, at.nanos());
    evaluate();
    return valid;
  }

  /**
   * Releases a lock, or stops waiting for it.
   */
  public void release(AgentInstant at, String group, LockClaim claim) {
    begin(at);
    seat(group).claims().release(claim);
    evaluate();
  }

  /**
   * Begins a graceful shutdown. {@link CoreEffects#closed} follows no later than the close timeout.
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
   * Begins a graceful shutdown that keeps renewing until the work has stopped, however long that takes.
   * @param interruptAfterNanos the time after which running work is interrupted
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

  // ------------------------------------------------------------------ queries

  /**
   * Returns the agent time at which the next {@link #tick} is due, or {@code Long.MAX_VALUE} if none is.
   */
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

  /**
   * Returns the close timeout. Valid only after {@link #close}.
   */
  public long closeTimeoutNanos() {
    return closing.timeout();
  }

  /**
   * Describes the leases and locks that are still in use. Returns an empty string if there are none.
   */
  public String unfinished() {
    List<String> all = new ArrayList<>();
    seats.values().forEach(seat -> all.addAll(seat.unfinished()));
    String first = String.join(", ", all.subList(0, Math.min(all.size(), MOST_NAMED)));
    return all.size() > MOST_NAMED ? first + " and " + (all.size() - MOST_NAMED) + " more" : first;
  }

  /**
   * Returns every lease that the agent still tracks, ordered by group and epoch.
   */
  public List<LeaseLifecycle> tenures() {
    List<LeaseLifecycle> all = new ArrayList<>();
    for (GroupMemberState seat : seats.values()) {
      for (GroupMembership membership : seat.memberships()) {
        all.addAll(membership.tenures());
      }
    }
    return all;
  }

  /**
   * Returns what prevents the member from becoming active in the group.
   */
  public ReadinessBlocker obstacle(String group) {
    return seat(group).obstacle();
  }

  /**
   * Returns whether the agent has a current membership in the group.
   */
  public boolean isJoined(String group) {
    return seat(group).current() != null;
  }

  /**
   * Returns how long the member has been disconnected or outside its group, or 0 if it is neither.
   */
  public long outageNanos(AgentInstant at, String group) {
    return seat(group).outage().lengthAt(at.nanos());
  }

  /**
   * Returns whether no callback is running or pending for any current lease.
   */
  public boolean isQuiet() {
    for (GroupMemberState seat : seats.values()) {
      if (!seat.quiet()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a stream is open and has delivered its complete set of assignments.
   */
  public boolean isConnected() {
    return link.synced();
  }

  /**
   * Returns the address of the newest stream's coordinator, or an empty string before the first stream.
   */
  public String streamAddress() {
    return link.address();
  }

  /**
   * Returns the addresses of all known coordinators, including the configured ones.
   */
  public Collection<String> coordinators() {
    return link.coordinators();
  }

  /**
   * Returns the session id, or 0 if there is no session.
   */
  public long session() {
    return session.id();
  }

  private GroupMemberState seat(String group) {
    GroupMemberState seat = seats.get(group);
    if (seat == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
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

  // ------------------------------------------------------------------ steps of every input

  /**
   * Applies deadlines before an input is handled, so that no message can revive an expired lease or lock.
   */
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
                  ? "the machine may have been paused; leases are invalid until a coordinator confirms them"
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

  /**
   * An action on the member's state in one group.
   */
  private interface Step {
    void take(GroupMemberState seat, long now);
  }

  /**
   * Runs the action for every group, and only then rethrows a failure.
   */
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

  /**
   * Sends a group's pending messages. A message that failed to send is already marked as sent, so after a failure everything is resent, as on a new stream.
   */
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

  /**
   * Handles the messages of the newest stream, at the time in {@link #now}.
   */
  private final class Received implements InboundMessage.Handler {
    @Override
    public void welcome(InboundMessage.Welcome message) {
      if (!session.fits(message.clusterId())) {
        link.closeStrange("the coordinator belongs to another cluster: " + message.clusterId(), now.nanos());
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
        core.effects().log("session " + session.id() + " has ended: " + message.cause());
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
