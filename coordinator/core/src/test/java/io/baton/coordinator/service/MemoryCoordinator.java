package io.baton.coordinator.service;

import io.baton.coordinator.service.extension.Extensions;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.service.level.LevelSupport;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One coordinator of an in-memory {@link Cluster}. */
public final class MemoryCoordinator {
  static final long ELECTION_MILLIS_MAX = 600;

  final String id;
  public final ManualTicker ticker = new ManualTicker();
  final List<String> lines = new ArrayList<>();
  public final MemoryStore store = new MemoryStore();
  public MemoryLog log = new MemoryLog();
  public CoordinatorCore node;
  boolean readOnly;
  long wallMillis = 1_000;

  /** Whether the process is paused. It then gets no ticks and applies no entries. */
  boolean paused;

  /** Whether the coordinator is partitioned from its peers. */
  public boolean cutOff;

  /** The number of log entries that the coordinator has applied. */
  int applied;

  /** Takes effect at the next restart. */
  LevelPolicy levels = LevelPolicy.CURRENT;

  /** The questions about supported levels that await the test's response, by voter. */
  final Map<String, Consumer<LevelSupport>> levelQuestions = new TreeMap<>();

  /** By default, no other work is queued. */
  public Executor afterQueuedWork = Runnable::run;

  List<Command> bootstrapCommands = founding();

  private UUID proposer = UUID.randomUUID();

  public MemoryCoordinator(String id) {
    this.id = id;
    this.node = node(new StateFixture().state());
  }

  /** Simulates a process restart, which keeps only the persisted state. */
  void restart() {
    ClusterState onDisk = copyOfState();
    log = new MemoryLog();
    proposer = UUID.randomUUID();
    node = node(onDisk);
  }

  private CoordinatorCore node(ClusterState loaded) {
    CoreSettings settings = new CoreSettings("test", id, ELECTION_MILLIS_MAX, 10);
    return new CoordinatorCore(
        settings,
        new CoordinatorCore.Ports(
            proposer,
            ticker,
            () -> wallMillis,
            log,
            store,
            () -> bootstrapCommands,
            () -> readOnly,
            new RecordingJournal(),
            task -> afterQueuedWork.execute(task),
            task -> afterQueuedWork.execute(task)),
        Extensions.NONE,
        levels,
        levelQuestions::put,
        loaded);
  }

  private static List<Command> founding() {
    return List.of(
        new ClusterCommand.Found(
            Cluster.ID,
            60_000,
            5_000,
            List.of(coordinator("a"), coordinator("b"), coordinator("c"))));
  }

  private static CoordinatorInfo coordinator(String id) {
    return new CoordinatorInfo(id, "dir-" + id, id + ":7000", id + ":7002", id + ":7001", false);
  }

  /** Returns the live state object. Do not keep it across rounds. */
  public ClusterState state() {
    RecordedReply<ClusterState> reply = new RecordedReply<>();
    node.read(false, StateView::state, reply);
    ClusterState state = reply.answer();
    if (state == null) {
      throw new AssertionError("a local read was refused: " + reply.failure());
    }
    return state;
  }

  ClusterState copyOfState() {
    return ClusterState.restore(state().entities());
  }

  public RecordedReply<Outcome> submit(Command command) {
    RecordedReply<Outcome> reply = new RecordedReply<>();
    node.submit(CommandRequest.of(command), reply);
    return reply;
  }

  /** Starts a linearizable read of the current revision. */
  public RecordedReply<Long> read() {
    RecordedReply<Long> reply = new RecordedReply<>();
    node.read(true, view -> view.state().revision(), reply);
    return reply;
  }

  private final class RecordingJournal implements EventJournal {
    @Override
    public void logChange(HistoryEvent event) {}

    @Override
    public void logMessage(String line) {
      lines.add(line);
    }
  }
}
