package io.baton.coordinator.service;

import io.baton.coordinator.service.expiry.ExpiryScanner;
import io.baton.coordinator.service.expiry.HistoryRetentionScanner;
import io.baton.coordinator.service.expiry.LeaseClock;
import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.expiry.LockHoldTimes;
import io.baton.coordinator.service.expiry.RenewalTimes;
import io.baton.coordinator.service.expiry.ShortestTtl;
import io.baton.coordinator.service.extension.AssumedDeadlines;
import io.baton.coordinator.service.extension.Extensions;
import io.baton.coordinator.service.extension.Ticket;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.service.level.LevelRaiser;
import io.baton.coordinator.service.level.LevelSurvey;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.service.round.CommandCost;
import io.baton.coordinator.service.round.OperatorQueue;
import io.baton.coordinator.service.round.PeerPace;
import io.baton.coordinator.service.round.RoundBatcher;
import io.baton.coordinator.service.round.StepDownPolicy;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.AgentStreamRegistry;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.GroupViewPublisher;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.PendingTakeovers;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.service.watch.LogFollowing;
import io.baton.coordinator.service.watch.WatchRegistry;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.AccessControl;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The core of a coordinator. It applies committed rounds to the state, responds to the requests
 * that waited for them, notifies agents and watches of changes, and runs the leader tasks.
 *
 * <p>This class performs no I/O of its own. Its inputs are time, messages and committed rounds, and
 * its outputs are messages and proposals, so the simulation can drive the same class. It is owned
 * by the core thread: every method except {@link #access} and {@link #following} must be called
 * there, and none blocks.
 */
public final class CoordinatorCore implements CoordinatorApi, LogListener {
  private final CoreSettings settings;
  private final Ports ports;
  private final LeaseTiming timing;
  private final LeaseClock clock;
  private final RenewalTimes renewalTimes = new RenewalTimes();
  private final LockHoldTimes lockHoldTimes;
  private final RoundBatcher rounds;
  private final OperatorQueue operators;
  private final PeerPace peerPace = new PeerPace();
  private final PendingTakeovers takeovers;
  private final Extensions extensions;
  private final ExpiryScanner expiryScanner;
  private final LeaderTasks leaderTasks;
  private final LevelPolicy levels;
  private final LevelRaiser levelRaiser;
  private final GroupViewPublisher views = new GroupViewPublisher();
  private final AgentStreamRegistry streams;
  private final WatchRegistry watches;
  private final LogFollowing following;
  private final LeaderTracker leadership = new LeaderTracker();
  private final JournalPublisher journalPublisher;
  private ClusterState state;
  private volatile AccessControl access;
  private ShortestTtl shortestTtl;
  private long appliedIndex;
  private long readyTerm;
  private long readyIndex;
  private long roundAtMillis;
  private long readyLeaseNanos;
  private long steppedDownNanos;
  private boolean draining;
  private boolean bootstrapping;
  private boolean proposalQueued;
  private String awaitedPeers = "";

  /**
   * The external dependencies of the core.
   *
   * @param proposer an id that is unique to this start of the process
   * @param bootstrapCommands supplies the commands that bootstrap a new cluster, which all go into
   *     one round; called only on the cluster's first leader
   * @param readOnly returns whether free disk space is below the watermark
   * @param afterQueuedWork runs a task on the core thread, after the tasks that already wait for it
   * @param watchDeliveries runs a task on the core thread, at the priority of watches
   */
  public record Ports(
      UUID proposer,
      Ticker ticker,
      LongSupplier wallMillis,
      ReplicatedLog log,
      EventStore store,
      Supplier<List<Command>> bootstrapCommands,
      BooleanSupplier readOnly,
      EventJournal journal,
      Executor afterQueuedWork,
      Executor watchDeliveries) {}

  /** Creates a core without lease extensions, for a log in memory. */
  public CoordinatorCore(CoreSettings settings, Ports ports, ClusterState loaded) {
    this(settings, ports, Extensions.NONE, loaded);
  }

  /** Creates a core whose peers all run this version, for a simulated cluster. */
  public CoordinatorCore(
      CoreSettings settings, Ports ports, Extensions extensions, ClusterState loaded) {
    this(settings, ports, extensions, LevelPolicy.CURRENT, LevelSurvey.SAME_VERSION, loaded);
  }

  /** Creates a core with the state that was loaded from the store. */
  public CoordinatorCore(
      CoreSettings settings,
      Ports ports,
      Extensions extensions,
      LevelPolicy levels,
      LevelSurvey survey,
      ClusterState loaded) {
    this.settings = settings;
    this.levels = levels;
    this.extensions = extensions;
    this.takeovers = new PendingTakeovers(renewalTimes, extensions);
    this.ports = ports;
    this.state = loaded;
    this.access = loaded.access();
    this.shortestTtl = new ShortestTtl(loaded);
    this.timing = new LeaseTiming(settings.driftPermille());
    this.lockHoldTimes = new LockHoldTimes(ports.wallMillis());
    this.clock = new LeaseClock(ports.ticker().nanos());
    this.rounds =
        new RoundBatcher(
            ports.proposer(),
            ports.log(),
            ports.wallMillis(),
            settings.rounds(),
            () -> state.cluster().featureLevel(),
            command -> CommandCost.of(state, command));
    this.operators = new OperatorQueue(rounds);
    this.following = new LogFollowing(ports.log(), ports.ticker().nanos());
    this.journalPublisher = new JournalPublisher(following, ports.journal());
    this.streams = new AgentStreamRegistry(new StreamCore(), views, takeovers);
    this.expiryScanner =
        new ExpiryScanner(
            timing, renewalTimes, () -> shortestTtl, this::slownessNanos, streams::ignoresOverdue);
    this.leaderTasks =
        new LeaderTasks(
            settings,
            expiryScanner,
            new HistoryRetentionScanner(ports.wallMillis()),
            lockHoldTimes,
            (command, reply) -> rounds.submit(CommandRequest.of(command), reply),
            () ->
                ports
                    .log()
                    .transferLeadership(
                        "the leader lost contact with most of its sessions at once"),
            ports.journal());
    this.levelRaiser =
        new LevelRaiser(
            settings.coordinatorId(),
            levels,
            survey,
            ports.log(),
            ports.ticker(),
            (command, reply) -> {
              rounds.submit(CommandRequest.of(command), reply);
              proposeQueued();
            });
    this.watches = new WatchRegistry(ports.store(), ports.ticker(), ports.watchDeliveries());
    renewalTimes.adopt(loaded, clock.nanos());
    lockHoldTimes.adopt(loaded, clock.nanos());
    extensions.loaded(loaded, 0);
  }

  // ------------------------------------------------------------------ time

  /**
   * Runs all time-driven work. Must be called about ten times per second, and at {@link
   * #nextDeadlineNanos}.
   */
  public void tick() {
    long now = ports.ticker().nanos();
    advanceLeaseClock(now);
    following.update(knowsLeader(), now);
    if (isLeader()) {
      checkStepDown(now);
      streams.sendViews(now);
      runLeaderStep(now, true);
      if (isAtServedLevel()
          && (!state.sessions().isEmpty() || renewalTimes.hasPendingTtlReduction())) {
        proposeIfIdle(now);
      }
    }
    watches.pump(state, now);
  }

  /** Returns the ticker time by which {@link #tick} must next be called. */
  public long nextTickNanos() {
    return Math.min(ports.ticker().nanos() + LeaseClock.TICK_NANOS, nextDeadlineNanos());
  }

  /**
   * Returns the ticker time at which a round is due or a session may expire, or {@code
   * Long.MAX_VALUE} if nothing needs a tick between the regular ones.
   */
  public long nextDeadlineNanos() {
    if (!isLeader()) {
      return Long.MAX_VALUE;
    }
    return Math.min(
        rounds.nextProposeNanos(ports.ticker().nanos()),
        clock.tickerTimeAfter(expiryScanner.earliestExpiryNanos()));
  }

  private long advanceLeaseClock(long now) {
    return clock.advance(
        now, rounds.oldestUnappliedNanos(now) > LeaseClock.STALL_NANOS + slownessNanos());
  }

  private long slownessNanos() {
    return LeaseClock.slownessNanos(rounds.commitBoundNanos());
  }

  /**
   * Runs the leader's periodic work: bootstraps the cluster and raises its level if necessary,
   * submits the commands that are due, releases held joins, and proposes the next rounds.
   *
   * @param scan whether to look for commands that are due
   */
  private void runLeaderStep(long now, boolean scan) {
    if (state.cluster().id().isEmpty() && !bootstrapping && allVotersHaveEntries()) {
      bootstrap();
    }
    if (!state.cluster().id().isEmpty()) {
      levelRaiser.run(state.cluster().featureLevel());
    }
    if (scan && !state.cluster().id().isEmpty() && isAtServedLevel()) {
      leaderTasks.run(
          state,
          now,
          clock.nanos(),
          readyLeaseNanos,
          ports.wallMillis().getAsLong(),
          this::passBarrier);
    }
    takeovers.tick(state, clock.nanos(), readyLeaseNanos);
    rounds.propose(now);
  }

  private List<Command> passBarrier(List<Command> due) {
    return extensions.passBarrier(
        due,
        new AssumedDeadlines(state, renewalTimes, timing, clock.nanos(), readyIndex),
        this::tick);
  }

  /**
   * Returns whether every voter has at least one log entry. Ratis ignores the vote of a peer with
   * an empty log if the candidate's log is not empty (Ratis pitfall 28). A cluster that was
   * bootstrapped any earlier might therefore not survive the loss of a coordinator that has
   * entries.
   */
  private boolean allVotersHaveEntries() {
    String peersWithEmptyLog =
        ports.log().status().peers().stream()
            .filter(peer -> peer.voter() && peer.matchIndex() < 0)
            .map(LogStatus.PeerStatus::id)
            .collect(Collectors.joining(", "));
    if (!peersWithEmptyLog.isEmpty() && !peersWithEmptyLog.equals(awaitedPeers)) {
      awaitedPeers = peersWithEmptyLog;
      ports
          .journal()
          .logMessage(
              "Waiting for these coordinators to respond before bootstrapping the cluster: "
                  + peersWithEmptyLog);
    }
    return peersWithEmptyLog.isEmpty();
  }

  /**
   * Submits the bootstrap commands. If they do not take effect, the next leader step submits them
   * again.
   */
  private void bootstrap() {
    bootstrapping = true;
    ResponseHandler<Outcome> onCompletion =
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome value) {
            bootstrapping = false;
          }

          @Override
          public void onFailure(RequestFailure why) {
            bootstrapping = false;
          }
        };
    ports
        .bootstrapCommands()
        .get()
        .forEach(command -> rounds.submit(CommandRequest.of(command), onCompletion));
  }

  /** Tests the log with an empty round if renewals or heartbeats are missing (protocol rule 3). */
  private void proposeIfIdle(long now) {
    StepDownPolicy policy = stepDownPolicy();
    boolean probe =
        rounds.isIdle(now, policy.probeNanos()) && policy.needsProbe(ports.log().status());
    rounds.proposeIfIdle(now, probe ? 0 : LeaseTiming.idleRoundNanos(shortestTtl.millis()));
  }

  private StepDownPolicy stepDownPolicy() {
    return new StepDownPolicy(
        settings.electionMillisMax() + ports.log().electionTimeoutExtensionMillis());
  }

  private void checkStepDown(long now) {
    StepDownPolicy stepDown = stepDownPolicy();
    boolean recently =
        now - steppedDownNanos < TimeUnit.SECONDS.toNanos(1) && steppedDownNanos != 0;
    if (recently || !stepDown.isStalled(rounds.oldestUnappliedNanos(now))) {
      return;
    }
    LogStatus log = ports.log().status();
    stepDown
        .reason(log, rounds.oldestUnappliedNanos(now), peerPace.observe(log, rounds, stepDown, now))
        .ifPresent(why -> {
          steppedDownNanos = now;
          ports.log().stepDown(why);
        });
  }

  /**
   * Returns whether this coordinator may serve requests: it is the leader, it has applied all
   * entries of earlier terms, it is not shutting down, and the cluster is bootstrapped at a level
   * that this version serves.
   */
  private boolean isServing() {
    return isLeader() && !draining && !state.cluster().id().isEmpty() && isAtServedLevel();
  }

  private boolean isAtServedLevel() {
    return levels.serves(state.cluster().featureLevel());
  }

  /** Returns whether a later term has a leader: another coordinator, or this one if it is ready. */
  public boolean hasLeaderAfter(long term) {
    LeaderHint hint = leadership.hint();
    return hint.term() > term
        && !hint.leaderId().isEmpty()
        && ((isLeader() && isAtServedLevel()) || !hint.leaderId().equals(settings.coordinatorId()));
  }

  private boolean isLeader() {
    return readyTerm != 0;
  }

  // ------------------------------------------------------------------ Raft log callbacks

  @Override
  public void applied(long term, long index, Round round) {
    long now = ports.ticker().nanos();
    long lease = advanceLeaseClock(now);
    if (!isAtServedLevel()) {
      // Agents could not reconnect so far, so their grace period begins with the raise.
      readyLeaseNanos = lease;
    }
    RoundResult result = StateMachine.apply(state, round);
    roundAtMillis = round.atMillis();
    access = state.access();
    ports
        .store()
        .write(
            term,
            index,
            result.touched(),
            result.events(),
            result.lasting(),
            state.cluster().compactedRevision());
    appliedIndex = index;
    extensions.applied(state, index, result);
    renewalTimes.observe(index, result, state, lease);
    lockHoldTimes.observe(result.touched(), lease);
    if (!result.events().isEmpty()) {
      shortestTtl.changed(state, result.touched());
      watches.add(result.events());
    }
    sendResults(result, now);
    journalPublisher.applied(term, index, result.events());
    if (isLeader()) {
      leaderTasks.observe(result, streams::needsDirectConnection);
      runLeaderStep(now, leaderTasks.hasFoundWork());
    }
    if (!result.events().isEmpty()) {
      leadership.refresh(state);
      watches.pumpChanged(state, now);
    }
  }

  /**
   * Sends everything that results from an applied round. Assignments must be sent before the
   * round's acknowledgements and command responses (protocol rule 13).
   */
  private void sendResults(RoundResult result, long now) {
    RoundBatcher.AppliedRound responses = rounds.applied(result, now);
    if (responses != null) {
      responses.respondToReads();
    }
    streams.sendAssignments(result, now);
    streams.acknowledge(result);
    if (responses != null) {
      streams.sendTogether(responses::respondToCommands);
    }
    streams.closeEndedSessions(result);
  }

  @Override
  public void appliedInternalEntry(long term, long index) {
    ports.store().markApplied(term, index);
    appliedIndex = index;
    extensions.applied(state, index, null);
    journalPublisher.applied(term, index, List.of());
  }

  @Override
  public void proposalFailed(RoundId round) {
    rounds.failed(round, leadership.hint());
  }

  @Override
  public void ready(long term) {
    leaderChanged(term, settings.coordinatorId());
    readyTerm = term;
    readyIndex = appliedIndex;
    readyLeaseNanos = advanceLeaseClock(ports.ticker().nanos());
    long suspected = state.cluster().suspectedTerm();
    leaderTasks.begin(term, suspected != 0 && suspected >= term - 2);
    following.update(knowsLeader(), ports.ticker().nanos());
    ports
        .journal()
        .logMessage("This coordinator now leads: term=" + term + " revision=" + state.revision());
    runLeaderStep(ports.ticker().nanos(), true);
  }

  @Override
  public void notLeader() {
    if (isLeader()) {
      ports.journal().logMessage("This coordinator leads no more: term=" + readyTerm);
    }
    readyTerm = 0;
    leadership.leadershipLost(settings.coordinatorId(), state);
    operators.abandon(leadership.hint());
    rounds.abandon(leadership.hint());
    takeovers.clear();
    leaderTasks.end();
    levelRaiser.end();
    streams.closeAll(new RequestFailure.NotLeader(leadership.hint()));
  }

  @Override
  public void leaderChanged(long term, String newLeaderId) {
    leadership.changed(term, newLeaderId, state);
  }

  @Override
  public void stateReplaced(ClusterState replaced, long index) {
    state = replaced;
    access = replaced.access();
    roundAtMillis = 0;
    shortestTtl = new ShortestTtl(replaced);
    renewalTimes.adopt(replaced, advanceLeaseClock(ports.ticker().nanos()));
    lockHoldTimes.adopt(replaced, clock.nanos());
    extensions.loaded(replaced, index);
    watches.clearRecentEvents();
    leadership.refresh(state);
    watches.pump(state, ports.ticker().nanos());
  }

  // ------------------------------------------------------------------ adapter API

  @Override
  public AgentConnection open(OpenRequest open, AgentStream stream) {
    RequestFailure openFailure = openFailure(open);
    if (openFailure != null) {
      stream.close(openFailure);
      return CLOSED;
    }
    AgentConnection connection = streams.open(open, stream);
    proposeQueued();
    return connection;
  }

  private @Nullable RequestFailure openFailure(OpenRequest open) {
    if (!isServing()) {
      return notServing();
    }
    String ownClusterId = state.cluster().id();
    if (!open.clusterId().isEmpty() && !open.clusterId().equals(ownClusterId)) {
      return new RequestFailure.WrongCluster(ownClusterId);
    }
    if (rounds.isFull() && !resumesOwnSession(open)) {
      return new RequestFailure.Overloaded();
    }
    return open.session() == 0 && ports.readOnly().getAsBoolean()
        ? new RequestFailure.ReadOnly()
        : null;
  }

  private boolean resumesOwnSession(OpenRequest open) {
    Session session = state.session(open.session());
    return session != null && session.agent().equals(open.agentId());
  }

  @Override
  public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    if (!isServing()) {
      reply.onFailure(notServing());
    } else if (ports.readOnly().getAsBoolean()) {
      reply.onFailure(new RequestFailure.ReadOnly());
    } else {
      submitIfSupported(request, reply);
    }
  }

  /**
   * Submits a command if the cluster's feature level supports it, and rejects it otherwise. A
   * coordinator of the previous release would exit on reading such a command from the log.
   */
  private void submitIfSupported(CommandRequest request, ResponseHandler<Outcome> reply) {
    if (request.command().neededLevel() <= state.cluster().featureLevel()) {
      // Only the commands of operators have an id. The others are a session's or a coordinator's.
      if (request.id() == null) {
        rounds.submit(request, reply);
      } else {
        operators.offer(request, reply);
      }
      proposeQueued();
      return;
    }
    reply.onResponse(
        Objects.requireNonNull(StateMachine.rejectionAtLevel(state, request.command())));
  }

  @Override
  public <T> void read(
      boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply) {
    if (!linearizable) {
      reply.onResponse(query.apply(view()));
    } else if (!isServing()) {
      reply.onFailure(notServing());
    } else {
      rounds.read(() -> reply.onResponse(query.apply(view())), reply::onFailure);
      proposeQueued();
    }
  }

  /** Returns the access control settings of the applied state. Any thread may call this. */
  public AccessControl access() {
    return access;
  }

  /** Returns whether this coordinator had caught up at a recent tick. Any thread may call this. */
  public LogFollowing.Status following() {
    return following.status();
  }

  private boolean knowsLeader() {
    return !leadership.hint().leaderId().isEmpty();
  }

  private StateView view() {
    return new CoreStateView(
        state,
        ports,
        renewalTimes,
        clock,
        leadership.hint(),
        roundAtMillis,
        streams.size(),
        watches.size(),
        extensions.ticket(state) != null && !streams.hasAgentsWithoutRelay(),
        isLeader() ? extensions::waitingFailovers : List::of);
  }

  /**
   * Returns the failure for a request that cannot be served. During shutdown it carries no leader
   * hint, so that clients are not redirected back to this coordinator.
   */
  private RequestFailure notServing() {
    return new RequestFailure.NotLeader(draining ? LeaderHint.NONE : leadership.hint());
  }

  /** Lets the requests that have already arrived join the round. */
  private void proposeQueued() {
    if (!proposalQueued) {
      proposalQueued = true;
      ports
          .afterQueuedWork()
          .execute(() -> {
            proposalQueued = false;
            rounds.propose(ports.ticker().nanos());
          });
    }
  }

  @Override
  public Subscription watch(long fromRevision, String group, WatchSink sink) {
    return watches.open(fromRevision, group, sink, () -> state, ports.ticker().nanos());
  }

  @Override
  public Subscription watchGroup(
      String group, long fromRevision, String clusterId, GroupSink sink) {
    BooleanSupplier leaderKnown =
        () -> knowsLeader() && following.update(true, ports.ticker().nanos()).confirmsViews();
    return watches.openGroup(
        group, fromRevision, clusterId, sink, leaderKnown, () -> state, ports.ticker().nanos());
  }

  @Override
  public Subscription watchLeader(Consumer<LeaderHint> listener) {
    return leadership.subscribe(listener);
  }

  @Override
  public void drain() {
    draining = true;
  }

  private static final AgentConnection CLOSED =
      new AgentConnection() {
        @Override
        public void received(FromAgent message) {}

        @Override
        public void closed() {}
      };

  private final class StreamCore implements AgentStreamRegistry.Core {
    @Override
    public ClusterState state() {
      return state;
    }

    @Override
    public LeaderHint hint() {
      return leadership.hint();
    }

    @Override
    public @Nullable Ticket ticket() {
      return extensions.ticket(state);
    }

    @Override
    public int driftPermille() {
      return settings.driftPermille();
    }

    @Override
    public long wallMillis() {
      return ports.wallMillis().getAsLong();
    }

    @Override
    public boolean createsGroups() {
      return settings.createsGroups();
    }

    @Override
    public void propose(List<CommandRequest> requests, List<ResponseHandler<Outcome>> replies) {
      for (int i = 0; i < requests.size(); i++) {
        rounds.submit(requests.get(i), replies.get(i));
      }
      proposeQueued();
    }

    @Override
    public void proposeSoon(CommandRequest request, ResponseHandler<Outcome> reply) {
      rounds.submitBy(
          request, reply, ports.ticker().nanos() + LeaseTiming.UNAWAITED_COMMAND_DELAY_NANOS);
    }

    @Override
    public boolean hasRoomInNextRound() {
      return rounds.hasRoomInNextRound();
    }

    @Override
    public boolean isFull() {
      return rounds.isFull();
    }

    @Override
    public void renew(Renewal renewal) {
      long delay =
          Math.max(
              LeaseTiming.batchDelayNanos(shortestTtl.millis()),
              LeaseTiming.standbyBatchDelayNanos(state, renewal.session()));
      rounds.renew(renewal, ports.ticker().nanos() + delay);
    }

    @Override
    public long silentMillis(long session) {
      RenewalTimes.LastRenewal renewal = renewalTimes.renewed(session);
      return renewal == null ? 0 : TimeUnit.NANOSECONDS.toMillis(clock.nanos() - renewal.atNanos);
    }

    @Override
    public ToAgent.GroupView view(long session, String group) {
      return views.view(state, session, group);
    }

    @Override
    public void readInRound(String agent, Runnable answer, Consumer<RequestFailure> refuse) {
      rounds.readForAgent(agent, answer, refuse);
    }
  }
}
