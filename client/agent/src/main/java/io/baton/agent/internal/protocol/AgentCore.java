package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.GroupStates.Summary;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.ExtensionRequests;
import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.protocol.health.ProcessPauses;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.SupervisedWork;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.ReconnectPolicy;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.stream.RevisionGate;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.stream.StreamState;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The agent's side of the lease protocol, as a state machine without I/O, threads or a clock. It
 * manages the session, the stream to the leader, and the member's state in each group. It
 * implements protocol rules 11 to 18, which cover local deadlines, suspensions, stale messages, and
 * the ending, granting and takeover of leases. {@link MessageHandler} applies the coordinators'
 * messages.
 *
 * <p>Not thread-safe: the caller holds a lock around each call. Each input takes an {@link
 * AgentInstant} that was read inside that lock. The core handles the input, and then does
 * everything else that is due. A {@link #tick} is therefore harmless at any time, and a tick at or
 * soon after {@link #nextWakeNanos} is all that the core needs to make progress without messages.
 *
 * <p>An input visits only the groups that it concerns, and those that are due; see {@link
 * GroupStates}. Changes of the session concern all groups, and keepalives all but the {@link
 * SteadyGroups}.
 */
public final class AgentCore {
  private static final int MAX_LISTED = 5;

  /** An input that comes this much later than the requested tick shows a pause of the process. */
  private static final long PAUSE_NANOS = 250 * NanoTimes.MILLI;

  private final CoreContext context;
  private final SessionState session;
  private final StreamState stream;
  private final ShutdownTiming shutdown;
  private final GroupStates groups;
  private final MessageHandler messages;
  private final ExtensionRequests extensions;
  private final RequestIds requestIds = new RequestIds();
  private int suspensions;
  private int unmeasuredSuspensions;
  private boolean running;
  private boolean wasSynced;
  private boolean wasReplaced;
  private long extendAt = NanoTimes.NEVER;
  private long expectedWake = NanoTimes.NEVER;
  private AgentInstant now = new AgentInstant(0, 0);

  /** Creates a core, which does nothing until {@link #start}. */
  public AgentCore(
      CoreConfig config,
      RandomGenerator random,
      WorkFacts work,
      Connections connections,
      CoreEffects effects) {
    context =
        new CoreContext(
            effects,
            work,
            connections,
            new LeaseDurations(config.marginNanos()),
            new ProcessPauses(),
            random,
            config.haltWhenStuck(),
            config.expectsRestart());
    RevisionGate gate = new RevisionGate();
    session = new SessionState(config.agentId(), config.forOneCommand(), gate);
    stream = new StreamState(context, session, config.endpoints());
    shutdown = new ShutdownTiming(config.closeNanos());
    groups = new GroupStates(config.members(), context);
    messages = new MessageHandler(context, session, gate, stream, shutdown, groups);
    extensions = new ExtensionRequests(session, connections, effects);
  }

  // ------------------------------------------------------------------ inputs

  /** Opens the first stream. */
  public void start(AgentInstant at) {
    suspensions = at.suspensions();
    unmeasuredSuspensions = at.unmeasuredSuspensions();
    running = true;
    groups.all().forEach(member -> member.onProcessStart(at.nanos()));
    beginInput(at);
    evaluate();
  }

  /**
   * Performs whatever is due at the given time. A failure in one group does not affect the other
   * groups.
   */
  public void tick(AgentInstant at) {
    try {
      beginInput(at);
    } finally {
      evaluate();
    }
  }

  /** Like {@link #tick}, but also sends a keepalive that is not due yet. */
  public void renewNow(AgentInstant at) {
    stream.requestKeepAlive();
    tick(at);
  }

  /** Handles a message from a coordinator. It is ignored unless it arrived on the newest stream. */
  public void onMessage(AgentInstant at, long streamNumber, InboundMessage message) {
    beginInput(at);
    if (stream.isNewest(streamNumber)) {
      messages.handle(at, message);
    }
    evaluate();
  }

  /** Handles the closing of a stream by either side. */
  public void onStreamClosed(AgentInstant at, long streamNumber, StreamCloseReason reason) {
    beginInput(at);
    if (stream.isNewest(streamNumber)) {
      if (reason instanceof StreamCloseReason.Refused refusal
          && session.maySwitchTo(refusal.devClusterId())) {
        extensions.invalidateAll();
        messages.followDevCluster(at, refusal.devClusterId());
      } else {
        stream.onClosed(reason, at.nanos(), lossAtRisk(groups.summary()));
      }
    }
    evaluate();
  }

  /**
   * Recovers from an {@link Error}: releases abandoned claims, and replaces the stream, on which a
   * message may have been lost. The session continues.
   */
  public void repair(AgentInstant at) {
    groups.markAll();
    beginInput(at);
    groups.forEachMarked(member -> member.claims().releaseAbandoned());
    if (stream.isSynced()) {
      stream.restartSession(at.nanos());
    }
    evaluate();
  }

  /** Handles a coordinator's confirmation of the extension request with the given number. */
  public void onExtended(AgentInstant at, long number) {
    beginInput(at);
    ExtensionRequests.Sent confirmed = extensions.onConfirmed(number, at.nanos());
    if (confirmed != null) {
      stream.onExtended(at.nanos());
      groups.extend(confirmed, at.nanos());
    }
    evaluate();
  }

  /** Handles a leader hint, which may arrive on any connection. */
  public void onLeaderHint(AgentInstant at, KnownLeader hint) {
    beginInput(at);
    stream.onLeaderHint(hint, at.nanos());
    evaluate();
  }

  /**
   * Handles another member's request for a promise not to become active. A promise in the response
   * is binding.
   */
  public PromiseResponse onPromiseRequest(AgentInstant at, PromiseRequest request) {
    beginInput(at);
    GroupMemberState member = groups.visit(request.group(), at.nanos());
    PromiseResponse response;
    if (member == null) {
      response = PromiseResponse.refused("the peer does not belong to group " + request.group());
    } else if (!running || shutdown.finished()) {
      response = PromiseResponse.refused("the peer's agent is not running");
    } else if (!session.clusterId().equals(request.clusterId())) {
      response = PromiseResponse.refused("the peer belongs to another cluster");
    } else if (stream.isClusterReplaced()) {
      response = PromiseResponse.refused("the peer has found that the cluster was replaced");
    } else {
      response = member.onPromiseRequest(request, at.nanos());
    }
    evaluate();
    return response;
  }

  /** Handles another member's response to a promise request. */
  public void onPromiseResponse(
      AgentInstant at, String group, long number, PromiseResponse response) {
    beginInput(at);
    GroupMemberState member = groups.visit(group, at.nanos());
    if (member != null) {
      member.onPromiseResponse(number, response, at);
    }
    evaluate();
  }

  /**
   * Handles the return of a callback.
   *
   * @param error a description of the callback's exception, or null if it returned normally
   */
  public void onCallbackReturned(
      AgentInstant at,
      String group,
      int slot,
      long epoch,
      CallbackType callback,
      @Nullable String error) {
    beginInput(at, group).supervisor().onCallbackReturned(slot, epoch, callback, error, at.nanos());
    evaluate();
  }

  /** Handles the return of an {@code onPassive} that had to stop the service by force. */
  public void onStoppedByForce(AgentInstant at, String group, int slot, long epoch, String reason) {
    beginInput(at, group).supervisor().stoppedByForce(slot, epoch, reason, at.nanos());
    evaluate();
  }

  /** Handles the return of the last task under a lease that is being released. */
  public void onTasksReturned(AgentInstant at, String group) {
    beginInput(at, group);
    evaluate();
  }

  /** Records whether the service can take a lease, and the reason if it cannot. */
  public void setReadiness(AgentInstant at, String group, Readiness readiness, String detail) {
    ConditionTable conditions = beginInput(at, group).health().conditions();
    conditions.setReadiness(ConditionTable.SERVICE, Source.SERVICE, readiness, detail);
    evaluate();
  }

  /** Replaces the member's conditions under a key. */
  public void setConditions(AgentInstant at, String group, String key, List<Condition> conditions) {
    setConditions(at, group, key, conditions, WorkTimes.UNKNOWN);
  }

  /** Replaces conditions whose source knows when the work last ran before a failure. */
  public void setConditions(
      AgentInstant at, String group, String key, List<Condition> conditions, long workedAt) {
    beginInput(at, group).health().conditions().set(key, conditions, workedAt);
    evaluate();
  }

  /**
   * Records when work has last run whose failure was noticed late, and is about to be reported.
   *
   * @param epoch the epoch of the work's lease, or 0 for all leases
   * @param workedAt may be {@link WorkTimes#UNKNOWN}
   */
  public void onLastWorked(AgentInstant at, String group, long epoch, long workedAt) {
    beginInput(at, group).timeline().onLastWorked(epoch, workedAt);
    evaluate();
  }

  /** Records the results of the member's health checks. */
  public void setChecks(AgentInstant at, String group, CheckResults results) {
    GroupMemberState member = beginInput(at, group);
    member.health().setChecks(results);
    if (results.holdBackWork()) {
      member.timeline().onChecksHoldBack(at.nanos());
    }
    evaluate();
  }

  /**
   * Sets how long the work must run without failure before its start has succeeded.
   *
   * @param unlessChecked whether a check that probes the work replaces that time
   */
  public void requireSettling(AgentInstant at, String group, long nanos, boolean unlessChecked) {
    beginInput(at, group).starts().requireSettling(nanos, unlessChecked);
    evaluate();
  }

  /** Stops the settle time, or lets it count anew. */
  public void setWorking(AgentInstant at, String group, boolean working) {
    beginInput(at, group).starts().setWorking(working);
    evaluate();
  }

  /** Records that supervised work has crashed, and is started again under its lease. */
  public void onRestart(AgentInstant at, String group, String reason) {
    beginInput(at, group).onRestart(reason, at.nanos());
    evaluate();
  }

  /** Records that restarted work is running, which corresponds to the return of its callback. */
  public void onRelaunched(AgentInstant at, String group) {
    beginInput(at, group).starts().onRelaunched(at.nanos());
    evaluate();
  }

  /** Lets the allowance of the current start count anew. */
  public void onStartProgress(AgentInstant at, String group) {
    beginInput(at, group).starts().onProgress(at.nanos());
    evaluate();
  }

  /** Calls the listener now and on each change. It must not block or call the core. */
  public void watchWork(AgentInstant at, String group, Consumer<WorkState> listener) {
    beginInput(at, group).watchWork(listener);
    evaluate();
  }

  /** From now on, refuses the role for as long as the group allows several active members. */
  public void requireSingleActive(AgentInstant at, String group) {
    beginInput(at, group).requireSingleActive();
    evaluate();
  }

  /** Returns whether {@link #requireSingleActive} keeps the member from being active. */
  public boolean isRoleRefused(String group) {
    return member(group).isRoleRefused();
  }

  /**
   * Records the state of a replicated service together with its readiness, so that the coordinators
   * never decide on one without the other.
   */
  public void setReplica(
      AgentInstant at, String group, ReplicaUpdate update, Readiness readiness, String detail) {
    GroupMemberState member = beginInput(at, group);
    member.setReplica(update, at.nanos());
    member
        .health()
        .conditions()
        .setReadiness(ConditionTable.REPLICA, Source.DATA, readiness, detail);
    evaluate();
  }

  /** Records the service's position and resync progress, which are sent with the next keepalive. */
  public void setProgress(AgentInstant at, String group, MemberProgress progress) {
    beginInput(at, group).setProgress(progress);
    evaluate();
  }

  /**
   * Releases the leases held in a group.
   *
   * @param failed whether the service failed, which counts in the member's track record
   */
  public void resign(AgentInstant at, String group, boolean failed, String detail) {
    beginInput(at, group).supervisor().resign(failed, detail, at.nanos());
    evaluate();
  }

  /** Releases only the lease with the given epoch. Does nothing if that lease has ended. */
  public void resign(AgentInstant at, String group, long epoch, boolean failed, String detail) {
    beginInput(at, group).supervisor().resign(epoch, failed, detail, at.nanos());
    evaluate();
  }

  /** Gives up a lease whose task has returned. Before its start has succeeded, that is a crash. */
  public void onTaskReturned(AgentInstant at, LeaseLifecycle lease) {
    boolean early = !lease.hasStartSucceeded();
    String detail = early ? "the task returned within the settle time" : "the task returned";
    resign(at, lease.group(), lease.epoch(), early, detail);
  }

  /** Ends the leases held in a group immediately, and reports that the service has failed. */
  public void fail(AgentInstant at, String group, String reason) {
    beginInput(at, group).supervisor().fail(reason, at.nanos());
    evaluate();
  }

  /** Ends the group's leases, because their work was killed before a late renewal arrived. */
  public void lapse(AgentInstant at, String group, String reason) {
    beginInput(at, group).supervisor().lapse(reason, at.nanos());
    evaluate();
  }

  /** Ends one lease immediately, and reports that its slot's task has failed. */
  public void failSlot(AgentInstant at, LeaseLifecycle lease, String reason) {
    beginInput(at, lease.group()).supervisor().failSlot(lease, reason, at.nanos());
    evaluate();
  }

  /** Like {@link #failSlot(AgentInstant, LeaseLifecycle, String)}, if the lease is still known. */
  public void failSlot(AgentInstant at, String group, int slot, long epoch, String reason) {
    beginInput(at, group).supervisor().failSlot(slot, epoch, reason, at.nanos());
    evaluate();
  }

  /** Completes the start of a lease whose task has said that it is open. */
  public void onOpened(AgentInstant at, LeaseLifecycle lease) {
    beginInput(at, lease.group()).supervisor().onOpened(lease, at.nanos());
    evaluate();
  }

  /**
   * Requests one of a group's locks.
   *
   * @param onChange called on each change of the claim; must not block or call the core
   */
  public LockClaim claim(AgentInstant at, String group, LockClaim.Terms terms, Runnable onChange) {
    LockClaims claims = beginInput(at, group).claims();
    LockClaim claim = claims.request(terms, onChange);
    try {
      evaluate();
    } catch (RuntimeException | Error e) {
      // The caller does not get the claim, so it could never release it.
      claim.abandon();
      claims.release(claim);
      throw e;
    }
    return claim;
  }

  /**
   * Restarts a lock's maximum and minimum hold times. Returns false if the lock is no longer valid.
   */
  public boolean extend(
      AgentInstant at, String group, LockClaim claim, long atMostNanos, long atLeastNanos) {
    boolean valid =
        beginInput(at, group).claims().extend(claim, atMostNanos, atLeastNanos, at.nanos());
    evaluate();
    return valid;
  }

  /**
   * Begins to supervise work under a lock or a run, until {@link #endSupervision}. Returns false if
   * its claim is not valid.
   */
  public boolean supervise(AgentInstant at, String group, SupervisedWork work) {
    GroupMemberState member = beginInput(at, group);
    GroupMembership current = member.current();
    boolean valid =
        current != null && member.claims().supervise(work, current.margin(), at.nanos());
    evaluate();
    return valid;
  }

  /** Handles the return of supervised work. */
  public void endSupervision(AgentInstant at, String group, SupervisedWork work) {
    try {
      beginInput(at, group);
    } finally {
      member(group).claims().endSupervision(work);
    }
    evaluate();
  }

  /** Releases a lock, or stops waiting for it. */
  public void release(AgentInstant at, String group, LockClaim claim) {
    try {
      beginInput(at, group);
    } finally {
      member(group).claims().release(claim);
    }
    evaluate();
  }

  /** Joins a group that the agent does not belong to. The shutdown must not have begun. */
  public void join(AgentInstant at, MemberConfig config) {
    beginInput(at);
    // An earlier membership of this process may have given promises, as a predecessor may have.
    GroupMemberState member = groups.add(config);
    member.onProcessStart(at.nanos());
    if (groups.hasLeftAny()) {
      member.mayHaveForgottenEpochsUpTo(session.seenRevision());
    }
    evaluate();
  }

  /**
   * Begins to leave a group. Its leases and locks are renewed until their work has stopped, and
   * {@link CoreEffects#groupLeft} follows.
   *
   * @param interruptAfterNanos the time after which running work is interrupted
   */
  public void leave(AgentInstant at, String group, long interruptAfterNanos) {
    groups.beginLeaving(beginInput(at, group), at.nanos(), at.nanos() + interruptAfterNanos);
    evaluate();
  }

  /** Begins to leave a group within the close timeout, and returns that timeout. */
  public long leaveAsIfClosing(AgentInstant at, String group) {
    long timeout = shutdown.timeoutFor(demoteNanos(group));
    leave(at, group, ShutdownTiming.interruptAfter(timeout));
    return timeout;
  }

  /**
   * Gives up all leases for good, and requests the release of the held locks. New locks are granted
   * until {@link #close}.
   */
  public void handOver(AgentInstant at, long interruptAfterNanos) {
    groups.markAll();
    beginInput(at);
    if (!shutdown.begun()) {
      groups.forEachMarked(
          member -> member.giveUpLeases(at.nanos(), at.nanos() + interruptAfterNanos));
    }
    groups.forEachMarked(member -> member.claims().requestReleases());
    evaluate();
  }

  /**
   * Begins a graceful shutdown, which keeps renewing until the work has stopped. {@link
   * CoreEffects#closed} or {@link CoreEffects#closeTimedOut} follows no later than the close
   * timeout, unless the leader is still working through the reports.
   */
  public void close(AgentInstant at) {
    shutdown.begin(at.nanos(), longestDemoteNanos());
    groups.markAll();
    try {
      beginInput(at);
    } finally {
      closeMembers();
    }
  }

  /**
   * Like {@link #close}, but without a close timeout.
   *
   * @param interruptAfterNanos the time after which running work is interrupted
   */
  public void closeWithoutTimeout(AgentInstant at, long interruptAfterNanos) {
    shutdown.beginWithoutTimeout(at.nanos(), interruptAfterNanos);
    close(at);
  }

  /** Ends a shutdown without releasing anything, as the exit of the process would. */
  public void abandonShutdown(AgentInstant at) {
    shutdown.abandon();
    tick(at);
  }

  private long longestDemoteNanos() {
    long longest = 0;
    for (GroupMemberState member : groups.all()) {
      longest = Math.max(longest, member.longestDemoteNanos());
    }
    return longest;
  }

  private void closeMembers() {
    try {
      groups.forEachMarked(member -> member.close(now.nanos(), shutdown.interruptAt()));
    } finally {
      evaluate();
    }
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns the agent time at which the next {@link #tick} is due, or {@code Long.MAX_VALUE} if
   * none is.
   */
  public long nextWakeNanos() {
    if (!running) {
      return NanoTimes.NEVER;
    }
    long wake = groups.nextWake(now.nanos());
    if (!shutdown.finished()) {
      wake = Math.min(wake, Math.min(extendAt, shutdown.nextWake()));
      wake = Math.min(wake, stream.nextWake(timing(groups.summary())));
    }
    expectedWake = Math.max(wake, now.nanos());
    return wake;
  }

  /**
   * Returns whether all work that {@link #handOver} asked to stop has stopped, and no report waits
   * for room in a working stream.
   */
  public boolean isHandedOver() {
    return !(stream.isSynced() && groups.isAnyWaitingToSend())
        && groups.all().stream()
            .allMatch(member -> member.isQuiescent() && !member.claims().awaitsRelease());
  }

  /** Returns whether the shutdown goes on because the leader is working through the reports. */
  public boolean isClosingWithBacklog() {
    return shutdown.waitsForBacklog(now.nanos());
  }

  /** Returns the close timeout, which a backlog may prolong. Valid only after {@link #close}. */
  public long closeTimeoutNanos() {
    return shutdown.timeout();
  }

  /**
   * Describes the leases and locks that are still in use. Returns an empty string if there are
   * none.
   */
  public String describeUnfinished() {
    List<String> all = new ArrayList<>();
    groups.all().forEach(member -> all.addAll(member.describeUnfinished()));
    String first = String.join(", ", all.subList(0, Math.min(all.size(), MAX_LISTED)));
    return all.size() > MAX_LISTED ? first + " and " + (all.size() - MAX_LISTED) + " more" : first;
  }

  /** Returns every lease that the agent still tracks, ordered by group and epoch. */
  public List<LeaseLifecycle> leases() {
    List<LeaseLifecycle> all = new ArrayList<>();
    groups.all().forEach(member -> all.addAll(member.leases()));
    return all;
  }

  /** Returns the member's health and standing in the group. */
  public MemberStatus status(String group) {
    return member(group).status();
  }

  /** Returns whether the endpoints now belong to another cluster, which the agent never joins. */
  public boolean isClusterReplaced() {
    return stream.isClusterReplaced();
  }

  /** Returns the latest assignment of the current membership in the group, if there is one. */
  public Optional<Assignment> assignment(String group) {
    return Optional.ofNullable(member(group).current()).map(GroupMembership::assignment);
  }

  /** Returns the group's last known demote deadline, also between memberships. */
  public long demoteNanos(String group) {
    return member(group).changes().demoteNanos();
  }

  /** Returns the time between the stop of a holder that is cut off, and the expiry of its lease. */
  public long stopMarginNanos(long ttlMillis) {
    return context.durations().maxLocalNanos(ttlMillis)
        - context.durations().deadline(0, ttlMillis);
  }

  /** Returns whether the coordinators have last reported the member as drained. */
  public boolean isDrained(String group) {
    return member(group).isDrained();
  }

  /** Returns whether the coordinators have yet to end the membership in a group that was left. */
  public boolean isDeparting(String group) {
    return groups.isDeparting(group);
  }

  /**
   * Returns whether the member's lease in the group rests on its peers' promises, and not on the
   * coordinators.
   */
  public boolean isOnPromises(String group) {
    return member(group).isOnPromises();
  }

  /** Returns whether the agent has a current membership in the group. */
  public boolean isJoined(String group) {
    return member(group).current() != null;
  }

  /**
   * Returns how long the member has been disconnected or outside its group, or 0 if it is neither.
   */
  public long outageNanos(AgentInstant at, String group) {
    return member(group).outage().lengthAt(at.nanos());
  }

  /** Returns whether no callback is running or pending, and no supervised work is running. */
  public boolean isQuiescent() {
    return groups.summary().quiescent();
  }

  /** Returns whether this is the agent's session, and its last keepalive is still in flight. */
  public boolean awaitsAcknowledgement(long sessionId) {
    return session.id() == sessionId && stream.awaitsAcknowledgement();
  }

  /** Returns whether a stream is open and has delivered its complete set of assignments. */
  public boolean isConnected() {
    return stream.isSynced() || stream.isReturningToLeader();
  }

  /**
   * Returns the address of the newest stream's coordinator, or an empty string before the first
   * stream.
   */
  public String streamAddress() {
    return stream.address();
  }

  /** Returns the route for other calls to the newest stream's coordinator. */
  public String streamRoute() {
    return context.connections().routeTo(stream.address());
  }

  /** Returns the addresses of all known coordinators, including the configured ones. */
  public Collection<String> coordinators() {
    return stream.coordinators();
  }

  /** Returns the id of the agent's cluster, or an empty string before its first session. */
  public String clusterId() {
    return session.clusterId();
  }

  /** Returns the session id, or 0 if there is no session. */
  public long session() {
    return session.id();
  }

  private GroupMemberState member(String group) {
    return groups.get(group);
  }

  private ReconnectPolicy.LossAtRisk lossAtRisk(Summary all) {
    if (all.holdsLease() || all.holdsLock()) {
      return ReconnectPolicy.LossAtRisk.LEASE;
    }
    return session.id() != 0
        ? ReconnectPolicy.LossAtRisk.SESSION
        : ReconnectPolicy.LossAtRisk.NOTHING;
  }

  private SessionTiming timing(Summary all) {
    SessionTiming fastest = all.timing();
    return fastest == null ? NanoTimes.defaultTiming(session.defaultTtlMillis(), false) : fastest;
  }

  // ------------------------------------------------------------------ steps of every input

  /**
   * Applies deadlines before an input is handled, so that no message can revive an expired lease or
   * lock.
   */
  private void beginInput(AgentInstant at) {
    long before = now.nanos();
    now = at;
    try {
      if (at.nanos() - PAUSE_NANOS > expectedWake) {
        context.pauses().onPause(before, at.nanos());
      }
      expectedWake = Math.max(expectedWake, at.nanos());
      groups.markDue(at.nanos());
      if (at.suspensions() != suspensions) {
        groups.markAll();
      } else if (at.nanos() >= extendAt) {
        groups.markUnsteady();
      }
      groups.forEachMarked(member -> member.expire(at.nanos()));
    } finally {
      handleSuspension(before, at);
    }
  }

  /** Begins an input that concerns one group, and returns that group's state. */
  private GroupMemberState beginInput(AgentInstant at, String group) {
    GroupMemberState member = member(group);
    groups.mark(member);
    beginInput(at);
    return member;
  }

  private void handleSuspension(long before, AgentInstant at) {
    if (at.suspensions() != suspensions) {
      groups.markAll(); // Even after a failure, none may catch up with an earlier renewal later.
      boolean unmeasured = at.unmeasuredSuspensions() != unmeasuredSuspensions;
      suspensions = at.suspensions();
      unmeasuredSuspensions = at.unmeasuredSuspensions();
      stream.onSuspension(at.nanos());
      extensions.invalidateAll();
      context.pauses().onPause(unmeasured ? WorkTimes.UNKNOWN : before, at.nanos());
      groups.all().forEach(member -> member.onSuspension(before, at.nanos(), unmeasured));
      context
          .effects()
          .log(
              unmeasured
                  ? "the machine may have been paused; leases are invalid until a coordinator"
                      + " confirms them"
                  : "the machine was suspended");
    }
  }

  private void evaluate() {
    if (!running) {
      return;
    }
    long at = now.nanos();
    stopIfClusterReplaced(at);
    groups.forEachMarked(member -> {
      if (!member.changes().isDetached()) {
        context.effects().evaluating(member.config().group());
      }
      member.evaluate(at);
    });
    groups.advanceDepartures(messages::onLeft);
    groups.marked().forEach(member -> member.requestPromises(now, session.clusterId(), requestIds));
    if (!shutdown.finished()) {
      evaluateSession(at);
    }
    if (shutdown.finished()) {
      groups.forEachMarked(member -> member.closed(at));
    }
    groups.reschedule(at, stream.isSynced());
  }

  /**
   * Ends all leases and locks once another cluster has replaced the agent's own, because that
   * cluster may grant them at any time (protocol rule 42). The agent keeps its session, in case its
   * own cluster returns.
   */
  private void stopIfClusterReplaced(long at) {
    if (stream.isClusterReplaced() && !wasReplaced) {
      groups.markAll();
      groups.forEachMarked(member -> member.changes().onClusterReplaced(at));
      context.effects().log("the cluster has been replaced; all leases and locks have ended");
    }
    wasReplaced = stream.isClusterReplaced();
  }

  private void evaluateSession(long at) {
    Summary all = groups.summary();
    if (!all.idle() || shutdown.begun()) {
      stream.cancelStagger();
    }
    stream.evaluate(at, timing(all), lossAtRisk(all));
    if (stream.isSynced() != wasSynced) {
      groups.markAll();
      wasSynced = stream.isSynced();
    }
    groups.marked().forEach(member -> trackOutage(member, at));
    sendPending(at, timing(all));
    extendIfOverdue(at, all);
    advanceShutdown(at);
  }

  private void extendIfOverdue(long at, Summary all) {
    if (at >= extensions.nextSendAt(all.extensionDueAt())) {
      boolean failed = groups.unsteady().stream().anyMatch(GroupMemberState::hasUnreportedFailure);
      extensions.send(
          at, timing(all).keepAlive(), groups.extendable(), failed, stream.coordinators());
    }
    extendAt = extensions.nextSendAt(all.extensionDueAt());
  }

  private void trackOutage(GroupMemberState member, long at) {
    if (!stream.isSynced()) {
      member.outage().begin(stream.lastWorkingAt());
    } else if (member.current() == null) {
      member.outage().begin(at);
    } else {
      member.outage().end();
    }
  }

  private void sendPending(long at, SessionTiming timing) {
    if (stream.isKeepAliveDue(at, timing)) {
      groups.markUnsteady();
      stream.sendKeepAlive(at, takeProgressUpdates());
      if (!shutdown.waitsForBacklog(at)) { // Repetitions could prolong the shutdown forever.
        groups.unsteady().forEach(member -> member.outbox().repeatEndReports());
      }
      shutdown.repeatCloseRequest();
    }
    if (stream.isSynced()) {
      groups.takeTurns(stream::hasRoom, member -> sendPendingFor(member, at));
    }
  }

  /**
   * Sends a group's pending messages. A message that failed to send is already marked as sent, so
   * after a failure everything is resent, as on a new stream.
   */
  private void sendPendingFor(GroupMemberState member, long at) {
    try {
      member.outbox().sendPending(now, requestIds, stream, session.seenRevision());
    } catch (RuntimeException | Error e) {
      member.outbox().onNewStream(at);
      throw e;
    }
  }

  /** A replica's state must not overtake the report with the readiness that belongs to it. */
  private Map<String, MemberProgress> takeProgressUpdates() {
    Map<String, MemberProgress> progress = new LinkedHashMap<>();
    for (GroupMemberState member : groups.unsteady()) {
      if (!groups.isReportWaiting(member)) {
        member.outbox().takeProgress().ifPresent(p -> progress.put(member.config().group(), p));
      }
    }
    return progress;
  }

  private void advanceShutdown(long at) {
    if (!shutdown.begun()) {
      return;
    }
    if (!stream.hasBacklog()) {
      shutdown.onNoBacklog(at);
    }
    Summary all = groups.summary();
    boolean quiescent = all.quiescent() && !all.holdsLock();
    if (shutdown.takeTimeout(at, quiescent)) {
      context.effects().closeTimedOut(describeUnfinished());
    }
    if (shutdown.endIfDue(at, quiescent, isKnownToCluster())) {
      stream.shutDown();
      groups.markAll();
      groups.all().forEach(member -> member.claims().closed());
      context.effects().closed();
    } else if (quiescent && isAllSent(all) && shutdown.takeCloseRequest()) {
      closeSession(at);
    }
  }

  /** A persistent claim outlives the session, so its release needs a new one. */
  private boolean isKnownToCluster() {
    return session.id() != 0
        || groups.all().stream().anyMatch(member -> !member.claims().isEmpty());
  }

  private boolean isAllSent(Summary all) {
    return stream.isSynced() && all.allSent() && !groups.isAnyWaitingToSend();
  }

  /** The end of the session also ends the memberships whose leave finds no room in the stream. */
  private void closeSession(long at) {
    for (GroupMemberState member : groups.all()) {
      if (stream.hasRoom()) {
        member.changes().leave(message -> stream.send(message, at));
      }
    }
    stream.send(new OutboundMessage.CloseSession(), at);
  }
}
