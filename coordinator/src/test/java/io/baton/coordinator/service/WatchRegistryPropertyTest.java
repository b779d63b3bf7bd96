package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Round;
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
  enum Happening {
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
  void everyEventIsDeliveredOnceAndInOrderOrTheClientIsToldCompacted(
      @ForAll @Size(min = 1, max = 120) List<Happening> steps,
      @ForAll @IntRange(min = 1, max = 40) int from,
      @ForAll boolean filtered) {
    Run history = new Run(from, filtered ? "h" : "");
    steps.forEach(history::take);
    history.take(Happening.SINK_TAKES_ALL);
    List<HistoryEvent> expected = history.expected();
    if (history.compacted()) {
      assertThat(expected).startsWith(history.received.toArray(new HistoryEvent[0]));
    } else {
      assertThat(history.received).isEqualTo(expected);
    }
  }

  /** The state of one run: a client, its watch, and the coordinator that serves it. */
  private static final class Run {
    final List<HistoryEvent> received = new ArrayList<>();
    private final List<HistoryEvent> all = new ArrayList<>();
    private final MemoryStore store = new MemoryStore();
    private final WatchRegistry watches = new WatchRegistry(store);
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

    void take(Happening step) {
      switch (step) {
        case EVENT -> happens(1);
        case EVENT_OF_THE_GROUP -> change();
        case MANY_EVENTS -> happens(700);
        case SINK_STALLS -> sink.room = 0;
        case SINK_TAKES_ONE -> takes(1);
        case SINK_TAKES_ALL -> takes(Integer.MAX_VALUE);
        case TIME_PASSES -> now += 600_000_000;
        case CLIENT_RESUMES -> resume();
        case SNAPSHOT_INSTALLED -> installed();
      }
      watches.pump(state, now);
      received.addAll(sink.events);
      sink.events.clear();
    }

    private void happens(int events) {
      for (int i = 0; i < events; i++) {
        apply(new AgentCommand.OpenSession("agent"));
        if (i % 10 == 0) {
          watches.pump(state, now);
        }
      }
    }

    /** Updates the group with a different TTL each time, so that every call produces an event. */
    private void change() {
      long ttlMillis = 5_000 + rounds;
      apply(new GroupCommand.UpdateGroup("h", GroupSpec.DEFAULT.withTtlMillis(ttlMillis), 0));
    }

    private void apply(Command command) {
      RoundResult result = written(command);
      watches.add(result.events());
    }

    private RoundResult written(Command command) {
      RoundId id = new RoundId(new UUID(0, 1), ++rounds);
      RoundResult result =
          state.apply(new Round(id, 0, List.of(), List.of(CommandRequest.of(command))));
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

    private void takes(int batches) {
      sink.room = batches;
      subscription.resume();
    }

    /** Breaks the stream, and opens a new one after the last revision that the client received. */
    private void resume() {
      subscription.cancel();
      received.addAll(sink.events);
      next = Math.max(next, sink.reached + 1);
      sink = new RecordingSink();
      subscription = watches.open(next, group, sink, () -> state, now);
    }

    /** Simulates a coordinator that missed some rounds and caught up by installing a snapshot. */
    private void installed() {
      for (int i = 0; i < 5; i++) {
        written(new AgentCommand.OpenSession("agent"));
      }
      watches.forgetRecent();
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
