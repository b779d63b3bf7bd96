package io.baton.simulation.node;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.EventJournal;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.ReplicatedLog;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.platform.WireRoundTrip;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * A simulated coordinator. It runs the real {@link CoordinatorCore} and replaces all of its adapters with a simulated process, log and disk.
 */
public final class SimCoordinator implements SimMachine {
  private static final int SNAPSHOT_EVERY = 150;

  /**
   * The number of entries that the log keeps after a snapshot, so that slightly lagging followers can catch up without the snapshot.
   */
  private static final int KEPT = 20;

  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final int index;
  private final String id;
  private final DriftingClock clock;
  private final SimDisk disk;
  private final RaftLog log = new RaftLog();
  private SimProcess life;
  private RaftPeer raft;
  private CoordinatorCore node;
  private WireRoundTrip wire;
  private Alarm ticks;
  private ClusterState state;
  private InMemoryStore store;
  private long applied;
  private boolean applying;
  private long readyIndex;
  private long readyTerm;

  /**
   * The latest snapshot on disk.
   */
  private Snapshot snapshot;

  /**
   * The state at a log index, and the history up to that index.
   */
  record Snapshot(long index, long term, List<Entity> image, InMemoryStore store) {}

  public SimCoordinator(SimulatedCluster world, int index, DriftingClock clock) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.index = index;
    this.id = "n" + (index + 1);
    this.clock = clock;
    this.disk = new SimDisk(scheduler, random);
    this.snapshot = SeededHistory.snapshot();
    this.life = new SimProcess(scheduler);
    this.store = snapshot.store.copy();
    this.state = ClusterState.restore(snapshot.image.stream());
    this.raft = new RaftPeer(world, this, log, disk, applied);
    this.node = make();
    this.wire = new WireRoundTrip(node);
    this.ticks = ticking();
    tellWhoLeads();
  }

  public String id() {
    return id;
  }

  public int index() {
    return index;
  }

  @Override
  public SimProcess life() {
    return life;
  }

  public RaftPeer raft() {
    return raft;
  }

  public SimDisk disk() {
    return disk;
  }

  public long applied() {
    return applied;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  public ClusterState state() {
    return state;
  }

  public List<HistoryEvent> events(long from) {
    return store.eventsFrom(from, Integer.MAX_VALUE);
  }

  public CoordinatorApi api() {
    return node;
  }

  public WireRoundTrip wire() {
    return wire;
  }

  /**
   * Schedules the first tick.
   */
  public void begin() {
    replan();
  }

  private CoordinatorCore make() {
    CoreSettings settings = new CoreSettings("sim", id, 600, 10, world.rounds());
    UUID proposer = new UUID(random.nextLong(), random.nextLong());
    return new CoordinatorCore(
        settings,
        new CoordinatorCore.Ports(
            proposer,
            clock::nanos,
            () -> scheduler.now() / SimScheduler.MILLI,
            new SimLog(),
            store,
            this::founding,
            () -> false,
            EventJournal.SILENT),
        state);
  }

  private List<Command> founding() {
    return world
        .versions()
        .founding(
            new ClusterCommand.Found(
                "sim-cluster",
                60_000,
                5_000,
                world.coordinators().stream()
                    .map(c -> new CoordinatorInfo(c.id, "dir-" + c.id, c.id, c.id, c.id, false))
                    .toList()));
  }

  private Alarm ticking() {
    SimProcess mine = life;
    return new Alarm(scheduler, () -> mine.run(this::tick));
  }

  private void tick() {
    node.tick();
    replan();
  }

  /**
   * Schedules the next tick. A tick that is already scheduled is never postponed.
   */
  private void replan() {
    ticks.setEarlier(clock.trueTimeOf(node.nextTickNanos()));
  }

  /**
   * Runs an action against the core, as an adapter would.
   */
  public void act(Runnable action) {
    life.run(
        () -> {
          action.run();
          replan();
        });
  }

  /**
   * Sends a leader hint to all agents now and whenever the leader changes.
   */
  private void tellWhoLeads() {
    SimProcess mine = life;
    node.leaders(
        hint -> {
          byte[] said = wire.coordinatorHints(hint);
          world.agents().forEach(agent -> world.network().hint(mine, this, agent, said));
        });
  }

  // ------------------------------------------------------------------ the log

  /**
   * Applies the committed entries, occasionally after a short delay.
   */
  void applySoon() {
    if (applying || random.nextInt(16) != 0) {
      applyCommitted();
      return;
    }
    applying = true;
    SimProcess mine = life;
    scheduler.after(
        random.nextInt(50) * SimScheduler.MILLI,
        () ->
            mine.run(
                () -> {
                  applying = false;
                  applyCommitted();
                }));
  }

  /**
   * Applies the committed entries one at a time.
   */
  void applyCommitted() {
    if (applying) {
      return;
    }
    applying = true;
    while (applied < raft.commit()) {
      apply(log.entry(applied + 1));
    }
    applying = false;
    replan();
  }

  private void apply(LogEntry entry) {
    boolean first = world.raft().applies(entry);
    applied = entry.index();
    raft.applied(applied);
    Round round = entry.round();
    if (round == null) {
      node.appliedOwn(entry.term(), entry.index());
    } else {
      if (first) {
        world.observer().applying(round, entry.term(), state);
      }
      world.versions().applying(this, round);
      long before = state.revision();
      node.applied(entry.term(), entry.index(), round);
      world.observer().applied(this, round);
      world.applied(this, first, before);
    }
    if (applied == readyIndex) {
      node.ready(readyTerm);
      world.observer().ready(this);
    }
    if (applied - snapshot.index >= SNAPSHOT_EVERY) {
      List<Entity> image = store.image(state.sessionEntities());
      snapshot = new Snapshot(applied, entry.term(), image, store.copy());
      log.purge(applied - KEPT);
    }
  }

  /**
   * Records that this coordinator is the leader, and becomes ready once it has applied the given entry of its own term.
   */
  void readyAt(long entry, long term) {
    readyIndex = entry;
    readyTerm = term;
  }

  void learnLeader(long term, String leaderId) {
    node.leaderChanged(term, leaderId);
    replan();
  }

  /**
   * Handles the loss of leadership.
   */
  void renounce() {
    readyIndex = 0;
    node.notLeader();
    replan();
  }

  /**
   * Returns whether this coordinator is the leader and is ready to serve requests.
   */
  public boolean isReady() {
    return life.alive() && readyIndex != 0 && applied >= readyIndex && raft.leads();
  }

  /**
   * Handles a failed proposal.
   */
  void failed(RoundId round) {
    node.proposalFailed(round);
    replan();
  }

  /**
   * Installs the leader's snapshot in place of entries that this coordinator never received.
   */
  void install(Snapshot installed) {
    long before = state.revision();
    snapshot = installed;
    applied = installed.index;
    state = ClusterState.restore(installed.image.stream());
    store.replaceBy(installed.store);
    node.stateReplaced(state);
    world.versions().installing(this);
    world.observer().adopted(this, false);
    world.covered(CoverageCase.SNAPSHOT_INSTALLED);
    world.covered(CoverageCase.WATCH_OVER_SNAPSHOT, state.revision() > before);
    replan();
  }

  // ------------------------------------------------------------------ faults

  @Override
  public void pause(long nanos) {
    life.pause(nanos);
  }

  /**
   * Suspends the machine, which also stops its monotonic clock. Does nothing if the process is not alive.
   */
  @Override
  public void suspend(long nanos) {
    if (!life.alive()) {
      return;
    }
    life.pause(nanos);
    SimProcess mine = life;
    scheduler.after(
        nanos,
        () -> {
          if (mine == life) {
            clock.slept(nanos);
            mine.run(this::tick);
          }
        });
  }

  @Override
  public void crash() {
    crash(false);
  }

  /**
   * Kills the process. If power is lost, the unsynced log entries are lost too.
   */
  public void crash(boolean powerLost) {
    if (!life.alive()) {
      return;
    }
    if (log.flushed(scheduler.now()) < log.last()) {
      world.covered(powerLost ? CoverageCase.TAIL_DROPPED : CoverageCase.TAIL_KEPT);
    }
    life.kill();
    log.afterCrash(powerLost, scheduler.now());
    world.network().coordinatorDied(this);
  }

  /**
   * Restarts from the latest snapshot. The log is replayed from there.
   */
  @Override
  public void restart() {
    if (life.alive()) {
      return;
    }
    life = new SimProcess(scheduler);
    applying = false;
    readyIndex = 0;
    applied = snapshot.index;
    state = ClusterState.restore(snapshot.image.stream());
    store = snapshot.store.copy();
    raft = new RaftPeer(world, this, log, disk, applied);
    node = make();
    wire = new WireRoundTrip(node);
    ticks = ticking();
    tellWhoLeads();
    replan();
    world.covered(CoverageCase.RESTARTED_FROM_SNAPSHOT, snapshot.index > 0);
    world.observer().adopted(this, true);
    world.operator().restarted(this);
  }

  /**
   * The {@link ReplicatedLog} implementation for one run of the process.
   */
  private final class SimLog implements ReplicatedLog {
    private final SimProcess mine = life;

    @Override
    public void propose(Round round) {
      world.observer().proposing(SimCoordinator.this, round, state);
      raft.propose(round);
    }

    @Override
    public LogStatus status() {
      return raft.status(applied);
    }

    @Override
    public void stepDown(String why) {
      world.covered(
          why.contains("disk")
              ? CoverageCase.STEPPED_DOWN_FOR_ITS_DISK
              : CoverageCase.STEPPED_DOWN_UNHEARD);
      scheduler.after(SimScheduler.MILLI, () -> mine.run(raft::stepDown));
    }

    @Override
    public void transferLeadership(String why) {
      world.observer().suspectedItself(SimCoordinator.this);
      scheduler.after(SimScheduler.MILLI, () -> mine.run(raft::transfer));
    }
  }
}
