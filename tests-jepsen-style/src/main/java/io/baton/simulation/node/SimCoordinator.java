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
 * A coordinator: the real {@link CoordinatorCore}, on a simulated process, log and disk. Long,
 * since it stands in for all of a coordinator's adapters.
 */
public final class SimCoordinator implements SimMachine {
  private static final int SNAPSHOT_EVERY = 150;

  /** Entries that a snapshot has and the log keeps, for those who are only a little behind. */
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

  /** What the disk holds beside the log. */
  private Snapshot snapshot;

  /** The state at an entry, and the history up to it. */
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

  /** The first look at the time. */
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

  /** Whatever happens meanwhile, it ticks again when it was to. */
  private void replan() {
    ticks.setEarlier(clock.trueTimeOf(node.nextTickNanos()));
  }

  /** Runs something against the node, as an adapter would. */
  public void act(Runnable action) {
    life.run(
        () -> {
          action.run();
          replan();
        });
  }

  /** At once, and at every change. */
  private void tellWhoLeads() {
    SimProcess mine = life;
    node.leaders(
        hint -> {
          byte[] said = wire.coordinatorHints(hint);
          world.agents().forEach(agent -> world.network().hint(mine, this, agent, said));
        });
  }

  // ------------------------------------------------------------------ the log

  /** Applies what is committed, sometimes a little late. */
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

  /** Applies what is committed, one entry at a time. */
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

  /** It leads, and may answer once it has applied this entry of its own term. */
  void readyAt(long entry, long term) {
    readyIndex = entry;
    readyTerm = term;
  }

  void learnLeader(long term, String leaderId) {
    node.leaderChanged(term, leaderId);
    replan();
  }

  /** Its term is over. */
  void renounce() {
    readyIndex = 0;
    node.notLeader();
    replan();
  }

  /** Whether it leads and may answer. */
  public boolean isReady() {
    return life.alive() && readyIndex != 0 && applied >= readyIndex && raft.leads();
  }

  /** A proposal was not taken. */
  void failed(RoundId round) {
    node.proposalFailed(round);
    replan();
  }

  /** Another's snapshot takes the place of entries that this one never saw. */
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

  /** The machine sleeps, and its monotonic clock with it; one that is off does not. */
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

  /** Ends the process; without power, what was not synced is gone too. */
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

  /** Starts again from its snapshot; the log is replayed from there. */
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

  /** The log port of one process. */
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
