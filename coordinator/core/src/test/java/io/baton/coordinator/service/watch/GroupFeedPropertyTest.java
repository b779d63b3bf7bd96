package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.GroupViewReader;
import io.baton.coordinator.service.GroupViewReader.View;
import io.baton.coordinator.service.MemoryStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.invariants.RandomWalk;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

/**
 * Checks that every view that the feed marks as complete equals the group's state at that revision,
 * under any interleaving of rounds, slow readers, reconnects and snapshots.
 */
@Tag(Tier.SOAK)
@Tag(Area.FUZZING)
final class GroupFeedPropertyTest {
  /** The steps that a run is generated from. */
  enum Action {
    ROUND,
    ROUNDS,
    SINK_STALLS,
    SINK_TAKES_ONE,
    SINK_TAKES_ALL,
    TIME_PASSES,
    CLIENT_RESUMES,
    CLIENT_BEGINS_ANEW,
    SNAPSHOT_INSTALLED
  }

  @Property(tries = 1_000, seed = "-2934667381170980177")
  void everyCompleteViewEqualsTheGroupAtItsRevision(
      @ForAll @Size(min = 1, max = 120) List<Action> steps, @ForAll long seed) {
    Run run = new Run(seed);
    steps.forEach(run::perform);
    run.perform(Action.SINK_TAKES_ALL);
    run.perform(Action.TIME_PASSES);
    run.perform(Action.TIME_PASSES);
    assertThat(run.reader.latest()).isEqualTo(View.of(run.walk.state(), "orders"));
  }

  /** The state of one run: a client, its watch, and the coordinator that serves it. */
  private static final class Run {
    private final RandomWalk walk = new RandomWalk();
    private final MemoryStore store = new MemoryStore();
    private final WatchRegistry watches = new WatchRegistry(store, () -> 0, Runnable::run);
    private GroupViewReader reader = new GroupViewReader();
    private CoordinatorApi.Subscription subscription;
    private long seed;
    private long index;
    private long now;
    private int checked;

    Run(long seed) {
      this.seed = seed;
      RoundId id = new RoundId(new UUID(0, 1), 1);
      Command bootstrap = new ClusterCommand.Found("c", 60_000, 5_000, List.of());
      write(
          StateMachine.apply(
              state(),
              TestCommands.round(id, 0, List.of(), List.of(CommandRequest.of(bootstrap)))));
      subscription = open(0);
      check();
    }

    private ClusterState state() {
      return walk.state();
    }

    private CoordinatorApi.Subscription open(long from) {
      return watches.openGroup("orders", from, "", reader, () -> true, this::state, now);
    }

    void perform(Action step) {
      switch (step) {
        case ROUND -> round();
        case ROUNDS -> rounds(60);
        case SINK_STALLS -> reader.capacity = 0;
        case SINK_TAKES_ONE -> acceptMessages(1);
        case SINK_TAKES_ALL -> acceptMessages(Integer.MAX_VALUE);
        case TIME_PASSES -> now += 600_000_000;
        case CLIENT_RESUMES -> resume();
        case CLIENT_BEGINS_ANEW -> restartWatch();
        case SNAPSHOT_INSTALLED -> installSnapshot();
      }
      pump();
    }

    private void pump() {
      watches.pump(state(), now);
      check();
    }

    /** Asserts that a newly completed view equals the group's current state. */
    private void check() {
      if (reader.views.size() > checked) {
        checked = reader.views.size();
        assertThat(reader.latest()).isEqualTo(View.of(state(), "orders"));
      }
    }

    private void round() {
      watches.add(write(walk.apply(++seed)).events());
    }

    private void rounds(int count) {
      for (int i = 0; i < count; i++) {
        round();
        if (i % 7 == 0) {
          pump();
        }
      }
    }

    private RoundResult write(RoundResult result) {
      store.write(
          1,
          ++index,
          result.touched(),
          result.events(),
          result.lasting(),
          state().cluster().compactedRevision());
      return result;
    }

    private void acceptMessages(int messages) {
      reader.capacity = messages;
      subscription.resume();
      check();
    }

    /** Breaks the stream, and resumes from the client's last complete view. */
    private void resume() {
      subscription.cancel();
      GroupViewReader before = reader;
      reader = GroupViewReader.resumingFrom(before);
      checked = reader.views.size();
      subscription = open(before.views.isEmpty() ? 0 : before.latest().revision() + 1);
      check();
    }

    private void restartWatch() {
      subscription.cancel();
      reader = new GroupViewReader();
      checked = 0;
      subscription = open(0);
      check();
    }

    /** Simulates a coordinator that missed some rounds and caught up by installing a snapshot. */
    private void installSnapshot() {
      for (int i = 0; i < 5; i++) {
        write(walk.apply(++seed));
      }
      watches.clearRecentEvents();
    }
  }
}
