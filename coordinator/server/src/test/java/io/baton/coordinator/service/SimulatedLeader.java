package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.EntityCodec;
import io.baton.coordinator.codec.LogCodec;
import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.expiry.ExpiryScanner;
import io.baton.coordinator.service.expiry.HistoryRetentionScanner;
import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.expiry.LockHoldTimes;
import io.baton.coordinator.service.expiry.RenewalTimes;
import io.baton.coordinator.service.expiry.ShortestTtl;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.policy.CooperativeMembers;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.coordinator.storage.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Drives the state machine, the log's codec, the store on disk and the leader's tasks on a
 * simulated clock. Members do what the state asks of them at once.
 */
final class SimulatedLeader implements AutoCloseable {
  private final Path directory;
  private final List<Command> proposed = new ArrayList<>();
  private final List<ResponseHandler<Outcome>> handlers = new ArrayList<>();
  private final Set<Long> terminated = new HashSet<>();
  private RocksStore store;
  private ClusterState state = ClusterState.empty();
  private RenewalTimes renewalTimes;
  private LockHoldTimes holdTimes;
  private LeaderTasks tasks;
  private long rounds;
  private long leaseNanos;
  private long nowMillis;

  /** How far the leader's wall clock is ahead. */
  long clockErrorMillis;

  SimulatedLeader(Path directory, long startMillis) throws IOException {
    this.directory = directory;
    nowMillis = startMillis;
    start();
    accept(new ClusterCommand.Found("c-1", 60_000, 5_000, List.of()));
    accept(TestCommands.raiseLevel(FeatureLevel.LATEST));
    runTasks();
  }

  private void start() throws IOException {
    store = new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new);
    state = store.reload();
    leaseNanos = 0;
    renewalTimes = new RenewalTimes();
    holdTimes = new LockHoldTimes(this::wallMillis);
    renewalTimes.adopt(state, leaseNanos);
    holdTimes.adopt(state, leaseNanos);
    ShortestTtl shortestTtl = new ShortestTtl(state);
    tasks =
        new LeaderTasks(
            new CoreSettings("test", "n1", 600, 10),
            new ExpiryScanner(
                new LeaseTiming(10), renewalTimes, () -> shortestTtl, () -> 0, session -> false),
            new HistoryRetentionScanner(this::wallMillis),
            holdTimes,
            (command, handler) -> {
              proposed.add(command);
              handlers.add(handler);
            },
            () -> {},
            EventJournal.SILENT);
    tasks.begin(1, false);
  }

  /** Restarts the coordinator, which keeps only what it has on disk. */
  void restart() throws IOException {
    String before = StateHash.of(state.entities());
    store.markApplied(1, ++rounds);
    assertThat(store.draft(state.entities()).orElseThrow().publish()).isPresent();
    store.close();
    start();
    assertThat(StateHash.of(state.entities())).isEqualTo(before);
    runTasks();
  }

  ClusterState state() {
    return state;
  }

  long wallMillis() {
    return nowMillis + clockErrorMillis;
  }

  /** Stops renewing a session. */
  void terminate(long session) {
    terminated.add(session);
  }

  void advanceHours(int hours) {
    for (int i = 0; i < hours; i++) {
      nowMillis += StateLimits.HOUR_MILLIS;
      leaseNanos += TimeUnit.HOURS.toNanos(1);
      terminated.removeIf(session -> state.session(session) == null);
      apply(
          state.sessions().stream()
              .filter(session -> !terminated.contains(session.id()))
              .map(session -> new Renewal(session.id(), rounds))
              .toList(),
          List.of());
      runTasks();
    }
  }

  private void runTasks() {
    boolean progress = true;
    while (progress) {
      tasks.run(state, leaseNanos, leaseNanos, 0, wallMillis(), due -> due);
      List<Outcome> outcomes =
          proposed.isEmpty()
              ? List.of()
              : apply(List.of(), proposed.stream().map(CommandRequest::of).toList());
      for (int i = 0; i < outcomes.size(); i++) {
        handlers.get(i).onResponse(outcomes.get(i));
      }
      proposed.clear();
      handlers.clear();
      progress = outcomes.stream().anyMatch(Outcome.Applied.class::isInstance);
      cooperate();
    }
  }

  /** Sends a command as a new process of the CLI does, whose response is cached for retries. */
  Outcome operate(Command command) {
    RequestId id = new RequestId(new UUID(1, rounds).toString(), 1, state.revision(), 1);
    Outcome outcome =
        apply(List.of(), List.of(new CommandRequest(id, new Actor("autoscaler", ""), command)))
            .get(0);
    cooperate();
    return outcome;
  }

  Outcome.Result accept(Command command) {
    Outcome outcome = apply(List.of(), List.of(CommandRequest.of(command))).get(0);
    assertThat(outcome).as("%s", command).isInstanceOf(Outcome.Applied.class);
    return ((Outcome.Applied) outcome).result();
  }

  void cooperate() {
    for (List<Command> next = CooperativeMembers.next(state);
        !next.isEmpty();
        next = CooperativeMembers.next(state)) {
      assertThat(apply(List.of(), next.stream().map(CommandRequest::of).toList()))
          .allMatch(Outcome.Applied.class::isInstance);
    }
  }

  private List<Outcome> apply(List<Renewal> renewals, List<CommandRequest> requests) {
    Round round =
        new Round(
            new RoundId(new UUID(0, 1), ++rounds),
            wallMillis(),
            renewals,
            requests,
            state.cluster().featureLevel());
    RoundResult result;
    try {
      result = StateMachine.apply(state, LogCodec.decode(LogCodec.encode(round)));
    } catch (CorruptDataException e) {
      throw new AssertionError(e);
    }
    store.write(
        1,
        rounds,
        result.touched(),
        result.events(),
        result.lasting(),
        state.cluster().compactedRevision());
    renewalTimes.observe(1, result, state, leaseNanos);
    holdTimes.observe(result.touched(), leaseNanos);
    tasks.observe(result, session -> true);
    return result.outcomes();
  }

  /** Returns the encoded size of the state, by the kind of entity. */
  Map<Entity.Kind, Integer> stateBytes() {
    Map<Entity.Kind, Integer> bytes = new EnumMap<>(Entity.Kind.class);
    state
        .entities()
        .forEach(entity ->
            bytes.merge(
                entity.key().kind(),
                EntityCodec.encodeKey(entity.key()).length + EntityCodec.encode(entity).length,
                Integer::sum));
    return bytes;
  }

  /** Returns the recent events and the retained ones, each once. */
  Collection<HistoryEvent> history() {
    Map<Long, HistoryEvent> events = new TreeMap<>();
    store.eventsFrom(0, 1_000_000).forEach(event -> events.put(event.revision(), event));
    for (String group : state.historyRetentions().keySet()) {
      store.retainedFrom(group, 0, 1_000_000).forEach(event -> events.put(event.revision(), event));
    }
    return events.values();
  }

  @Override
  public void close() {
    store.close();
  }
}
