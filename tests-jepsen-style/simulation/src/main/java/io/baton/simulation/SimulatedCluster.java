package io.baton.simulation;

import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.coordinator.service.round.InFlightLimit;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.simulation.fault.FailingWork;
import io.baton.simulation.fault.FaultInjector;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.invariant.LockHoldersFitPermits;
import io.baton.simulation.invariant.NewestStreamWins;
import io.baton.simulation.invariant.PersistentTasksRunOnce;
import io.baton.simulation.invariant.RecoversInTime;
import io.baton.simulation.invariant.ReplicasAgree;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.invariant.SubscribersSeeTrueViews;
import io.baton.simulation.invariant.WatchesMatchHistory;
import io.baton.simulation.node.AgentKind;
import io.baton.simulation.node.BadSlots;
import io.baton.simulation.node.DiskLosses;
import io.baton.simulation.node.JobWorkload;
import io.baton.simulation.node.LoneDiskLoss;
import io.baton.simulation.node.RashOperator;
import io.baton.simulation.node.Restores;
import io.baton.simulation.node.SeededHistory;
import io.baton.simulation.node.SimAdministrator;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimHistory;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.node.SimOperator;
import io.baton.simulation.node.SimPositions;
import io.baton.simulation.node.SimRaft;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.node.SimSubscriber;
import io.baton.simulation.node.SimWitnesses;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimLinks;
import io.baton.simulation.platform.SimNetwork;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.platform.WallClocks;
import io.baton.simulation.replication.ReplicationWorkload;
import io.baton.simulation.single.SingleFault;
import io.baton.simulation.tracking.ExpectedGrants;
import io.baton.simulation.tracking.ReleaseTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Owns all components of one simulated cluster, runs a fault schedule against them, and checks the
 * invariants.
 */
@SuppressWarnings("ReferenceEquality") // Traces are compared by identity.
public final class SimulatedCluster {
  /** The one time bound of a run with mixed faults: the time to recover after they have ended. */
  private static final long SETTLE_NANOS = 120 * SimScheduler.SECOND;

  public static final long CHECK_INTERVAL_NANOS = 100 * SimScheduler.MILLI;

  /**
   * The final part of the fault-free period. It gives watchers and replicas time to receive all
   * earlier events.
   */
  private static final long CATCH_UP_NANOS = 10 * SimScheduler.SECOND;

  private final Scenario scenario;
  private final long seed;
  private final SimulationTrace trace;
  private final RandomGenerator random;
  private final SimScheduler scheduler = new SimScheduler();
  private final InFlightLimit rounds;
  private final SimLinks links;
  private final SimNetwork network;
  private final Restores restores = new Restores(this);
  private final RashOperator rashOperator = new RashOperator(this);
  private final LoneDiskLoss loneDiskLoss = new LoneDiskLoss(this);
  private final BadSlots badSlots = new BadSlots(this);
  private final SubscribersSeeTrueViews views = new SubscribersSeeTrueViews(this);
  private final DiskLosses diskLosses;
  private final FaultInjector faults;
  private final FailingWork failingWork;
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
  private final LockHoldersFitPermits locks = new LockHoldersFitPermits();
  private final PersistentTasksRunOnce persistentTasks = new PersistentTasksRunOnce(this);
  private final List<Invariant> invariants = new ArrayList<>();
  private final Coverage coverage = new Coverage();
  private final WallClocks wallClocks;
  private final JobWorkload jobs;
  private final SimWitnesses witnesses;
  private final ReplicationWorkload replication;
  private SimRaft raft;
  private long historySeen;
  private boolean settling;

  public SimulatedCluster(Scenario scenario, long seed, SimulationTrace trace) {
    this.scenario = scenario;
    this.seed = seed;
    this.trace = trace;
    this.random = new SplittableRandom(seed);
    this.rounds = scenario.roundsInFlight(seed);
    int nodes = scenario.setup().coordinators() + 2 * scenario.setup().agents();
    this.links = new SimLinks(scheduler, random, nodes, scenario.hasAgentFaults());
    this.wallClocks = new WallClocks(scheduler, nodes);
    this.jobs = new JobWorkload(this);
    this.replication = new ReplicationWorkload(this);
    this.witnesses = new SimWitnesses(this);
    this.network = new SimNetwork(this);
    this.raft = new SimRaft(this);
    this.diskLosses = new DiskLosses(this);
    this.faults =
        new FaultInjector(this, scenario.hasAgentFaults() && !scenario.isOtherwiseHealthy());
    this.failingWork = new FailingWork(this);
    this.operator = new SimOperator(this, scenario);
    this.administrator = new SimAdministrator(this);
    this.observer =
        new SimulationObserver(this, !scenario.hasAgentFaults(), scenario.singleFault() != null);
    for (int i = 0; i < scenario.setup().coordinators(); i++) {
      coordinators.add(new SimCoordinator(this, i, randomClock()));
    }
    for (int g = 1; g <= scenario.groupCount(); g++) {
      groups.add("group-" + g);
    }
    createAgents();
    invariants.add(witnesses.invariant());
    invariants.add(loneDiskLoss.invariant());
    invariants.addAll(raft.invariants());
    invariants.addAll(observer.invariants());
    invariants.addAll(observer.releases().invariants());
    invariants.addAll(operator.invariants());
    invariants.addAll(List.of(replicas, newestStream, revisions, watches, locks, persistentTasks));
    invariants.addAll(List.of(badSlots.invariant(), views));
    invariants.addAll(jobs.invariants());
    invariants.addAll(replication.tracker().invariants());
    this.historySeen = history.newest();
  }

  /**
   * Creates an agent for every member, followed by a twin for each. Twins are initially not
   * running.
   */
  private void createAgents() {
    boolean noneIsFull = scenario.singleFault() != null || random.nextInt(3) == 0;
    for (int i = 0; i < 2 * scenario.setup().agents(); i++) {
      int number = i % scenario.setup().agents();
      boolean twin = i >= scenario.setup().agents();
      String member = "m" + (number + 1);
      String id = twin ? member + "-twin" : member;
      List<String> own = groupsOf(number);
      boolean keepsDirectory = twin || random.nextBoolean();
      Set<String> multiSlot = own.stream().filter(this::drawMultiSlot).collect(Collectors.toSet());
      SimAgent.Setup setup =
          new SimAgent.Setup(
              own,
              multiSlot,
              member,
              keepsDirectory ? "dir-" + id : "",
              location(number, id),
              drawKind(own.get(0), noneIsFull),
              shapes(own.get(0)) == GroupShapes.ANY && random.nextInt(4) == 0);
      SimAgent agent =
          new SimAgent(this, scenario.setup().coordinators() + i, id, setup, randomClock());
      if (twin) {
        agent.crash();
      }
      agents.add(agent);
    }
  }

  /**
   * Returns an agent's groups, beginning with its main one. With {@link Feature#SEVERAL_GROUPS},
   * the first three agents also share the extra group, and the first and the fourth also belong to
   * the other main group, unless that is replicated.
   */
  private List<String> groupsOf(int number) {
    int mainGroups = scenario.setup().groups();
    List<String> own = new ArrayList<>(List.of(groups.get(number % mainGroups)));
    if (has(Feature.SEVERAL_GROUPS)) {
      String other = groups.get((number + 1) % mainGroups);
      if (number < 3) {
        own.add(groups.get(mainGroups));
      }
      if ((number == 0 || number == 3) && !isReplicated(other)) {
        own.add(other);
      }
    }
    return List.copyOf(own);
  }

  /** The replication protocol includes release requests. */
  private AgentKind drawKind(String mainGroup, boolean noneIsFull) {
    if (!has(Feature.MINIMAL_AGENTS) || !(noneIsFull || random.nextInt(3) == 0)) {
      return AgentKind.FULL;
    }
    return isReplicated(mainGroup) || random.nextBoolean()
        ? AgentKind.WITHOUT_EXTENSIONS
        : AgentKind.MINIMAL;
  }

  private boolean drawMultiSlot(String group) {
    return shapes(group) == GroupShapes.SHARDED
        || (shapes(group) == GroupShapes.ANY && random.nextBoolean());
  }

  public boolean has(Feature feature) {
    return scenario.has(feature);
  }

  public boolean hasAdministrator() {
    return scenario.hasAdministrator();
  }

  public GroupShapes shapes(String group) {
    return scenario.shapes(groups.indexOf(group));
  }

  public boolean isReplicated(String group) {
    return shapes(group) == GroupShapes.REPLICATED;
  }

  private ReportedLocation location(int number, String id) {
    if (has(Feature.ZONES)) {
      // Each host is in one zone, and the seventh agent reports no zone.
      String zone = number == 6 ? "" : "z" + number / setup().groups() % 2;
      return new ReportedLocation(
          zone + "h" + number % 3, zone, number < 4 ? 1 : 2, peerAddress(id));
    }
    return !hasAdministrator() && !has(Feature.OUTAGES)
        ? ReportedLocation.UNKNOWN
        : new ReportedLocation(
            "h" + number % 3,
            "z" + number / setup().groups() % 2,
            number < 4 ? 1 : 2,
            peerAddress(id));
  }

  /** Creates a clock with a random rate, which is often at the limit of the scenario's drift. */
  private DriftingClock randomClock() {
    double bound = scenario.setup().driftPermille() / 2000.0;
    double rateOffset = random.nextBoolean() ? 2 * random.nextDouble() - 1 : random.nextInt(3) - 1;
    return new DriftingClock(scheduler, 1 + random.nextLong(1L << 40), 1 + bound * rateOffset);
  }

  /** Runs the schedule, and checks that the cluster recovers. Returns the time with faults. */
  long run(FaultSchedule schedule) {
    SingleFault single = scenario.singleFault();
    if (single != null) {
      runSingleFault(single, schedule);
      return scheduler.now() / SimScheduler.MILLI;
    }
    begin(schedule);
    scheduler.runUntil(schedule.endMillis() * SimScheduler.MILLI);
    if (has(Feature.FAILING_WORK)) {
      stopFaults();
      long calmUntil = (1 + FailingWork.CALM_FACTOR) * scheduler.now();
      failingWork.beginCalm(calmUntil);
      scheduler.runUntil(calmUntil);
    }
    long millis = scheduler.now() / SimScheduler.MILLI;
    settle();
    return millis;
  }

  private void runSingleFault(SingleFault single, FaultSchedule schedule) {
    settling = true;
    links.repair();
    coordinators.forEach(each -> each.disk().repair());
    RecoversInTime recovery = new RecoversInTime(this, single);
    invariants.add(recovery);
    if (has(Feature.RESTORES)) {
      scheduler.at(SingleFault.WARM_UP_MILLIS * SimScheduler.MILLI, restores::backUp);
    }
    begin(schedule);
    scheduler.runUntil(recovery.begin());
    observer.checkAtEnd();
    checkInvariants();
  }

  private void begin(FaultSchedule schedule) {
    scenario.features().forEach(coverage::recordFeature);
    jobs.begin(schedule.endMillis());
    coordinators.forEach(SimCoordinator::begin);
    operator.begin();
    if (hasAdministrator() && scenario.singleFault() == null) {
      administrator.begin();
    }
    if (has(Feature.MODES)) {
      new SimPositions(this).begin();
    }
    if (has(Feature.REPLICATION)) {
      replication.begin();
    }
    if (has(Feature.DISK_LOSS)) {
      diskLosses.begin();
    }
    if (has(Feature.RESTORES)) {
      restores.begin();
    }
    if (has(Feature.FAILING_WORK)) {
      failingWork.begin();
    }
    agents.stream().filter(a -> !isTwin(a)).forEach(SimAgent::start);
    groups.forEach(group -> new SimSubscriber(this, views, group).begin());
    faults.scheduleAll(schedule);
    schedulePeriodicCheck();
  }

  private void stopFaults() {
    faults.stop();
    settling = true;
  }

  /** Ends all faults, and checks that the cluster recovers. */
  private void settle() {
    stopFaults();
    jobs.runWithoutFaults();
    long end = scheduler.now();
    scheduler.runUntil(end + SETTLE_NANOS - CATCH_UP_NANOS);
    replication.onSettled();
    long finalRevision = history.newest();
    scheduler.runUntil(end + SETTLE_NANOS);
    Optional<String> damage = diskLosses.findDamage();
    if (has(Feature.DISK_LOSS) && damage.isPresent()) {
      throw progressFailure(damage.get());
    }
    jobs.tracker().checkAtEnd();
    operator.checkAtEnd(finalRevision);
    views.checkAtEnd();
    coordinators.forEach(each -> replicas.checkAtEnd(each, finalRevision));
    replication.checkAtEnd();
    checkInvariants();
    checkSettled();
    observer.checkAtEnd();
    checkInvariants();
  }

  public long seed() {
    return seed;
  }

  public SimScheduler scheduler() {
    return scheduler;
  }

  public WallClocks wallClocks() {
    return wallClocks;
  }

  public SimWitnesses witnesses() {
    return witnesses;
  }

  public JobWorkload jobs() {
    return jobs;
  }

  public ReplicationWorkload replication() {
    return replication;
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

  public DiskLosses diskLosses() {
    return diskLosses;
  }

  public BadSlots badSlots() {
    return badSlots;
  }

  public RashOperator rashOperator() {
    return rashOperator;
  }

  public LoneDiskLoss loneDiskLoss() {
    return loneDiskLoss;
  }

  public PersistentTasksRunOnce persistentTasks() {
    return persistentTasks;
  }

  public Restores restores() {
    return restores;
  }

  public FaultInjector faults() {
    return faults;
  }

  public FailingWork failingWork() {
    return failingWork;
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

  public boolean isWithinDriftBound() {
    return scenario.isWithinDriftBound();
  }

  /**
   * Returns whether guarantee 1 (at most one holder) applies to the group. It does not apply if
   * clocks drift beyond the bound.
   */
  public boolean guaranteesOneHolder(String group) {
    return isWithinDriftBound();
  }

  /** Returns whether random faults have ended. A run with a single fault never has any. */
  public boolean isSettling() {
    return settling;
  }

  /** Returns whether services should keep requesting locks. */
  public boolean wantsLocks() {
    return has(Feature.LOCKS) && !settling;
  }

  /** Returns the setting {@code lease.max-ttl}. */
  public long maxTtlMillis() {
    return has(Feature.RESTORES) ? Restores.MAX_TTL_MILLIS : 60_000;
  }

  public int coordinatorCount() {
    return scenario.setup().coordinators();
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
    throw new IllegalArgumentException("unknown coordinator " + address);
  }

  public Scenario.Setup setup() {
    return scenario.setup();
  }

  /** Returns the agents of all members, followed by their twins. */
  public List<SimAgent> agents() {
    return agents;
  }

  /** Returns the agents that are configured for a group, without their twins. */
  public List<SimAgent> members(String group) {
    return memberships(group).stream().map(SimMembership::agent).filter(a -> !isTwin(a)).toList();
  }

  /** Returns the latest membership of each agent and twin that is configured for a group. */
  public List<SimMembership> memberships(String group) {
    return agents.stream()
        .filter(each -> each.groups().contains(group))
        .map(each -> each.membership(group))
        .toList();
  }

  private static String peerAddress(String id) {
    return id + ":7100";
  }

  /** Returns the agent that serves peer requests at the given address. */
  public SimAgent peer(String address) {
    return agent(address.substring(0, address.indexOf(':')));
  }

  public SimAgent agent(String id) {
    for (SimAgent each : agents) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    throw new IllegalArgumentException("unknown agent " + id);
  }

  public boolean isTwin(SimAgent agent) {
    return agent.index() >= scenario.setup().coordinators() + scenario.setup().agents();
  }

  public SimAgent originalOf(SimAgent twin) {
    return agents.get(twin.index() - scenario.setup().coordinators() - scenario.setup().agents());
  }

  public SimAgent twinOf(SimAgent agent) {
    return agents.get(agent.index() - scenario.setup().coordinators() + scenario.setup().agents());
  }

  public List<String> groups() {
    return groups;
  }

  List<Invariant> invariants() {
    return invariants;
  }

  /** Returns the coverage counters of this run. */
  public Coverage coverage() {
    return coverage;
  }

  /** Writes a line to the trace, if tracing is enabled. */
  public void trace(String source, Supplier<String> detail) {
    if (trace != SimulationTrace.OFF) {
      trace.line(scheduler.now(), source, detail.get());
    }
  }

  public void recordCase(CoverageCase detail) {
    trace("case", detail::toString);
    coverage.recordCase(detail);
  }

  public void recordCase(CoverageCase detail, boolean occurred) {
    if (occurred) {
      recordCase(detail);
    }
  }

  // ------------------------------------------------------------------ events

  public void onLeaderChanged(SimCoordinator leader) {
    trace("raft", () -> leader.id() + " became leader in term " + leader.raft().term());
    recordCase(CoverageCase.LEADER_CHANGED);
  }

  /**
   * Handles a log entry that a coordinator has applied. The entry's events are passed to the
   * invariants only once, when the first coordinator applies it.
   *
   * @param previousRevision the coordinator's revision before it applied the entry
   */
  public void onEntryApplied(SimCoordinator coordinator, boolean first, long previousRevision) {
    history.appendNewEvents(coordinator);
    replicas.onEntryApplied(coordinator, previousRevision);
    views.onStateChanged(coordinator.state());
    historySeen = Math.max(historySeen, history.lastCut(history.newest()));
    while (historySeen < history.newest()) {
      HistoryEvent event = history.event(++historySeen);
      coverage.recordEvent(Objects.requireNonNull(event).type());
      observer.onEvent(event, coordinator);
      witnesses.onEvent(event);
      faults.onEvent(event);
      persistentTasks.onEvent(event);
      jobs.tracker().onEvent(event);
      replication.tracker().onEvent(event, coordinator.state());
    }
    if (first) {
      replication.tracker().onStateChanged(coordinator.state());
      faults.onEntryApplied();
    }
  }

  /** Handles the loss of the cluster, given the state from which the new one starts. */
  public void onRestored(ClusterState restored, boolean vouched) {
    trace("restore", () -> "from revision " + restored.revision() + (vouched ? ", vouched" : ""));
    raft = SimRaft.restored(this);
    invariants.addAll(raft.invariants());
    history.onRestored(restored.revision());
    historySeen = history.newest();
    replicas.onRestored();
    views.onStateChanged(restored);
    diskLosses.onRestored();
    operator.onRestored();
    observer.onRestored(restored, vouched);
    jobs.tracker().onRestored(restored);
  }

  public void onAgentStep(SimAgent agent) {
    observer.onAgentStep(agent);
    agent.memberships().forEach(each -> locks.check(each, this));
    jobs.onAgentStep(agent);
    checkInvariants();
  }

  // ------------------------------------------------------------------ invariant checks

  private void schedulePeriodicCheck() {
    scheduler.after(
        CHECK_INTERVAL_NANOS,
        () -> {
          observer.updatePeriodically();
          views.checkPeriodically();
          if (scenario.isOtherwiseHealthy() && has(Feature.BAD_SLOTS)) {
            badSlots.invariant().check();
          }
          checkInvariants();
          schedulePeriodicCheck();
        });
  }

  /** Ends the run if an invariant has recorded a violation. */
  public void checkInvariants() {
    for (Invariant invariant : invariants) {
      String violation = invariant.violation();
      if (violation != null) {
        throw new InvariantFailure(invariant.name(), scheduler.now(), violation);
      }
    }
  }

  /**
   * Checks guarantee 7 (progress) after the faults have stopped: every group has its active
   * members, and no operation is stuck.
   */
  private void checkSettled() {
    SimCoordinator leader = raft.leader();
    if (leader == null) {
      throw progressFailure("the cluster has no leader");
    }
    for (String name : groups) {
      members(name).forEach(agent -> checkSettled(leader.state(), name, agent));
    }
    for (String name : groups) {
      Group group = leader.state().group(name);
      if (group == null) {
        throw progressFailure("group " + name + " does not exist");
      }
      for (Slot slot : group.slots().values()) {
        checkSettled(leader.state(), group, slot);
      }
      for (Member member : group.members().values()) {
        if (ExpectedGrants.member(leader.state(), group, member)) {
          throw progressFailure(member.id() + " of " + name + " has no slot");
        }
      }
      PeerAgreement agreement = leader.state().agreement(name);
      if (agreement != null && agreement.mayBeRunningWithoutLease(group)) {
        throw progressFailure(
            "the peer agreement of "
                + agreement.holder().member()
                + " is still open, so it could stay active indefinitely");
      }
      if (!group.info().holds().isEmpty()) {
        throw progressFailure("the lowered TTL of " + name + " has not settled");
      }
    }
    if (!leader.state().locks().claims().isEmpty()) {
      throw progressFailure(
          "all locks were released, but claims remain: " + leader.state().locks().claims());
    }
    if (leader.state().sessions().size() != scenario.setup().agents()) {
      throw progressFailure(
          "found "
              + leader.state().sessions().size()
              + " sessions, expected "
              + scenario.setup().agents());
    }
  }

  private void checkSettled(ClusterState state, String name, SimAgent agent) {
    if (!agent.membership(name).isJoined()) {
      throw progressFailure(agent.id() + " has not joined " + name);
    }
    Group group = state.group(name);
    Member member = group == null ? null : group.member(agent.member());
    if (member != null && member.handlesReleaseRequests() != agent.handlesReleaseRequests()) {
      throw progressFailure(
          "the leader is wrong about whether " + agent.id() + " handles release requests");
    }
  }

  private void checkSettled(ClusterState state, Group group, Slot slot) {
    Lease lease = slot.lease();
    SimSlot name = new SimSlot(slot.group(), slot.index());
    if (lease == null && ExpectedGrants.slot(state, group, slot)) {
      throw progressFailure(name + " has no active member");
    }
    if (lease != null && lease.release() != null) {
      throw progressFailure(name + " is still being released");
    }
    if (lease != null
        && agents.stream()
            .flatMap(agent -> agent.validLeases().stream())
            .noneMatch(held -> held.epoch() == lease.epoch() && RecoversInTime.acceptsWork(held))) {
      throw progressFailure(lease.member() + " holds " + name + " but accepts no work");
    }
  }

  private InvariantFailure progressFailure(String detail) {
    return new InvariantFailure("Progress", scheduler.now(), detail);
  }
}
