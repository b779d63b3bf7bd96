package io.baton.coordinator.metrics;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.storage.RocksStats;
import io.baton.coordinator.storage.RocksStore;
import io.baton.health.problem.Problem;
import io.baton.metrics.MeterGroup;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A single-threaded coordinator core with its counters and meters, backed by an in-memory log. */
final class MeasuredNode implements ReplicatedLog {
  /** Every round that the core has proposed. */
  final List<Round> entries = new ArrayList<>();

  final LogListener listener;

  /** The current time of both the monotonic clock and the wall clock. */
  long millis = 1_000_000;

  /** The commit index that {@link #status} reports. */
  long committedIndex;

  List<LogStatus.PeerStatus> peers = List.of();
  Map<String, StateVerdict> verdicts = Map.of();

  Optional<List<Problem>> problems = Optional.empty();

  /** The number of reads that the core thread still accepts. */
  int readsLeft = Integer.MAX_VALUE;

  private final CoordinatorCore node;
  private final CoordinatorMeters source;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final MeterGroup meters = new MeterGroup(registry);
  private int applied;

  MeasuredNode(RocksStore store) {
    RaftLogCounters log = new RaftLogCounters(this::nanos);
    HandoverCounters handovers = new HandoverCounters(log);
    CoordinatorInfo self = new CoordinatorInfo("a", "dir", "a:7000", "a:7002", "a:7001", false);
    node =
        new CoordinatorCore(
            new CoreSettings("test", "a", 600, 10),
            new CoordinatorCore.Ports(
                UUID.randomUUID(),
                this::nanos,
                () -> millis,
                log.instrument(this),
                store,
                () ->
                    List.of(
                        new ClusterCommand.Found("id", 60_000, 5_000, List.of(self)),
                        TestCommands.raiseLevel(FeatureLevel.LATEST)),
                () -> false,
                EventJournal.SILENT.withListener(handovers::count),
                Runnable::run,
                Runnable::run),
            store.reload());
    listener = log.instrument(node);
    source =
        new CoordinatorMeters(
            new CoordinatorMeters.Sources(
                log,
                handovers,
                new CoreThreadReader(node, this::offer, Duration.ZERO),
                this::status,
                () -> RocksStats.of(store),
                () -> millis,
                () -> problems,
                _ -> {}));
    source.register(meters);
  }

  private long nanos() {
    return MILLISECONDS.toNanos(millis);
  }

  private boolean offer(Runnable read) {
    if (readsLeft-- <= 0) {
      return false;
    }
    read.run();
    return true;
  }

  /** Scrapes the metrics and returns the values by series name. */
  Map<String, Double> scrape() {
    source.refresh();
    Map<String, Double> values = new TreeMap<>();
    for (String line : registry.scrape().lines().filter(l -> !l.startsWith("#")).toList()) {
      int space = line.lastIndexOf(' ');
      values.put(
          line.substring(0, space).replace("\"", ""),
          Double.valueOf(line.substring(space + 1).replace("+Inf", "Infinity")));
    }
    return values;
  }

  void becomeLeader(long term) {
    listener.ready(term);
    commit();
  }

  void commit() {
    while (applied < entries.size()) {
      Round next = entries.get(applied++);
      listener.applied(1, applied, next);
    }
  }

  CompletableFuture<Outcome> submit(Command command) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    node.submit(CommandRequest.of(command), ResponseHandler.into(outcome));
    return outcome;
  }

  Outcome.Result accept(Command command) {
    CompletableFuture<Outcome> outcome = submit(command);
    commit();
    if (outcome.join() instanceof Outcome.Applied success) {
      return success.result();
    }
    throw new AssertionError(command + ": " + outcome.join());
  }

  /** Opens a session, joins the group, and returns the session id. */
  long join(String group, String member, MemberReadiness readiness) {
    long session = ((Outcome.Opened) accept(TestCommands.openSession(member))).session();
    accept(JoinBuilder.of(session, group, member).at("").withReadiness(readiness).build());
    return session;
  }

  /** Reports that the holder of the slot has become active, and returns its lease. */
  Lease start(String group, int slot) {
    Lease lease = Objects.requireNonNull(Objects.requireNonNull(state().group(group)).lease(slot));
    accept(new AgentCommand.Started(lease.session(), group, slot, lease.epoch(), false));
    return lease;
  }

  ClusterState state() {
    CompletableFuture<ClusterState> state = new CompletableFuture<>();
    node.read(false, StateView::state, ResponseHandler.into(state));
    return state.join();
  }

  @Override
  public void propose(Round round) {
    entries.add(round);
  }

  @Override
  public LogStatus status() {
    return new LogStatus(
        LogStatus.RaftRole.LEADER,
        1,
        "a",
        applied,
        1,
        committedIndex,
        applied,
        peers,
        List.of(),
        verdicts);
  }

  @Override
  public void stepDown(String reason) {}

  @Override
  public void transferLeadership(String reason) {}
}
