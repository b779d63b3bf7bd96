package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.MemoryStore;
import io.baton.coordinator.service.RecordingSink;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Checks that a watch delivers every event once and in order, or fails with COMPACTED (guarantee
 * 6), under any interleaving of events, slow sinks, broken streams and snapshots.
 */
final class WatchRegistryPropertyTest {
  /** The steps that a run is generated from. */
  enum Action {
    EVENT,
    EVENT_OF_THE_GROUP,
    MANY_EVENTS,
    SINK_STALLS,
    SINK_TAKES_ONE,
    SINK_TAKES_ALL,
    TIME_PASSES,
    CLIENT_RESUMES,
    SNAPSHOT_INSTALLED
  }

  @Property(tries = 300)
  void everyEventIsDeliveredOnceAndInOrderUnlessTheHistoryIsCompacted(
      @ForAll @Size(min = 1, max = 120) List<Action> steps,
      @ForAll @IntRange(min = 1, max = 40) int from,
      @ForAll boolean filtered) {
    Run run = new Run(from, filtered ? "h" : "");
    steps.forEach(run::perform);
    run.perform(Action.SINK_TAKES_ALL);
    List<HistoryEvent> expected = run.expected();
    if (run.compacted()) {
      assertThat(expected).startsWith(run.received.toArray(new HistoryEvent[0]));
    } else {
      assertThat(run.received).isEqualTo(expected);
    }
  }

  /** The state of one run: a client, its watch, and the coordinator that serves it. */
  private static final class Run {
    final List<HistoryEvent> received = new ArrayList<>();
    private final List<HistoryEvent> all = new ArrayList<>();
    private final MemoryStore store = new MemoryStore();
    private final WatchRegistry watches = new WatchRegistry(store, () -> 0, Runnable::run);
    private final ClusterState state = ClusterState.empty();
    private final long from;
    private final String group;
    private RecordingSink sink = new RecordingSink();
    private long next;
    private CoordinatorApi.Subscription subscription;
    private long rounds;
    private long now;

    Run(long from, String group) {
      this.from = from;
      this.next = from;
      this.group = group;
      apply(new GroupCommand.CreateGroup("h", GroupSpec.DEFAULT));
      subscription = watches.open(from, group, sink, () -> state, now);
    }

    void perform(Action step) {
      switch (step) {
        case EVENT -> produceEvents(1);
        case EVENT_OF_THE_GROUP -> updateGroup();
        case MANY_EVENTS -> produceEvents(700);
        case SINK_STALLS -> sink.capacity = 0;
        case SINK_TAKES_ONE -> acceptBatches(1);
        case SINK_TAKES_ALL -> acceptBatches(Integer.MAX_VALUE);
        case TIME_PASSES -> now += 600_000_000;
        case CLIENT_RESUMES -> resume();
        case SNAPSHOT_INSTALLED -> installSnapshot();
      }
      watches.pump(state, now);
      received.addAll(sink.events);
      sink.events.clear();
    }

    private void produceEvents(int events) {
      for (int i = 0; i < events; i++) {
        apply(TestCommands.openSession("agent"));
        if (i % 10 == 0) {
          watches.pump(state, now);
        }
      }
    }

    /** Updates the group with a different TTL each time, so that every call produces an event. */
    private void updateGroup() {
      long ttlMillis = 5_000 + rounds;
      apply(new GroupCommand.UpdateGroup("h", GroupSpec.DEFAULT.withTtlMillis(ttlMillis), 0));
    }

    private void apply(Command command) {
      RoundResult result = applyAndStore(command);
      watches.add(result.events());
    }

    private RoundResult applyAndStore(Command command) {
      RoundId id = new RoundId(new UUID(0, 1), ++rounds);
      RoundResult result =
          StateMachine.apply(
              state, TestCommands.round(id, 0, List.of(), List.of(CommandRequest.of(command))));
      all.addAll(result.events());
      store.write(
          1,
          rounds,
          result.touched(),
          result.events(),
          result.lasting(),
          state.cluster().compactedRevision());
      return result;
    }

    private void acceptBatches(int batches) {
      sink.capacity = batches;
      subscription.resume();
    }

    /** Breaks the stream, and opens a new one after the last revision that the client received. */
    private void resume() {
      subscription.cancel();
      received.addAll(sink.events);
      next = Math.max(next, sink.lastRevision + 1);
      sink = new RecordingSink();
      subscription = watches.open(next, group, sink, () -> state, now);
    }

    /** Simulates a coordinator that missed some rounds and caught up by installing a snapshot. */
    private void installSnapshot() {
      for (int i = 0; i < 5; i++) {
        applyAndStore(TestCommands.openSession("agent"));
      }
      watches.clearRecentEvents();
    }

    boolean compacted() {
      return !sink.compacted.isEmpty();
    }

    List<HistoryEvent> expected() {
      return all.stream()
          .filter(e -> e.revision() >= from && (group.isEmpty() || e.group().equals(group)))
          .toList();
    }
  }
}
