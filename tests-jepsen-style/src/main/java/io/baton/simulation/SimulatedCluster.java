package io.baton.simulation;

import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.coordinator.service.InFlightLimit;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.simulation.fault.FaultInjector;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.fault.RollingUpgrades;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.invariant.LocksAreHeldOnce;
import io.baton.simulation.invariant.NewestStreamWins;
import io.baton.simulation.invariant.ReplicasAgree;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.invariant.SharesAreFair;
import io.baton.simulation.invariant.WatchesMatchHistory;
import io.baton.simulation.node.SeededHistory;
import io.baton.simulation.node.SimAdministrator;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimHistory;
import io.baton.simulation.node.SimOperator;
import io.baton.simulation.node.SimPositions;
import io.baton.simulation.node.SimRaft;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimLinks;
import io.baton.simulation.platform.SimNetwork;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.ExpectedGrants;
import io.baton.simulation.tracking.ReleaseTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything that is simulated, and what must be true of it. Long, since whatever is simulated
 * meets here.
 */
public final class SimulatedCluster {
  private static final long CALM = 90 * SimScheduler.SECOND;
  public static final long LOOK_EVERY = 100 * SimScheduler.MILLI;

  /** In so much of the calm everybody is told of what happened before. */
  private static final long LAST_WORDS = 10 * SimScheduler.SECOND;

  private final Scenario scenario;
  private final SimulationTrace trace;
  private final RandomGenerator random;
  private final SimScheduler scheduler = new SimScheduler();
  private final InFlightLimit rounds;
  private final SimLinks links;
  private final SimNetwork network;
  private final SimRaft raft;
  private final FaultInjector faults;
  private final SimHistory history = new SimHistory(SeededHistory.events());
  private final SimOperator operator;
  private final SimAdministrator administrator;
  private final SimulationObserver observer;
  private final List<SimCoordinator> coordinators = new ArrayList<>();
  private final List<SimAgent> agents = new ArrayList<>();
  private final List<String> groups = new ArrayList<>();
  private final ReplicasAgree replicas = new ReplicasAgree(history);
  private final RevisionHasNoGaps revisions = new RevisionHasNoGaps();
  private final WatchesMatchHistory watches = new WatchesMatchHistory(history);
  private final NewestStreamWins newestStream = new NewestStreamWins();
  private final LocksAreHeldOnce locks = new LocksAreHeldOnce();
  private final List<Invariant> invariants = new ArrayList<>();
  private final Coverage coverage = new Coverage();
  private final RollingUpgrades versions;
  private long historySeen;
  private boolean calm;

  public SimulatedCluster(Scenario scenario, long seed, SimulationTrace trace) {
    this.scenario = scenario;
    this.trace = trace;
    this.random = new SplittableRandom(seed);
    this.rounds = scenario.roundsInFlight(seed);
    this.versions = new RollingUpgrades(this, scenario, seed);
    int nodes = scenario.coordinators() + 2 * scenario.agents();
    this.links = new SimLinks(scheduler, random, nodes, scenario.strikesAgents());
    this.network = new SimNetwork(this);
    this.raft = new SimRaft(this);
    this.faults = new FaultInjector(this, scenario.strikesAgents());
    this.operator = new SimOperator(this, scenario);
    this.administrator = new SimAdministrator(this);
    this.observer = new SimulationObserver(this, !scenario.strikesAgents());
    for (int i = 0; i < scenario.coordinators(); i++) {
      coordinators.add(new SimCoordinator(this, i, clock()));
    }
    for (int g = 1; g <= scenario.groups(); g++) {
      groups.add("group-" + g);
    }
    populate();
    invariants.addAll(observer.invariants());
    invariants.addAll(observer.releases().invariants());
    invariants.addAll(operator.invariants());
    invariants.addAll(
        List.of(versions.invariant(), replicas, newestStream, revisions, watches, locks));
    this.historySeen = history.newest();
  }

  /** Every member, and then a twin of each, which does not live yet. */
  private void populate() {
    for (int i = 0; i < 2 * scenario.agents(); i++) {
      int number = i % scenario.agents();
      boolean twin = i >= scenario.agents();
      String member = "m" + (number + 1);
      String id = twin ? member + "-twin" : member;
      String group = groups.get(number % groups.size());
      boolean keepsDirectory = twin || random.nextBoolean();
      SimAgent.Seating seating =
          new SimAgent.Seating(
              group,
              member,
              keepsDirectory ? "dir-" + id : "",
              site(number, id),
              scenario.shapes() == GroupShapes.ANY && random.nextBoolean(),
              scenario.shapes() == GroupShapes.ANY && random.nextInt(4) == 0);
      SimAgent agent = new SimAgent(this, scenario.coordinators() + i, id, seating, clock());
      if (twin) {
        agent.crash();
      }
      agents.add(agent);
    }
  }

  private ReportedLocation site(int number, String id) {
    return scenario.shapes() == GroupShapes.PLAIN
        ? ReportedLocation.UNKNOWN
        : new ReportedLocation(
            "h" + number % 3,
            "z" + number / groups.size() % 2,
            number < 4 ? 1 : 2,
            peerAddress(id));
  }

  /** Often as fast or as slow as a clock may be. */
  private DriftingClock clock() {
    double bound = scenario.driftPermille() / 2000.0;
    double off = random.nextBoolean() ? 2 * random.nextDouble() - 1 : random.nextInt(3) - 1;
    return new DriftingClock(scheduler, 1 + random.nextLong(1L << 40), 1 + bound * off);
  }

  /** Plays a schedule, then lets everything settle and checks that it has. */
  void play(FaultSchedule schedule) {
    coordinators.forEach(SimCoordinator::begin);
    operator.begin();
    if (scenario.shapes() == GroupShapes.ANY) {
      administrator.begin();
      new SimPositions(this).begin();
    }
    agents.stream().filter(a -> !isTwin(a)).forEach(SimAgent::start);
    faults.plan(schedule);
    versions.begin();
    lookAgain();
    long end = schedule.endMillis() * SimScheduler.MILLI;
    scheduler.runUntil(end);
    versions.stop();
    faults.stop();
    calm = true;
    scheduler.runUntil(end + CALM - LAST_WORDS);
    long known = history.newest();
    scheduler.runUntil(end + CALM);
    operator.settled(known);
    coordinators.forEach(each -> replicas.settled(each, known));
    check();
    checkSettled();
  }

  public SimScheduler scheduler() {
    return scheduler;
  }

  public InFlightLimit rounds() {
    return rounds;
  }

  public RandomGenerator random() {
    return random;
  }

  public SimLinks links() {
    return links;
  }

  public SimNetwork network() {
    return network;
  }

  public SimRaft raft() {
    return raft;
  }

  public FaultInjector faults() {
    return faults;
  }

  public SimOperator operator() {
    return operator;
  }

  public SimAdministrator administrator() {
    return administrator;
  }

  public SimHistory history() {
    return history;
  }

  public RevisionHasNoGaps revisions() {
    return revisions;
  }

  public WatchesMatchHistory watches() {
    return watches;
  }

  public SimulationObserver observer() {
    return observer;
  }

  public ReleaseTracker releases() {
    return observer.releases();
  }

  public NewestStreamWins newestStream() {
    return newestStream;
  }

  public RollingUpgrades versions() {
    return versions;
  }

  public boolean withinDrift() {
    return scenario.withinDrift();
  }

  /** Whether promise 1 holds for a group: a grace for broken connections gives it up. */
  public boolean promisesOneHolder(String group) {
    return withinDrift() && !operator.hasGivenUpOneHolder(group);
  }

  /** Whether the faults are over. */
  public boolean isCalm() {
    return calm;
  }

  /** Whether services ask for more locks. */
  public boolean wantsLocks() {
    return scenario.usesLocks() && !calm;
  }

  public int coordinatorCount() {
    return scenario.coordinators();
  }

  public List<SimCoordinator> coordinators() {
    return coordinators;
  }

  public SimCoordinator coordinator(String address) {
    for (SimCoordinator each : coordinators) {
      if (each.id().equals(address)) {
        return each;
      }
    }
    throw new IllegalArgumentException("no coordinator " + address);
  }

  /** Every member's agent, then their twins. */
  public List<SimAgent> agents() {
    return agents;
  }

  private static String peerAddress(String id) {
    return id + ":7100";
  }

  /** Who answers other members there. */
  public SimAgent peer(String address) {
    return agent(address.substring(0, address.indexOf(':')));
  }

  public SimAgent agent(String id) {
    for (SimAgent each : agents) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    throw new IllegalArgumentException("no agent " + id);
  }

  public boolean isTwin(SimAgent agent) {
    return agent.index() >= scenario.coordinators() + scenario.agents();
  }

  public SimAgent originalOf(SimAgent twin) {
    return agents.get(twin.index() - scenario.coordinators() - scenario.agents());
  }

  public SimAgent twinOf(SimAgent agent) {
    return agents.get(agent.index() - scenario.coordinators() + scenario.agents());
  }

  public List<String> groups() {
    return groups;
  }

  List<Invariant> invariants() {
    return invariants;
  }

  /** How often each interesting case occurred. */
  public Coverage coverage() {
    return coverage;
  }

  /** Says what happens, for who plays one seed again. */
  public void trace(String who, Supplier<String> what) {
    if (trace != SimulationTrace.OFF) {
      trace.line(scheduler.now(), who, what.get());
    }
  }

  public void covered(CoverageCase what) {
    trace("case", what::toString);
    coverage.covered(what);
  }

  public void covered(CoverageCase what, boolean occurred) {
    if (occurred) {
      covered(what);
    }
  }

  // ------------------------------------------------------------------ what happened

  public void leaderChanged(SimCoordinator leader) {
    trace("raft", () -> leader.id() + " leads in term " + leader.raft().term());
    covered(CoverageCase.LEADER_CHANGED);
  }

  /**
   * The first coordinator to apply an entry shows its events to the invariants.
   *
   * @param before the revision that the entry found
   */
  public void applied(SimCoordinator coordinator, boolean first, long before) {
    history.learn(coordinator);
    replicas.applied(coordinator, before);
    while (historySeen < history.newest()) {
      HistoryEvent event = history.event(++historySeen);
      observer.happened(Objects.requireNonNull(event), coordinator);
    }
    if (first) {
      faults.applied();
    }
  }

  public void acted(SimAgent agent) {
    observer.acted(agent);
    locks.look(agent, this);
    check();
  }

  // ------------------------------------------------------------------ what must be true

  private void lookAgain() {
    scheduler.after(
        LOOK_EVERY,
        () -> {
          observer.look();
          check();
          lookAgain();
        });
  }

  private void check() {
    for (Invariant invariant : invariants) {
      String wrong = invariant.wrong();
      if (wrong != null) {
        throw new InvariantFailure(invariant.title(), scheduler.now(), wrong);
      }
    }
  }

  /** Promise 7, once faults have stopped: every group has its active, and nothing is stuck. */
  private void checkSettled() {
    SimCoordinator leader = raft.leader();
    if (leader == null) {
      throw stuck("nobody leads");
    }
    for (SimAgent agent : agents) {
      if (!isTwin(agent) && !agent.joined()) {
        throw stuck(agent.id() + " is outside");
      }
      Group group = leader.state().group(agent.group());
      Member member = group == null || isTwin(agent) ? null : group.member(agent.member());
      boolean enabled = agent.handlesReleaseRequests() && leader.state().cluster().hasReleases();
      if (member != null && member.handlesReleaseRequests() != enabled) {
        throw stuck(
            "the leader is wrong about whether " + agent.id() + " handles release requests");
      }
    }
    for (String name : groups) {
      Group group = leader.state().group(name);
      if (group == null) {
        throw stuck("there is no " + name);
      }
      for (Slot slot : group.slots().values()) {
        checkSettled(leader.state(), group, slot);
      }
      for (Member member : group.members().values()) {
        if (ExpectedGrants.member(leader.state(), group, member)) {
          throw stuck(member.id() + " of " + name + " has no slot");
        }
      }
      String unfair = SharesAreFair.wrong(group);
      if (unfair != null) {
        throw stuck(name + ": " + unfair);
      }
      PeerAgreement agreement = leader.state().agreement(name);
      if (agreement != null && agreement.isOpen(group)) {
        throw stuck(agreement.holder().member() + " may be active by its peers' word for ever");
      }
      if (!group.info().holds().isEmpty()) {
        throw stuck("a lowered TTL of " + name + " does not settle");
      }
    }
    if (!leader.state().locks().claims().isEmpty()) {
      throw stuck("nobody wants a lock, and there are " + leader.state().locks().claims());
    }
    if (leader.state().sessions().size() != scenario.agents()) {
      throw stuck(leader.state().sessions().size() + " sessions of " + scenario.agents());
    }
  }

  private void checkSettled(ClusterState state, Group group, Slot slot) {
    Lease lease = slot.lease();
    SimSlot name = new SimSlot(slot.group(), slot.index());
    if (lease == null && ExpectedGrants.slot(state, group, slot)) {
      throw stuck(name + " has no active");
    }
    if (lease != null && lease.release() != null) {
      throw stuck(name + " is still being released");
    }
    if (lease != null && agents.stream().noneMatch(a -> a.isActiveUnder(lease.epoch()))) {
      throw stuck(lease.member() + " holds " + name + " and does not believe it");
    }
  }

  private InvariantFailure stuck(String what) {
    return new InvariantFailure("Progress", scheduler.now(), what);
  }
}
