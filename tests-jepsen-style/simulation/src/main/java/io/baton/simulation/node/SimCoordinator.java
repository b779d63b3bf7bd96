package io.baton.simulation.node;

import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimLinks;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.platform.WireRoundTrip;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * A simulated coordinator. It runs the real {@link CoordinatorCore} and replaces all of its
 * adapters with a simulated process, log and disk.
 */
public final class SimCoordinator implements SimMachine {
  private static final String CLUSTER_ID = "sim-cluster";
  private static final int SNAPSHOT_EVERY = 150;

  /**
   * The number of entries that the log keeps after a snapshot, so that slightly lagging followers
   * can catch up without the snapshot.
   */
  private static final int ENTRIES_KEPT = 20;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final int index;
  private final String id;
  private final DriftingClock clock;
  private final SimDisk disk;
  private final CpuShortage cpuShortage;
  private SimDirectory directory;
  private SimProcess process;

  /** The threads of the process that never wait for the disk. */
  private SimProcess networkThreads;

  private long startedAt;
  private long installedAt;
  private RaftPeer raft;
  private SimVoter voter;
  private CoordinatorCore core;
  private WireRoundTrip wire;
  private Alarm ticks;
  private ClusterState state;
  private InMemoryStore store;
  private long applied;
  private boolean applying;
  private long readyIndex;
  private long readyTerm;

  /** The state at a log index, and the history up to that index. */
  record Snapshot(long index, long term, List<Entity> entities, InMemoryStore store) {}

  public SimCoordinator(SimulatedCluster cluster, int index, DriftingClock clock) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.index = index;
    this.id = idOf(index);
    this.clock = clock;
    this.disk = new SimDisk(scheduler, random);
    this.cpuShortage = new CpuShortage(cluster, this);
    this.directory = new SimDirectory(index, "dir-" + id, cluster.coordinatorCount());
    directory.admit(0);
    Snapshot snapshot = directory.snapshot();
    this.process = new SimProcess(scheduler);
    this.networkThreads = new SimProcess(scheduler);
    this.store = snapshot.store.copy();
    this.state = ClusterState.restore(snapshot.entities.stream());
    this.raft = new RaftPeer(cluster, this, directory, disk, applied);
    this.voter = new SimVoter(cluster, this, clock);
    this.core = newCore();
    this.wire = new WireRoundTrip(core);
    this.ticks = newTickAlarm();
    publishLeaderHints();
  }

  static String idOf(int index) {
    return "n" + (index + 1);
  }

  public String id() {
    return id;
  }

  public int index() {
    return index;
  }

  @Override
  public SimProcess process() {
    return process;
  }

  public SimProcess networkThreads() {
    return networkThreads;
  }

  /** Returns the true time at which the current process started. */
  public long startedAt() {
    return startedAt;
  }

  /** Returns when the process started, or last installed a snapshot. */
  public long stateLoadedAt() {
    return Math.max(startedAt, installedAt);
  }

  public RaftPeer raft() {
    return raft;
  }

  public SimDisk disk() {
    return disk;
  }

  public CpuShortage cpuShortage() {
    return cpuShortage;
  }

  public long applied() {
    return applied;
  }

  SimVoter voter() {
    return voter;
  }

  SimDirectory directory() {
    return directory;
  }

  public ClusterState state() {
    return state;
  }

  public List<HistoryEvent> events(long from) {
    return store.eventsFrom(from, Integer.MAX_VALUE);
  }

  public CoordinatorApi api() {
    return core;
  }

  public WireRoundTrip wire() {
    return wire;
  }

  /** Schedules the first tick. */
  public void begin() {
    scheduleTick();
  }

  private CoordinatorCore newCore() {
    CoreSettings settings = new CoreSettings("sim", id, 600, 10, cluster.rounds(), false);
    UUID proposer = new UUID(random.nextLong(), random.nextLong());
    return new CoordinatorCore(
        settings,
        new CoordinatorCore.Ports(
            proposer,
            clock::nanos,
            () -> cluster.wallClocks().millis(index),
            new SimLog(),
            store,
            this::bootstrapCommands,
            () -> false,
            EventJournal.SILENT,
            Runnable::run,
            Runnable::run),
        voter.newExtensions(),
        state);
  }

  private List<Command> bootstrapCommands() {
    List<CoordinatorInfo> founders =
        cluster.coordinators().stream()
            .map(c -> new CoordinatorInfo(c.id, "dir-" + c.id, c.id, c.id, c.id, false))
            .toList();
    if (cluster.restores().count() > 0) {
      long unixSeconds = cluster.wallClocks().millis(index) / 1_000;
      String vouchedBy = cluster.restores().isVouched() ? "operator" : "";
      return List.of(new ClusterCommand.Restore(CLUSTER_ID, unixSeconds, founders, vouchedBy));
    }

    return List.of(
        new ClusterCommand.Found(CLUSTER_ID, cluster.maxTtlMillis(), 5_000, founders),
        new ClusterCommand.RaiseLevel(
            FeatureLevel.LATEST, FeatureLevel.version(FeatureLevel.LATEST)));
  }

  private Alarm newTickAlarm() {
    SimProcess owner = process;
    return new Alarm(scheduler, () -> owner.run(this::tick));
  }

  private void tick() {
    core.tick();
    scheduleTick();
  }

  /** Schedules the next tick. A tick that is already scheduled is never postponed. */
  private void scheduleTick() {
    ticks.setEarlier(clock.trueTimeOf(core.nextTickNanos()));
  }

  /** Runs an action against the core, as an adapter would. */
  public void runStep(Runnable action) {
    process.run(() -> {
      action.run();
      scheduleTick();
    });
  }

  /** Runs an action in another coordinator's current process, unless the message is lost. */
  void send(SimCoordinator to, Runnable message) {
    long at = cluster.links().arrivalInOrder(index, to.index);
    SimProcess receiver = to.process;
    if (at != SimLinks.LOST && receiver.alive()) {
      scheduler.at(at, () -> receiver.run(message));
    }
  }

  /** Sends a leader hint to all agents now and whenever the leader changes. */
  private void publishLeaderHints() {
    SimProcess owner = process;
    core.watchLeader(hint -> {
      byte[] encoded = wire.encodeHint(hint);
      cluster.agents().forEach(agent -> cluster.network().sendHint(owner, this, agent, encoded));
    });
  }

  // ------------------------------------------------------------------ the log

  /** Applies the committed entries, occasionally after a short delay. */
  void applySoon() {
    if (applying || random.nextInt(16) != 0) {
      applyCommitted();
      return;
    }
    applying = true;
    SimProcess owner = process;
    scheduler.after(
        random.nextInt(50) * SimScheduler.MILLI,
        () ->
            owner.run(() -> {
              applying = false;
              applyCommitted();
            }));
  }

  /** Applies the committed entries one at a time. */
  void applyCommitted() {
    if (applying) {
      return;
    }
    applying = true;
    while (applied < raft.commit()) {
      apply(directory.log().entry(applied + 1));
    }
    applying = false;
    scheduleTick();
  }

  private void apply(LogEntry entry) {
    boolean first = cluster.raft().recordApply(entry);
    applied = entry.index();
    raft.onApplied(applied);
    Round round = entry.round();
    if (round == null) {
      voter.onInternalEntryApplied(applied);
      core.appliedInternalEntry(entry.term(), entry.index());
    } else {
      if (first) {
        cluster.observer().beforeFirstApply(round, entry.term(), state);
      }
      long before = state.revision();
      core.applied(entry.term(), entry.index(), round);
      cluster.observer().onRoundApplied(this, round);
      cluster.onEntryApplied(this, first, before);
      if (first) {
        cluster.jobs().afterFirstApply(round, state);
      }
    }
    if (applied == readyIndex) {
      core.ready(readyTerm);
      cluster.observer().onLeaderReady(this);
    }
    if (applied - directory.snapshot().index >= SNAPSHOT_EVERY) {
      List<Entity> entities = store.snapshotEntities(state.renewedEntities());
      directory.save(new Snapshot(applied, entry.term(), entities, store.copy()));
      directory.log().purge(applied - ENTRIES_KEPT);
    }
  }

  /**
   * Records that this coordinator is the leader, and becomes ready once it has applied the given
   * entry of its own term.
   */
  void readyAt(long entry, long term) {
    readyIndex = entry;
    readyTerm = term;
  }

  void onLeaderChanged(long term, String leaderId) {
    core.leaderChanged(term, leaderId);
    cluster.network().endRelaysToFormerLeaders(this);
    scheduleTick();
  }

  /** Handles the loss of leadership. */
  void onLeadershipLost() {
    readyIndex = 0;
    core.notLeader();
    scheduleTick();
  }

  /** Returns whether this coordinator is the leader and is ready to serve requests. */
  public boolean isReady() {
    return process.alive() && readyIndex != 0 && applied >= readyIndex && raft.isLeader();
  }

  /** Handles a failed proposal. */
  void onProposalFailed(RoundId round) {
    core.proposalFailed(round);
    scheduleTick();
  }

  /** Installs the leader's snapshot in place of entries that this coordinator never received. */
  void install(Snapshot installed) {
    long before = state.revision();
    directory.save(installed);
    installedAt = scheduler.now();
    applied = installed.index;
    state = ClusterState.restore(installed.entities.stream());
    store.replaceWith(installed.store);
    core.stateReplaced(state, applied);
    cluster.observer().onSnapshotLoaded(this, false);
    cluster.recordCase(CoverageCase.SNAPSHOT_INSTALLED);
    cluster.recordCase(CoverageCase.WATCH_OVER_SNAPSHOT, state.revision() > before);
    scheduleTick();
  }

  // ------------------------------------------------------------------ faults

  @Override
  public void pause(long nanos) {
    process.pause(nanos);
    networkThreads.pause(nanos);
  }

  /** Stalls the disk, and with it every thread that may touch it. */
  public void freezeDisk(long nanos) {
    disk.stall(nanos);
    process.pause(nanos);
  }

  /**
   * Suspends the machine, which also stops its monotonic clock. Does nothing if the process is not
   * alive.
   */
  @Override
  public void suspend(long nanos) {
    if (!process.alive()) {
      return;
    }
    pause(nanos);
    SimProcess owner = process;
    scheduler.after(
        nanos,
        () -> {
          if (owner == process) {
            clock.onSuspended(nanos);
            owner.run(this::tick);
          }
        });
  }

  @Override
  public void crash() {
    crash(false);
  }

  /** Kills the process. If power is lost, the unsynced log entries are lost too. */
  public void crash(boolean powerLost) {
    if (!process.alive()) {
      return;
    }
    RaftLog log = directory.log();
    if (log.flushed(scheduler.now()) < log.last()) {
      cluster.recordCase(powerLost ? CoverageCase.TAIL_DROPPED : CoverageCase.TAIL_KEPT);
    }
    process.kill();
    networkThreads.kill();
    log.afterCrash(powerLost, scheduler.now());
    cluster.network().coordinatorDied(this);
  }

  /** Cuts the power and changes the disk. The process stays down until {@link #restart}. */
  void mount(SimDirectory other) {
    crash(true);
    directory = other;
  }

  /** Restarts from the latest snapshot. The log is replayed from there. */
  @Override
  public void restart() {
    if (process.alive()) {
      return;
    }
    process = new SimProcess(scheduler);
    networkThreads = new SimProcess(scheduler);
    startedAt = scheduler.now();
    applying = false;
    readyIndex = 0;
    Snapshot snapshot = directory.snapshot();
    applied = snapshot.index;
    state = ClusterState.restore(snapshot.entities.stream());
    store = snapshot.store.copy();
    raft = new RaftPeer(cluster, this, directory, disk, applied);
    voter = new SimVoter(cluster, this, clock);
    core = newCore();
    wire = new WireRoundTrip(core);
    ticks = newTickAlarm();
    publishLeaderHints();
    scheduleTick();
    cluster.recordCase(CoverageCase.RESTARTED_FROM_SNAPSHOT, snapshot.index > 0);
    cluster.observer().onSnapshotLoaded(this, true);
    cluster.operator().onCoordinatorRestarted(this);
  }

  /** The {@link ReplicatedLog} implementation for one run of the process. */
  private final class SimLog implements ReplicatedLog {
    private final SimProcess owner = process;

    @Override
    public void propose(Round round) {
      cluster.observer().onProposal(SimCoordinator.this, round, state);
      raft.propose(round);
    }

    @Override
    public LogStatus status() {
      return raft.status(applied);
    }

    @Override
    public long electionTimeoutExtensionMillis() {
      return 2 * cpuShortage.extensionNanos() / SimScheduler.MILLI;
    }

    @Override
    public boolean isCpuContended() {
      return cpuShortage.isActive();
    }

    @Override
    public void stepDown(String reason) {
      cluster.recordCase(
          reason.contains("disk")
              ? CoverageCase.STEPPED_DOWN_FOR_ITS_DISK
              : CoverageCase.STEPPED_DOWN_UNHEARD);
      scheduler.after(SimScheduler.MILLI, () -> owner.run(raft::stepDown));
    }

    @Override
    public void transferLeadership(String reason) {
      cluster.observer().onMassExpirySuspected(SimCoordinator.this);
      scheduler.after(SimScheduler.MILLI, () -> owner.run(raft::transferLeadership));
    }
  }
}
