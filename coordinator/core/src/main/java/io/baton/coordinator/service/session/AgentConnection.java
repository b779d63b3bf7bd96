package io.baton.coordinator.service.session;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.round.RoundBatcher;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.decision.ClaimDecisions;
import io.baton.coordinator.state.incident.ReportedTimes;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.LostClaims;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.StartAllowance;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.files.internal.MetadataKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of one agent's stream. It turns the agent's messages into commands and
 * renewals, and sends the results back. A {@link RequestFailure} closes the stream, and the agent
 * then reconnects, possibly to another coordinator. Owned by the core thread.
 */
final class AgentConnection implements CoordinatorApi.AgentConnection {
  /**
   * The number of outstanding commands at which the stream stops reading messages until one of them
   * completes, unless the next round still has room.
   */
  static final int MAX_UNANSWERED = 64;

  /**
   * The maximum number of this stream's commands in the queue that all streams share. If one
   * message produces more, the rest wait in {@code backlog}.
   */
  static final int MAX_QUEUED = RoundBatcher.MAX_OPERATIONS;

  /**
   * The number of slots of a group that is created automatically for a member with a shard
   * listener.
   */
  private static final int DEFAULT_SHARDS = 16;

  private final String agentId;
  private final long streamNumber;
  private final boolean canUseRelay;
  private final boolean obeysOverdue;
  private final AgentStream stream;
  private final StreamBatches batches;
  private final AgentStreamRegistry.Core core;
  private final PendingTakeovers takeovers;
  private final PendingReplicaReports replicaReports;
  private final ProposedStandings standings = new ProposedStandings();
  private final CoverageCache coverage = new CoverageCache();
  private final Consumer<AgentConnection> onEnded;

  /** The join revision of the last assignment that was sent to the agent, by group. */
  private final Map<String, Long> sentJoinRevisions = new HashMap<>();

  /** The allowance that was last sent, for each group in which the session holds a lease. */
  private final Map<String, StartAllowance> sentAllowances = new TreeMap<>();

  private record Queued(CommandRequest request, Runnable onApplied) {}

  private final ArrayDeque<Queued> backlog = new ArrayDeque<>();

  private long session;
  private boolean isWelcomed;
  private boolean closed;
  private int unanswered;
  private @Nullable Runnable requestNext;

  /**
   * Creates the connection for a newly opened stream.
   *
   * @param onEnded called once, when either side has ended the stream
   */
  AgentConnection(
      OpenRequest open,
      AgentStream stream,
      StreamBatches batches,
      AgentStreamRegistry.Core core,
      PendingTakeovers takeovers,
      Consumer<AgentConnection> onEnded) {
    this.agentId = open.agentId();
    this.streamNumber = open.streamNumber();
    this.session = open.session();
    this.canUseRelay = open.canUseRelay();
    this.obeysOverdue = open.obeysOverdue();
    this.stream = stream;
    this.batches = batches;
    this.core = core;
    this.takeovers = takeovers;
    this.replicaReports = new PendingReplicaReports(core);
    this.onEnded = onEnded;
  }

  String agentId() {
    return agentId;
  }

  long streamNumber() {
    return streamNumber;
  }

  /**
   * Returns the session id. If the agent did not resume a session, this is 0 until the welcome
   * message is sent.
   */
  long session() {
    return session;
  }

  boolean canUseRelay() {
    return canUseRelay;
  }

  boolean obeysOverdue() {
    return obeysOverdue;
  }

  CoverageCache coverage() {
    return coverage;
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Activates the stream. The welcome message and the complete set of assignments are sent before
   * any other message (protocol rule 13).
   */
  void welcome(Session welcomed) {
    session = welcomed.id();
    isWelcomed = true;
    standings.clear();
    ClusterState state = core.state();
    stream.send( // never in a batch
        new ToAgent.Welcome(
            state.cluster().id(),
            session,
            state.revision(),
            core.driftPermille(),
            state.cluster().defaultTtlMillis(),
            core.hint()));
    ToAgent.CompleteSet set = AssignmentBuilder.completeSet(state, welcomed, core.wallMillis());
    set.assignments().forEach(a -> sentJoinRevisions.put(a.group(), a.joinRevision()));
    set.assignments().forEach(this::noteAllowance);
    send(set);
    batches.collect(() -> welcomed.memberships().keySet().forEach(this::sendView));
    requestNextIfReady();
  }

  private void send(ToAgent message) {
    batches.send(stream, message);
  }

  /**
   * Sends the current view of a group's active members. While a restored group waits for a claim,
   * the agent's last view is the better one.
   */
  void sendView(String group) {
    if (!ClaimRules.isAwaitedAfterRestore(core.state(), group)) {
      send(core.view(session, group));
    }
  }

  /** Acknowledges a keepalive. */
  void acknowledge(Session renewed, long keepalive) {
    send(
        new ToAgent.Ack(
            session,
            core.state().revision(),
            keepalive,
            coverage.of(core.state(), renewed),
            core.ticket()));
  }

  @Override
  public void received(FromAgent message) {
    if (closed || !ownsSession()) {
      return;
    }
    if (message instanceof FromAgent.KeepAlive keepAlive) {
      renew(new Renewal(session, keepAlive.number(), filterToMemberships(keepAlive.progress())));
      replicaReports.onKeepAlive(session, keepAlive.replicas());
    } else if (message instanceof FromAgent.Join join) {
      join(join);
    } else if (message instanceof FromAgent.Leave leave) {
      enqueueCommands(
          List.of(new AgentCommand.Leave(session, leave.group(), leave.joinRevision())));
    } else if (message instanceof FromAgent.Report report) {
      report(report);
    } else if (message instanceof FromAgent.Acquire acquire) {
      proposeLockCommand(
          new ClaimRef(session, acquire.group(), acquire.number()),
          acquire.command(session).atLevel(core.state().cluster().featureLevel()));
    } else if (message instanceof FromAgent.ExtendLock extend) {
      extendLock(extend.command(session));
    } else if (message instanceof FromAgent.Release release) {
      proposeLockCommand(
          new ClaimRef(session, release.group(), release.number()), release.command(session));
    } else if (message instanceof FromAgent.RequestJob request) {
      proposeJobRequest(request.command(session));
    } else if (message instanceof FromAgent.FinishJob finish) {
      proposeLockCommand(
          new ClaimRef(session, finish.lock().group(), finish.lock().number()),
          finish.command(session));
    } else if (message instanceof FromAgent.Close) {
      enqueueCommands(List.of(new AgentCommand.CloseSession(session)));
    }
  }

  /**
   * The renewal of a peer that was cut off too must not get it the slot before the holder has had
   * time to claim it (protocol rule 33).
   */
  private void renew(Renewal renewal) {
    List<Member> late =
        ClaimRules.returningPeers(core.state(), session, core.silentMillis(session));
    if (late.isEmpty()) {
      core.renew(renewal);
      return;
    }
    List<CommandRequest> requests = new ArrayList<>();
    List<ResponseHandler<Outcome>> replies = new ArrayList<>();
    for (Member peer : late) {
      boolean last = requests.size() == late.size() - 1;
      requests.add(
          CommandRequest.of(
              new AgentCommand.ReportPromises(peer.group(), peer.id(), peer.incarnation(), true)));
      replies.add(reply(last ? outcome -> core.renew(renewal) : outcome -> {}));
    }
    core.propose(requests, replies);
  }

  @Override
  public void whenReady(Runnable next) {
    if (canAcceptMessage()) {
      next.run();
    } else {
      requestNext = next;
    }
  }

  /** Before the welcome, an agent that keeps reconnecting could lengthen a full queue for ever. */
  private boolean canAcceptMessage() {
    return backlog.isEmpty()
        && (isWelcomed || !core.isFull())
        && (unanswered < MAX_UNANSWERED || core.hasRoomInNextRound());
  }

  private void onCommandCompleted() {
    unanswered--;
    if (unanswered == 0 && !closed) {
      proposeSlice();
    }
    requestNextIfReady();
  }

  private void requestNextIfReady() {
    Runnable next = requestNext;
    if (next != null && !closed && canAcceptMessage()) {
      requestNext = null;
      next.run();
    }
  }

  /**
   * Returns whether the stream's session exists and was opened by this agent. Messages are accepted
   * before the welcome message only under this condition.
   */
  private boolean ownsSession() {
    Session current = core.state().session(session);
    return current != null && current.agent().equals(agentId);
  }

  /**
   * Drops the progress reported for groups that the session is not a member of. It would have no
   * effect, so it is kept out of the Raft log.
   */
  private Map<String, ReplicationProgress> filterToMemberships(
      Map<String, ReplicationProgress> reported) {
    Session current = core.state().session(session);
    if (current == null || reported.isEmpty()) {
      return Map.of();
    }
    Map<String, ReplicationProgress> known = new TreeMap<>(reported);
    known.keySet().retainAll(current.memberships().keySet());
    return known;
  }

  private void report(FromAgent.Report report) {
    ClusterState state = core.state();
    List<Command> news = new ArrayList<>(ReportedCommands.of(state, session, report));
    news.removeIf(command -> standings.isRepetition(command, state));
    AgentCommand.ReportWorkTimes times =
        ReportedCommands.workTimes(state, session, report, core.wallMillis());
    // The report's other commands may begin or end the incident that its times are about.
    enqueueCommands(
        news,
        () -> {
          if (times != null && ReportedTimes.areNews(core.state(), times)) {
            core.proposeSoon(CommandRequest.of(times), reply(_ -> {}));
          }
        });
  }

  private void enqueueCommands(List<Command> commands) {
    enqueueCommands(commands, () -> {});
  }

  private void enqueueCommands(List<Command> commands, Runnable afterLast) {
    for (int i = 0; i < commands.size(); i++) {
      Runnable then = i == commands.size() - 1 ? afterLast : () -> {};
      backlog.add(new Queued(CommandRequest.of(commands.get(i)), then));
    }
    if (commands.isEmpty()) {
      afterLast.run();
    }
    proposeSlice();
  }

  private void proposeSlice() {
    List<CommandRequest> requests = new ArrayList<>();
    List<ResponseHandler<Outcome>> replies = new ArrayList<>();
    while (!backlog.isEmpty() && unanswered < MAX_QUEUED) {
      Queued next = backlog.remove();
      requests.add(next.request());
      replies.add(reply(_ -> next.onApplied().run()));
    }
    if (!requests.isEmpty()) {
      core.propose(requests, replies);
    }
  }

  /** Only a persistent claim can be extended, and the feature level that it needs covers this. */
  private void extendLock(LockCommand.ExtendLock command) {
    ClaimRef ref = new ClaimRef(session, command.group(), command.number());
    LockClaimState claim = LostClaims.find(core.state(), ref);
    if (claim == null || claim.persistence() == null) {
      sendClaimState(ref, null);
    } else {
      proposeLockCommand(ref, command);
    }
  }

  private void proposeLockCommand(ClaimRef ref, Command command) {
    ResponseHandler<Outcome> reply =
        reply(outcome -> sendClaimState(ref, outcome instanceof Outcome.Rejected why ? why : null));
    boolean mayWait =
        switch (command) {
          case LockCommand.Acquire acquire -> willQueue(acquire);
          case LockCommand.Release _ -> isUnawaited(core.state().claim(ref));
          default -> false;
        };
    if (mayWait) {
      core.proposeSoon(CommandRequest.of(command), reply);
    } else {
      core.propose(List.of(CommandRequest.of(command)), List.of(reply));
    }
  }

  /**
   * Returns whether a claim has a holder and a waiter ahead of it. A round of its own would then
   * only delay the holder's release, which can share one with it instead.
   */
  private boolean willQueue(LockCommand.Acquire acquire) {
    return acquire.waits()
        && core.state().locks().queue(acquire.group(), acquire.name()).size() > acquire.permits();
  }

  /** Returns whether neither the holder nor another claim waits for this claim's release. */
  private boolean isUnawaited(@Nullable LockClaimState claim) {
    return claim != null
        && claim.persistence() == null
        && core.state().locks().queue(claim.group(), claim.name()).size() == 1;
  }

  private void proposeJobRequest(JobCommand.RequestJob command) {
    LockCommand.Acquire lock = command.lock();
    ClaimRef ref = new ClaimRef(session, lock.group(), lock.number());
    core.propose(
        List.of(CommandRequest.of(command)),
        List.of(reply(outcome -> sendJobResponse(ref, command, outcome))));
  }

  private void sendJobResponse(ClaimRef ref, JobCommand.RequestJob command, Outcome outcome) {
    if (!closed) {
      send(AssignmentBuilder.jobResponse(core.state(), ref, command, outcome, core.wallMillis()));
    }
  }

  /** Sends the state of a lock claim as of the end of the round. */
  void sendClaimState(ClaimRef ref, Outcome.@Nullable Rejected refused) {
    if (!closed) {
      send(AssignmentBuilder.claimState(core.state(), ref, refused, core.wallMillis()));
    }
  }

  private void join(FromAgent.Join join) {
    AgentCommand.Join command = join.command(session);
    LeaseClaim claim = join.claim();
    Outcome.Rejected rejected = claim == null ? null : rejectWithoutRound(command, claim);
    if (rejected != null) {
      sendJoinResponse(join.joinId(), command, rejected);
    } else {
      takeovers.proposeOrHold(
          command, core.state(), takeover -> proposeJoin(join, command, takeover));
    }
  }

  /**
   * Keeps a claim out of the log if it is invalid, or if it would only be deferred again. Holders
   * repeat their claims throughout a restore's wait.
   */
  private Outcome.@Nullable Rejected rejectWithoutRound(AgentCommand.Join join, LeaseClaim claim) {
    ClusterState state = core.state();
    Outcome.Rejected why =
        StateMachine.rejectionOf(state, new AgentCommand.ClaimLease(join, claim));
    return why != null && (ClaimDecisions.isDeferral(why) || why.code() == Outcome.Code.INVALID)
        ? why
        : null;
  }

  private void proposeJoin(
      FromAgent.Join join, AgentCommand.Join command, LeaderCommand.@Nullable Takeover takeover) {
    List<CommandRequest> requests = new ArrayList<>();
    List<ResponseHandler<Outcome>> replies = new ArrayList<>();
    if (takeover != null) {
      requests.add(CommandRequest.of(takeover));
      replies.add(reply(outcome -> {}));
    }
    if (createsGroup(command)) {
      Actor creator = new Actor(command.member(), "first join of a development server");
      boolean sharded =
          command.sharesOut() && !command.metadata().containsKey(MetadataKeys.LOCAL_API);
      GroupSpec spec =
          sharded ? GroupSpec.of(GroupMode.SHARDED, DEFAULT_SHARDS) : GroupSpec.DEFAULT;
      requests.add(
          new CommandRequest(null, creator, new GroupCommand.CreateGroup(command.group(), spec)));
      replies.add(reply(outcome -> {}));
    }
    Actor actor = new Actor(command.member(), "");
    LeaseClaim claim = join.claim();
    if (claim != null || join.promising()) {
      Command expectClaim =
          new AgentCommand.ReportPromises(join.group(), join.member(), join.incarnation(), true);
      requests.add(new CommandRequest(null, actor, expectClaim));
      replies.add(reply(outcome -> {}));
    }
    requests.add(
        new CommandRequest(
            null, actor, claim == null ? command : new AgentCommand.ClaimLease(command, claim)));
    standings.forget(join.group());
    replies.add(reply(outcome -> sendJoinResponse(join.joinId(), command, outcome)));
    core.propose(requests, replies);
  }

  private boolean createsGroup(AgentCommand.Join join) {
    return core.createsGroups()
        && core.state().group(join.group()) == null
        && InputValidation.join(join) == null;
  }

  private void sendJoinResponse(long joinId, AgentCommand.Join join, Outcome outcome) {
    if (closed) {
      return;
    }
    ClusterState state = core.state();
    ToAgent.Coverage covered = covered(join, outcome);
    Outcome.Rejected refused = covered != null ? null : refused(join, outcome);
    if (covered != null) {
      standings.onJoined(
          Objects.requireNonNull(state.member(session, join.group(), covered.joinRevision())));
      sendAssignment(join.group());
    }
    send(
        new ToAgent.JoinAnswer(
            session,
            state.revision(),
            joinId,
            join.group(),
            covered,
            refused,
            covered == null ? null : core.ticket()));
    if (covered != null) {
      sendView(join.group());
    }
  }

  /**
   * Returns the coverage of the membership that a join created, or null if the join was rejected or
   * the membership ended later in the same round.
   */
  private ToAgent.@Nullable Coverage covered(AgentCommand.Join join, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied
        && applied.result() instanceof Outcome.Joined joined) {
      ToAgent.Coverage covered =
          AssignmentBuilder.coverage(core.state(), join.group(), join.member());
      boolean stillMember = covered != null && covered.joinRevision() == joined.joinRevision();
      return stillMember ? covered : null;
    }
    return null;
  }

  private static Outcome.Rejected refused(AgentCommand.Join join, Outcome outcome) {
    return outcome instanceof Outcome.Rejected rejected
        ? rejected
        : new Outcome.Rejected(
            Outcome.Code.NOT_FOUND,
            "group",
            "the membership in group "
                + join.group()
                + " ended in the same round in which it was created");
  }

  /** Sends the agent's current assignment for a group. */
  void sendAssignment(String group) {
    long sentJoinRevision = sentJoinRevisions.getOrDefault(group, 0L);
    ToAgent.Assignment assignment =
        AssignmentBuilder.assignment(core.state(), session, group, sentJoinRevision);
    if (assignment.endedCause() != null && assignment.leases().isEmpty()) {
      sentJoinRevisions.remove(group);
      standings.forget(group);
    } else {
      sentJoinRevisions.put(group, assignment.joinRevision());
    }
    noteAllowance(assignment);
    send(assignment);
  }

  private void noteAllowance(ToAgent.Assignment sent) {
    if (sent.leases().isEmpty()) {
      sentAllowances.remove(sent.group());
    } else {
      sentAllowances.put(sent.group(), sent.timing().allowance());
    }
  }

  /** Sends a holder's assignment again if its allowance has changed. */
  void refreshAllowance(GroupRules rules, Member member) {
    StartAllowance sent = sentAllowances.get(member.group());
    if (sent != null && !sent.equals(StartAllowance.of(rules, member))) {
      sendAssignment(member.group());
    }
  }

  @Override
  public void closed() {
    if (closed) {
      return;
    }
    closed = true;
    backlog.clear();
    onEnded.accept(this);
  }

  /** Closes a stream that was never registered. */
  void reject(RequestFailure why) {
    closed = true;
    stream.close(why);
  }

  /** Notifies the agent that its session has ended, and closes the stream. */
  void closeWithSessionGone(ChangeCause cause) {
    if (!closed) {
      send(new ToAgent.SessionGone(session, core.state().revision(), cause));
      close(new RequestFailure.Replaced("the session has ended"));
    }
  }

  /** Closes the stream with the given failure. */
  void close(RequestFailure why) {
    if (!closed) {
      closed();
      stream.close(why);
    }
  }

  /**
   * Returns a handler for one outstanding command. An outcome is passed to the callback. A failure
   * closes the stream, so that the agent reconnects.
   */
  ResponseHandler<Outcome> reply(Consumer<Outcome> answer) {
    unanswered++;
    return new ResponseHandler<>() {
      @Override
      public void onResponse(Outcome outcome) {
        answer.accept(outcome);
        onCommandCompleted();
      }

      @Override
      public void onFailure(RequestFailure why) {
        close(why);
      }
    };
  }
}
