package io.baton.simulation;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.simulation.invariant.CallbacksArePaired;
import io.baton.simulation.invariant.CausesAreTrue;
import io.baton.simulation.invariant.CommandsTakeEffectOnce;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.invariant.EpochNeverDecreases;
import io.baton.simulation.invariant.FailoversEndInTime;
import io.baton.simulation.invariant.FenceHolds;
import io.baton.simulation.invariant.GroupsKeepWorking;
import io.baton.simulation.invariant.HealthyHoldersKeepRoles;
import io.baton.simulation.invariant.HealthyMembersKeepLeases;
import io.baton.simulation.invariant.IncidentsMatchTheWork;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.NeverActiveTwiceUnderOneEpoch;
import io.baton.simulation.invariant.NewLeaderGivesGrace;
import io.baton.simulation.invariant.NoEarlyExpiry;
import io.baton.simulation.invariant.OneHolderPerSlot;
import io.baton.simulation.invariant.OnlyLaterKeepalivesConfirm;
import io.baton.simulation.invariant.PeersKeepPromises;
import io.baton.simulation.invariant.ProgramsRunUnderLeases;
import io.baton.simulation.invariant.RestoredClustersWait;
import io.baton.simulation.invariant.StatusShowsOutages;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.invariant.VotersKeepPromises;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimRegister;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.tracking.ExtensionTracker;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.OperatorCommands;
import io.baton.simulation.tracking.ReleaseTracker;
import io.baton.simulation.tracking.ReplicaReports;
import io.baton.simulation.tracking.Roster;
import io.baton.simulation.tracking.TriedMembers;
import io.baton.simulation.tracking.TrueRenewalTimes;
import io.baton.simulation.tracking.WorkExceptions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives every observable event of a run, forwards it to the invariants, and records coverage
 * cases.
 */
public final class SimulationObserver {
  /**
   * The number of sessions from which the leader is expected to detect a mass expiry (protocol rule
   * 10). It includes a margin for sessions that have just ended.
   */
  private static final int MASS_EXPIRY_MIN_SESSIONS = 4;

  private static final long WORK_CHECK_NANOS = 5 * SimulatedCluster.CHECK_INTERVAL_NANOS;

  private final SimulatedCluster cluster;
  private final OneHolderPerSlot oneHolder = new OneHolderPerSlot();
  private final ValidLeaseIsCovered leaseValidity;
  private final OnlyLaterKeepalivesConfirm suspensions = new OnlyLaterKeepalivesConfirm();
  private final EpochNeverDecreases epochs = new EpochNeverDecreases();
  private final RestoredClustersWait restoreWait = new RestoredClustersWait();
  private final FenceHolds fence = new FenceHolds();
  private final NeverActiveTwiceUnderOneEpoch starts = new NeverActiveTwiceUnderOneEpoch();
  private final CallbacksArePaired callbacks = new CallbacksArePaired();
  private final CommandsTakeEffectOnce commands = new CommandsTakeEffectOnce();
  private final NewLeaderGivesGrace grace = new NewLeaderGivesGrace();
  private final TrueRenewalTimes renewalTimes;
  private final HealthTracker health;
  private final VotersKeepPromises votes;
  private final ExtensionTracker extensions;
  private final NoEarlyExpiry expiries;
  private final HealthyMembersKeepLeases healthyMembers;
  private final HealthyHoldersKeepRoles uptime;
  private final FailoversEndInTime failovers;
  private final DelaysAreRespected delays = new DelaysAreRespected();
  private final ReleaseTracker releases;
  private final OperatorCommands operatorCommands = new OperatorCommands();
  private final Roster roster;
  private final ProgramsRunUnderLeases programs;
  private final TriedMembers tried;
  private final GroupsKeepWorking working;
  private final StatusShowsOutages status;
  private final CausesAreTrue causes;
  private final IncidentsMatchTheWork incidents;
  private final ReplicaReports replicaReports;
  private final PeersKeepPromises peers = new PeersKeepPromises();
  private final Map<SimSlot, SimRegister> registers = new HashMap<>();
  private final Map<Long, SimCoordinator> handovers = new HashMap<>();
  private final Set<RequestId> requested = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private @Nullable SimCoordinator transferringLeader;
  private boolean newLeader;

  SimulationObserver(SimulatedCluster cluster, boolean agentsHealthy, boolean singleFault) {
    this.cluster = cluster;
    this.roster = new Roster(cluster, operatorCommands);

    this.programs = new ProgramsRunUnderLeases(cluster);
    this.status = new StatusShowsOutages(cluster);
    this.causes = new CausesAreTrue(cluster, operatorCommands, roster);
    this.incidents = new IncidentsMatchTheWork(cluster, singleFault);
    this.replicaReports = new ReplicaReports(roster);
    this.votes = new VotersKeepPromises(cluster);
    this.extensions = new ExtensionTracker(cluster);
    this.leaseValidity = new ValidLeaseIsCovered(peers, extensions);
    this.releases = new ReleaseTracker(cluster, leaseValidity);
    this.healthyMembers = new HealthyMembersKeepLeases(agentsHealthy);
    this.renewalTimes = new TrueRenewalTimes(cluster.scheduler());
    this.health = new HealthTracker(cluster, renewalTimes);
    this.tried = new TriedMembers(cluster, roster, health);
    this.working = new GroupsKeepWorking(cluster, new WorkExceptions(cluster, roster, tried));
    this.uptime = new HealthyHoldersKeepRoles(cluster, health);
    this.failovers = new FailoversEndInTime(cluster, health);
    this.expiries = new NoEarlyExpiry(renewalTimes);
  }

  /**
   * Returns the invariants in reporting order. If several fail in the same check, only the first is
   * reported, so the preconditions of guarantee 1 (at most one holder) come before the guarantee
   * itself.
   */
  List<Invariant> invariants() {
    return List.of(
        delays,
        restoreWait,
        peers,
        votes,
        suspensions,
        leaseValidity,
        oneHolder,
        programs,
        epochs,
        fence,
        starts,
        callbacks,
        commands,
        grace,
        healthyMembers,
        uptime,
        failovers,
        working,
        status,
        expiries,
        causes,
        incidents);
  }

  public ExtensionTracker extensions() {
    return extensions;
  }

  public VotersKeepPromises votes() {
    return votes;
  }

  public FailoversEndInTime failovers() {
    return failovers;
  }

  public ProgramsRunUnderLeases programs() {
    return programs;
  }

  public Roster roster() {
    return roster;
  }

  public ReplicaReports replicaReports() {
    return replicaReports;
  }

  public ReleaseTracker releases() {
    return releases;
  }

  /** Runs the checks that are reported only if nothing else has failed. */
  void checkAtEnd() {
    causes.checkAtEnd();
    cluster.coordinators().stream()
        .map(SimCoordinator::state)
        .max(Comparator.comparingLong(ClusterState::revision))
        .ifPresent(incidents::checkAtEnd);
  }

  void updatePeriodically() {
    health.update();
    incidents.sample();
    failovers.checkPeriodically();
    SimCoordinator leader = health.leader();
    if (leader != null
        && cluster.failingWork().isOnlyTrouble()
        && cluster.scheduler().now() % WORK_CHECK_NANOS == 0) {
      working.check(leader.state());
      status.check(leader);
    }
  }

  // ------------------------------------------------------------------ the replicated log

  /** Handles the loss of the cluster, given the state from which the new one starts. */
  void onRestored(ClusterState restored, boolean vouched) {
    restoreWait.onRestored(restored, vouched, cluster);
    leaseValidity.onRestored(restored, cluster.scheduler().now());
    roster.onRestored(restored);
    causes.onRestored();
    incidents.onRestored();
    failovers.onRestored();
    delays.onRestored();
    releases.onRestored(restored);
  }

  public void onLeaderReady(SimCoordinator leader) {
    grace.onLeaderReady(leader, cluster.scheduler().now());
    if (leader == transferringLeader) {
      // A leader transfers leadership only once per mass expiry (protocol rule 10). This one was
      // re-elected, so it may now expire sessions.
      healthyMembers.allowExpiry(cluster.scheduler().now());
    }
    transferringLeader = null;
    health.onLeaderReady(leader);
    failovers.onLeaderReady();
    newLeader = true;
  }

  /**
   * Handles a round that a coordinator has applied. Called for every coordinator, not only the
   * first.
   */
  public void onRoundApplied(SimCoordinator by, Round round) {
    renewalTimes.onRoundApplied(by, round);
  }

  /**
   * Handles a coordinator that has loaded a snapshot, either from its own disk after a restart or
   * from the leader.
   */
  public void onSnapshotLoaded(SimCoordinator by, boolean restarted) {
    renewalTimes.onSnapshotLoaded(by, restarted);
  }

  public void onProposal(SimCoordinator by, Round round, ClusterState state) {
    for (CommandRequest request : round.requests()) {
      delays.onProposal(request.command(), state, cluster);
      expiries.onProposal(by, request.command(), state, health.readyAt(by), cluster);
      if (request.command() instanceof LeaderCommand.Expire expire) {
        grace.onProposal(by, expire, state, renewalTimes.of(by, expire.session()).at(), cluster);
      }
    }
  }

  /**
   * Handles a round that is about to be applied for the first time.
   *
   * @param state the state before the round
   */
  public void beforeFirstApply(Round round, long term, ClusterState state) {
    long now = cluster.scheduler().now();
    replicaReports.onRound(round);
    for (Renewal renewal : round.renewals()) {
      Session session = state.session(renewal.session());
      if (session != null && !session.superseded()) {
        leaseValidity.renewed(session.id(), now);
        failovers.onRenewed(session.id());
        cluster.recordCase(CoverageCase.RENEWED_UNDER_REVOCATION, holdsRevoked(session, state));
      }
    }
    SimCoordinator leader = cluster.raft().leader();
    cluster.recordCase(
        CoverageCase.OUTLIVED_ITS_LEADER,
        leader != null && leader.raft().term() > term && hasContent(round));
    for (CommandRequest request : round.requests()) {
      beforeFirstApply(request, round, state, now);
    }
  }

  private static boolean hasContent(Round round) {
    return !round.requests().isEmpty() || !round.renewals().isEmpty();
  }

  private static boolean holdsRevoked(Session session, ClusterState state) {
    if (session.holdsLeases()) {
      for (Group group : state.groups().values()) {
        for (Slot slot : group.slots().values()) {
          Lease lease = slot.lease();
          if (lease != null && lease.session() == session.id() && lease.isRevoked()) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private void beforeFirstApply(CommandRequest request, Round round, ClusterState state, long now) {
    Command command = request.command();
    if (command instanceof LeaderCommand.Expire expire) {
      Session session = state.session(expire.session());
      cluster.recordCase(
          CoverageCase.EXPIRY_OVERTAKEN,
          session != null && renewalNumberAfter(session, round) != expire.renewalNumber());
    } else if (command instanceof LeaderCommand.Takeover takeover) {
      Session session = state.session(takeover.session());
      cluster.recordCase(
          CoverageCase.TAKEOVER_OVERTAKEN,
          session != null && renewalNumberAfter(session, round) != takeover.renewalNumber());
    }
    AgentCommand.Join join = AgentCommand.joinOf(command);
    if (join != null) {
      onJoin(join, state, now);
    }
    RequestId id = request.id();
    cluster.recordCase(CoverageCase.RETRY_ANSWERED, id != null && !requested.add(id));
  }

  private static long renewalNumberAfter(Session session, Round round) {
    long inRound = round.renewals().stream().filter(r -> r.session() == session.id()).count();
    return session.renewalNumber() + (session.superseded() ? 0 : inRound);
  }

  private void onJoin(AgentCommand.Join join, ClusterState state, long now) {
    failovers.onRenewed(join.session());
    Session session = state.session(join.session());
    if (session != null && join.member().equals(session.memberships().get(join.group()))) {
      leaseValidity.renewed(session.id(), now);
    }
    Group group = state.group(join.group());
    Member registered = group == null ? null : group.member(join.member());
    if (registered != null && registered.session() != join.session()) {
      recordProofCases(join, registered);
    }
  }

  private void recordProofCases(AgentCommand.Join join, Member registered) {
    boolean foreign = !registered.directory().equals(join.directory());
    boolean named = join.deadIncarnations().contains(registered.incarnation());
    cluster.recordCase(CoverageCase.TWIN_REFUSED, foreign && !join.deadIncarnations().isEmpty());
    cluster.recordCase(CoverageCase.COPIED_PROOF_REFUSED, foreign && named);
  }

  /** Handles a history event. Called once per event, when the first coordinator applies it. */
  void onEvent(HistoryEvent event, SimCoordinator by) {
    cluster.trace("history", () -> describe(event));
    peers.onEvent(event, by.state().agreement(event.group()));
    roster.onEvent(event, by.state());
    leaseValidity.onEvent(event, cluster, by);
    commands.onEvent(event);
    uptime.onEvent(event, by.state());
    restoreWait.onEvent(event, cluster);
    cluster.rashOperator().onEvent(event, by.state());
    healthyMembers.onEvent(event, cluster.scheduler().now());
    event.candidates().stream().map(Candidate::rule).forEach(cluster.coverage()::recordRule);
    delays.onEvent(event, roster.spec(event.group()), cluster);
    causes.onEvent(event, releases.held(event.epoch()));
    incidents.onEvent(event, by.state());
    tried.onEvent(event, releases.held(event.epoch()));
    working.onEvent(event, roster.spec(event.group()));
    if ("RESTORE".equals(event.details().get("wait")) && event.group().isEmpty()) {
      votes.onRestoreWaitPassed(by.state().cluster().firstRevision());
    }
    trackRevocation(event, by);
    releases.onEvent(event, by.state());
    switch (event.type()) {
      case LEASE_GRANTED -> onLeaseGranted(event);
      case LEASE_RESUMED -> epochs.onLeaseResumed(event, cluster);
      case LEASE_REVOKED -> onLeaseRevoked(event);
      case LEASE_ENDED -> onEnded(event);
      case GROUP_CHANGED -> onGroupChanged(by.state().group(event.group()));
      case GROUP_REMOVED -> removed.add(event.group());
      case TTL_SETTLED -> cluster.recordCase(CoverageCase.TTL_SETTLED);
      case SESSION_SUPERSEDED -> cluster.recordCase(CoverageCase.TAKEN_OVER);
      default -> {}
    }
  }

  /** A lease that its holder has handed over is revoked and ended at once, which does not count. */
  private void trackRevocation(HistoryEvent event, SimCoordinator by) {
    LeaseHistory lease = releases.held(event.epoch());
    boolean taken =
        switch (event.type()) {
          case LEASE_REVOKED -> {
            Group group = by.state().group(event.group());
            Lease current = group == null ? null : group.lease(event.slot());
            yield current != null && current.epoch() == event.epoch();
          }
          case LEASE_ENDED -> event.cause() == ChangeCause.FORCED;
          default -> false;
        };
    if (lease != null && taken) {
      uptime.onRevoked(lease.session);
      votes.onRevoked(lease.session, by.applied());
    }
  }

  private static String describe(HistoryEvent event) {
    return event.revision()
        + " "
        + event.type()
        + " "
        + event.group()
        + " "
        + event.member()
        + " session="
        + event.session()
        + " epoch="
        + event.epoch()
        + " "
        + event.cause()
        + " "
        + event.details();
  }

  private void onLeaseGranted(HistoryEvent event) {
    epochs.onLeaseGranted(event);
    cluster.recordCase(CoverageCase.GRANTED);
    cluster.recordCase(CoverageCase.GRANTED_BY_NEW_LEADER, newLeader);
    newLeader = false;
    cluster.recordCase(CoverageCase.GRANTED_AFTER_RECREATION, removed.remove(event.group()));
  }

  private void onLeaseRevoked(HistoryEvent event) {
    SimCoordinator leader = cluster.raft().leader();
    if (leader != null) {
      handovers.put(event.epoch(), leader);
    }
    cluster.recordCase(
        CoverageCase.SELF_DEMOTION_REPORTED,
        event.cause() == io.baton.coordinator.state.model.ChangeCause.LAPSED);
  }

  private void onEnded(HistoryEvent event) {
    SimCoordinator leaderAtRevocation = handovers.remove(event.epoch());
    cluster.recordCase(
        CoverageCase.HANDOVER_OUTLIVED_LEADER,
        leaderAtRevocation != null && leaderAtRevocation != cluster.raft().leader());
    io.baton.coordinator.state.model.ChangeCause cause = event.cause();
    if (cause != null) {
      switch (cause) {
        case SESSION_EXPIRED -> cluster.recordCase(CoverageCase.EXPIRED);
        case STOPPED -> {
          callbacks.onStopReported(event.epoch(), cluster.agents());
          cluster.recordCase(CoverageCase.HANDED_OVER);
        }
        case FORCED -> cluster.recordCase(CoverageCase.FORCED);
        case PROVEN_DEAD -> cluster.recordCase(CoverageCase.PROVEN_DEAD);
        default -> {}
      }
    }
  }

  private void onGroupChanged(@Nullable Group group) {
    int holds = group == null ? 0 : group.info().holds().size();
    cluster.recordCase(CoverageCase.TTL_LOWERED, holds > 0);
    cluster.recordCase(CoverageCase.TTL_HELD_TWICE, holds > 1);
  }

  /** Records a command that an operator sends. Each command has a unique actor name. */
  public void onCommandSent(String actor, Command command) {
    operatorCommands.onSent(actor, command);
    releases.onCommandSent(actor, command);
  }

  /** Handles the response to an operator's command. */
  public void onResponse(String actor, Outcome outcome) {
    cluster.recordCase(CoverageCase.ANSWERED_TWICE, commands.onResponse(actor, outcome));
  }

  // ------------------------------------------------------------------ agents

  /** Checks an agent that has just processed an input. */
  void onAgentStep(SimAgent agent) {
    oneHolder.check(agent, cluster);
    leaseValidity.check(agent, cluster);
    releases.onAgentStep(agent);
    uptime.check(agent);
    suspensions.check(agent);
    incidents.onAgentStep(agent);
    if (cluster.has(Feature.SUPERVISED)) {
      programs.check(agent);
    }
  }

  public NeverActiveTwiceUnderOneEpoch starts() {
    return starts;
  }

  public void onActive(SimAgent agent, LeaseLifecycle lifecycle) {
    starts.started(agent, lifecycle, cluster);
    epochs.onActive(lifecycle);
    peers.onActive(agent, lifecycle, cluster);
    callbacks.onActive(agent, SimSlot.of(lifecycle));
  }

  public void onEnded(SimAgent agent, LeaseLifecycle lifecycle, Cause cause) {
    callbacks.onPassive(agent, SimSlot.of(lifecycle));
    cluster
        .newestStream()
        .onPassive(
            agent,
            lifecycle.epoch(),
            cause == Cause.LOST && leaseValidity.isInForce(lifecycle.epoch()));
    healthyMembers.onPassive(agent, cause, cluster.scheduler().now());
    switch (cause) {
      case DEADLINE -> {
        if (peers.hasPeerList(lifecycle.epoch())) {
          starts.onLapsed(lifecycle, cluster.scheduler().now());
        }
        cluster.recordCase(CoverageCase.ENDED_AT_DEADLINE);
        cluster.recordCase(
            CoverageCase.OUTLIVED_OTHER_GROUP,
            agent.validLeases().stream().anyMatch(each -> !each.group().equals(lifecycle.group())));
      }
      case PROMOTION_FAILED -> cluster.recordCase(CoverageCase.PROMOTION_FAILED);
      case PROMOTION_TIMEOUT -> cluster.recordCase(CoverageCase.PROMOTION_TIMED_OUT);
      case RESIGNED -> cluster.recordCase(CoverageCase.RESIGNED);
      default -> {}
    }
  }

  /** Handles a peer's response to a promise request. */
  public void onResponse(SimProcess peer, PromiseRequest promiseRequest, PromiseResponse promise) {
    peers.onResponse(peer, promiseRequest, promise, cluster);
  }

  public void onBlackout(long untilNanos) {
    cluster.recordCase(CoverageCase.ALL_STRUCK);
    healthyMembers.onBlackout(untilNanos);
  }

  public void onMassExpirySuspected(SimCoordinator leader) {
    cluster.recordCase(CoverageCase.SUSPECTED_ITSELF);
    transferringLeader = leader;
  }

  /**
   * Handles the start of a partition between the leader and all agents. A leader may expire its
   * only session.
   */
  public void onLeaderCutOff(long untilNanos) {
    cluster.recordCase(CoverageCase.LEADER_UNHEARD);
    SimCoordinator leader = cluster.raft().leader();
    if (leader != null && leader.state().sessions().size() >= MASS_EXPIRY_MIN_SESSIONS) {
      List<String> withoutRelays =
          cluster.agents().stream()
              .filter(agent -> !cluster.isTwin(agent) && !agent.isFull())
              .map(SimAgent::id)
              .toList();
      healthyMembers.onLeaderCutOff(untilNanos, withoutRelays);
    } else {
      healthyMembers.allowExpiry(cluster.scheduler().now());
    }
  }

  /**
   * Handles a write that arrives at the fenced resource of the writer's slot, and returns whether
   * it is accepted.
   */
  public boolean onWrite(
      SimAgent by, SimProcess writer, LeaseLifecycle lifecycle, boolean stillValid) {
    SimSlot name = SimSlot.of(lifecycle);
    SimRegister register = registers.computeIfAbsent(name, n -> new SimRegister());
    boolean accepted = register.write(lifecycle.epoch());
    if (accepted) {
      fence.onWriteAccepted(name, lifecycle.epoch(), by, writer);
      cluster.recordCase(CoverageCase.LATE_WRITE_ACCEPTED, !stillValid);
    } else {
      cluster.recordCase(CoverageCase.STALE_WRITE_REFUSED);
    }
    return accepted;
  }
}
