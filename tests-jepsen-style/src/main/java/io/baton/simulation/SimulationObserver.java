package io.baton.simulation;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.protocol.PromiseResponse;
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
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.simulation.invariant.CallbacksArePaired;
import io.baton.simulation.invariant.CommandsTakeEffectOnce;
import io.baton.simulation.invariant.EpochNeverDecreases;
import io.baton.simulation.invariant.FenceHolds;
import io.baton.simulation.invariant.HealthyMembersKeepLeases;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.IsolatedLeaderStepsDown;
import io.baton.simulation.invariant.NeverActiveTwiceUnderOneEpoch;
import io.baton.simulation.invariant.NewLeaderGivesGrace;
import io.baton.simulation.invariant.NoEarlyExpiry;
import io.baton.simulation.invariant.OneHolderPerSlot;
import io.baton.simulation.invariant.OnlyLaterKeepalivesConfirm;
import io.baton.simulation.invariant.PeersKeepPromises;
import io.baton.simulation.invariant.SlotIsFilledInTime;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimRegister;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.PolicyTracker;
import io.baton.simulation.tracking.ReleaseTracker;
import io.baton.simulation.tracking.TrueRenewalTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives every observable event of a run, forwards it to the invariants, and records coverage cases.
 */
public final class SimulationObserver {
  /**
   * The number of sessions from which the leader is expected to detect a mass expiry (protocol rule 10). It includes a margin for sessions that have just ended.
   */
  private static final int DOUBTS_FROM = 12;

  private final SimulatedCluster world;
  private final OneHolderPerSlot oneHolder = new OneHolderPerSlot();
  private final ValidLeaseIsCovered belief;
  private final OnlyLaterKeepalivesConfirm suspensions = new OnlyLaterKeepalivesConfirm();
  private final EpochNeverDecreases epochs = new EpochNeverDecreases();
  private final FenceHolds fence = new FenceHolds();
  private final NeverActiveTwiceUnderOneEpoch starts = new NeverActiveTwiceUnderOneEpoch();
  private final CallbacksArePaired callbacks = new CallbacksArePaired();
  private final CommandsTakeEffectOnce commands = new CommandsTakeEffectOnce();
  private final NewLeaderGivesGrace grace = new NewLeaderGivesGrace();
  private final TrueRenewalTimes notes;
  private final HealthTracker health;
  private final SlotIsFilledInTime filled;
  private final NoEarlyExpiry verdicts;
  private final IsolatedLeaderStepsDown deaf = new IsolatedLeaderStepsDown();
  private final HealthyMembersKeepLeases living;
  private final PolicyTracker policy = new PolicyTracker();
  private final ReleaseTracker releases;
  private final PeersKeepPromises peers = new PeersKeepPromises();
  private final Map<SimSlot, SimRegister> registers = new HashMap<>();
  private final Map<Long, SimCoordinator> handovers = new HashMap<>();
  private final Set<RequestId> requested = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private @Nullable SimCoordinator suspect;
  private boolean newLeader;

  SimulationObserver(SimulatedCluster world, boolean agentsWell) {
    this.world = world;
    this.belief = new ValidLeaseIsCovered(peers);
    this.releases = new ReleaseTracker(world, belief);
    this.living = new HealthyMembersKeepLeases(agentsWell);
    this.notes = new TrueRenewalTimes(world.scheduler());
    this.health = new HealthTracker(world, notes);
    this.filled = new SlotIsFilledInTime(notes);
    this.verdicts = new NoEarlyExpiry(notes);
  }

  /**
   * Returns the invariants in reporting order. If several fail in the same check, only the first is reported, so the preconditions of guarantee 1 (at most one holder) come before the guarantee itself.
   */
  List<Invariant> invariants() {
    return List.of(
        policy.orders(),
        policy.delays(),
        policy.turns(),
        policy.enough(),
        peers,
        suspensions,
        belief,
        oneHolder,
        epochs,
        fence,
        starts,
        callbacks,
        commands,
        grace,
        living,
        filled,
        verdicts,
        deaf);
  }

  ReleaseTracker releases() {
    return releases;
  }

  /**
   * Runs the periodic checks, which detect that something has failed to happen in time.
   */
  void look() {
    health.look();
    releases.look(health);
    world.coordinators().forEach(each -> deaf.look(each, world));
    world.groups().forEach(each -> filled.look(each, health, world));
  }

  // ------------------------------------------------------------------ the replicated log

  public void ready(SimCoordinator leader) {
    grace.ready(leader, world.scheduler().now());
    deaf.ready(leader, world.scheduler().now());
    if (leader == suspect) {
      // A leader transfers leadership only once per mass expiry (protocol rule 10). This one was
      // re-elected, so it may now expire sessions.
      living.mayExpire(world.scheduler().now());
    }
    suspect = null;
    health.ready(leader);
    newLeader = true;
  }

  /**
   * Handles a round that a coordinator has applied. Called for every coordinator, not only the first.
   */
  public void applied(SimCoordinator by, Round round) {
    notes.applied(by, round);
  }

  /**
   * Handles a coordinator that has loaded a snapshot, either from its own disk after a restart or from the leader.
   */
  public void adopted(SimCoordinator by, boolean restarted) {
    notes.adopted(by, restarted);
  }

  public void proposing(SimCoordinator by, Round round, ClusterState state) {
    for (CommandRequest request : round.requests()) {
      policy.proposed(request.command(), state, world);
      verdicts.proposed(by, request.command(), state, health.readyAt(by), world);
      if (request.command() instanceof LeaderCommand.Expire expire) {
        grace.proposed(by, expire, state.group(expire.group()), world);
      }
    }
  }

  /**
   * Handles a round that is about to be applied for the first time.
   * @param state the state before the round
   */
  public void applying(Round round, long term, ClusterState state) {
    long now = world.scheduler().now();
    for (Renewal renewal : round.renewals()) {
      Session session = state.session(renewal.session());
      if (session != null && !session.superseded()) {
        belief.renewed(session.id(), now);
        world.covered(CoverageCase.RENEWED_UNDER_REVOCATION, holdsRevoked(session, state));
      }
    }
    SimCoordinator leader = world.raft().leader();
    world.covered(
        CoverageCase.OUTLIVED_ITS_LEADER,
        leader != null && leader.raft().term() > term && full(round));
    for (CommandRequest request : round.requests()) {
      applying(request, round, state, now);
    }
  }

  private static boolean full(Round round) {
    return !round.requests().isEmpty() || !round.renewals().isEmpty();
  }

  private static boolean holdsRevoked(Session session, ClusterState state) {
    if (session.holdsLeases()) {
      for (Group group : state.groups().values()) {
        for (Slot slot : group.slots().values()) {
          Lease lease = slot.lease();
          if (lease != null && lease.session() == session.id() && lease.revoked()) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private void applying(CommandRequest request, Round round, ClusterState state, long now) {
    Command command = request.command();
    if (command instanceof LeaderCommand.Expire expire) {
      Session session = state.session(expire.session());
      world.covered(
          CoverageCase.EXPIRY_OVERTAKEN,
          session != null && numberOf(session, round) != expire.renewalNumber());
    } else if (command instanceof LeaderCommand.Takeover takeover) {
      Session session = state.session(takeover.session());
      world.covered(
          CoverageCase.TAKEOVER_OVERTAKEN,
          session != null && numberOf(session, round) != takeover.renewalNumber());
    } else if (command instanceof AgentCommand.Join join) {
      joining(join, state, now);
    }
    RequestId id = request.id();
    world.covered(CoverageCase.RETRY_ANSWERED, id != null && !requested.add(id));
  }

  private static long numberOf(Session session, Round round) {
    long inRound = round.renewals().stream().filter(r -> r.session() == session.id()).count();
    return session.renewalNumber() + (session.superseded() ? 0 : inRound);
  }

  private void joining(AgentCommand.Join join, ClusterState state, long now) {
    Session session = state.session(join.session());
    if (session != null && join.member().equals(session.memberships().get(join.group()))) {
      belief.renewed(session.id(), now);
    }
    Group group = state.group(join.group());
    Member registered = group == null ? null : group.member(join.member());
    if (registered != null && registered.session() != join.session()) {
      proving(join, registered);
    }
  }

  private void proving(AgentCommand.Join join, Member registered) {
    boolean foreign = !registered.directory().equals(join.directory());
    boolean named = join.deadIncarnations().contains(registered.incarnation());
    world.covered(CoverageCase.TWIN_REFUSED, foreign && !join.deadIncarnations().isEmpty());
    world.covered(CoverageCase.COPIED_PROOF_REFUSED, foreign && named);
  }

  /**
   * Handles a history event. Called once per event, when the first coordinator applies it.
   */
  void happened(HistoryEvent event, SimCoordinator by) {
    world.trace("history", () -> describe(event));
    peers.happened(event, by.state().agreement(event.group()));
    belief.happened(event, world, by);
    commands.happened(event);
    filled.happened(event, world.scheduler().now());
    living.happened(event, world.scheduler().now());
    policy.happened(event, by.state(), world);
    releases.happened(event, by.state());
    switch (event.type()) {
      case LEASE_GRANTED -> granted(event);
      case LEASE_REVOKED -> revoked(event);
      case LEASE_ENDED -> ended(event);
      case GROUP_CHANGED -> changed(by.state().group(event.group()));
      case GROUP_REMOVED -> removed.add(event.group());
      case TTL_SETTLED -> world.covered(CoverageCase.TTL_SETTLED);
      case SESSION_SUPERSEDED -> world.covered(CoverageCase.TAKEN_OVER);
      default -> {}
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

  private void granted(HistoryEvent event) {
    epochs.granted(event);
    world.covered(CoverageCase.GRANTED);
    world.covered(CoverageCase.GRANTED_BY_NEW_LEADER, newLeader);
    newLeader = false;
    world.covered(CoverageCase.GRANTED_AFTER_RECREATION, removed.remove(event.group()));
  }

  private void revoked(HistoryEvent event) {
    SimCoordinator leader = world.raft().leader();
    if (leader != null) {
      handovers.put(event.epoch(), leader);
    }
    world.covered(
        CoverageCase.SELF_DEMOTION_REPORTED,
        event.cause() == io.baton.coordinator.state.model.Cause.LAPSED);
  }

  private void ended(HistoryEvent event) {
    SimCoordinator began = handovers.remove(event.epoch());
    world.covered(
        CoverageCase.HANDOVER_OUTLIVED_LEADER, began != null && began != world.raft().leader());
    io.baton.coordinator.state.model.Cause cause = event.cause();
    if (cause != null) {
      switch (cause) {
        case SESSION_EXPIRED -> world.covered(CoverageCase.EXPIRED);
        case DISCONNECTED -> world.covered(CoverageCase.DISCONNECTED);
        case STOPPED -> {
          callbacks.handedOn(event.epoch(), world.agents());
          world.covered(CoverageCase.HANDED_OVER);
        }
        case FORCED -> world.covered(CoverageCase.FORCED);
        case PROVEN_DEAD -> world.covered(CoverageCase.PROVEN_DEAD);
        default -> {}
      }
    }
  }

  private void changed(@Nullable Group group) {
    int holds = group == null ? 0 : group.info().holds().size();
    world.covered(CoverageCase.TTL_LOWERED, holds > 0);
    world.covered(CoverageCase.TTL_HELD_TWICE, holds > 1);
  }

  /**
   * Handles the response to an operator's command.
   */
  public void answered(String actor, Outcome outcome) {
    world.covered(CoverageCase.ANSWERED_TWICE, commands.answered(actor, outcome));
  }

  // ------------------------------------------------------------------ agents

  /**
   * Checks an agent that has just processed an input.
   */
  void acted(SimAgent agent) {
    oneHolder.look(agent, world);
    belief.look(agent, world);
    releases.acted(agent);
    suspensions.look(agent, agent.unconfirmedLimit());
  }

  public void started(SimAgent agent, LeaseLifecycle tenure) {
    starts.started(agent, tenure);
    peers.started(agent, tenure, world);
    callbacks.started(agent, SimSlot.of(tenure));
  }

  public void ended(SimAgent agent, LeaseLifecycle tenure, Cause cause) {
    callbacks.ended(agent, SimSlot.of(tenure));
    world
        .newestStream()
        .lost(agent, tenure.epoch(), cause == Cause.LOST && belief.stands(tenure.epoch()));
    living.ended(agent, cause, world.scheduler().now());
    switch (cause) {
      case DEADLINE -> world.covered(CoverageCase.ENDED_AT_DEADLINE);
      case PROMOTION_FAILED -> world.covered(CoverageCase.PROMOTION_FAILED);
      case PROMOTION_TIMEOUT -> world.covered(CoverageCase.PROMOTION_TIMED_OUT);
      case RESIGNED -> world.covered(CoverageCase.RESIGNED);
      default -> {}
    }
  }

  /**
   * Handles a peer's response to a promise request.
   */
  public void answered(SimProcess peer, PromiseRequest ask, PromiseResponse promise) {
    peers.answered(peer, ask, promise, world);
  }

  public void allStruck(long untilNanos) {
    world.covered(CoverageCase.ALL_STRUCK);
    living.allStruck(untilNanos);
  }

  public void suspectedItself(SimCoordinator leader) {
    world.covered(CoverageCase.SUSPECTED_ITSELF);
    suspect = leader;
  }

  /**
   * Handles the start of a partition between the leader and all agents. With too few sessions the leader does not detect a mass expiry, and is allowed to expire them.
   */
  public void leaderUnheard(long untilNanos) {
    world.covered(CoverageCase.LEADER_UNHEARD);
    SimCoordinator leader = world.raft().leader();
    if (leader != null && leader.state().sessions().size() >= DOUBTS_FROM) {
      living.leaderUnheard(untilNanos);
    } else {
      living.mayExpire(world.scheduler().now());
    }
  }

  /**
   * Handles a write that arrives at the fenced resource of the writer's slot.
   */
  public void written(SimAgent by, SimProcess writer, LeaseLifecycle tenure, boolean stillValid) {
    SimSlot name = SimSlot.of(tenure);
    SimRegister register = registers.computeIfAbsent(name, n -> new SimRegister());
    if (register.write(tenure.epoch())) {
      fence.accepted(name, tenure.epoch(), by, writer);
      world.covered(CoverageCase.LATE_WRITE_ACCEPTED, !stillValid);
    } else {
      world.covered(CoverageCase.STALE_WRITE_REFUSED);
    }
  }
}
