package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.MemoryStore;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that many watches are served in slices. Each delivery takes a millisecond. */
final class WatchSlicesTest {
  private final StateFixture fixture = new StateFixture();
  private final Queue<Runnable> later = new ArrayDeque<>();
  private long nanos;
  private final WatchRegistry watches =
      new WatchRegistry(new MemoryStore(), () -> nanos, later::add);
  private final List<SlowSink> sinks = Stream.generate(this::watch).limit(20).toList();

  @Test
  void aRoundServesOnlyAFewWatchesItself() {
    long revision = change();
    assertThat(sinks).filteredOn(sink -> !sink.revisions.isEmpty()).hasSize(2);

    runLaterSlices();

    assertThat(sinks).allSatisfy(sink -> assertThat(sink.revisions).containsExactly(revision));
  }

  @Test
  void anEventDuringAPassReachesTheWatchesThatWereAlreadyServed() {
    long first = change();
    long second = change();
    assertThat(later).hasSize(1);

    runLaterSlices();

    assertThat(sinks).allSatisfy(sink -> assertThat(sink.revisions).containsExactly(first, second));
  }

  private long change() {
    fixture.open("agent-" + fixture.state().revision());
    watches.add(fixture.events());
    watches.pumpChanged(fixture.state(), nanos);
    return fixture.state().revision();
  }

  private void runLaterSlices() {
    while (!later.isEmpty()) {
      later.remove().run();
    }
  }

  private SlowSink watch() {
    SlowSink sink = new SlowSink();
    var _ = watches.open(0, "", sink, fixture::state, nanos);
    return sink;
  }

  private final class SlowSink implements CoordinatorApi.WatchSink {
    final List<Long> revisions = new ArrayList<>();

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void deliver(List<HistoryEvent> events, long revision) {
      nanos += TimeUnit.MILLISECONDS.toNanos(1);
      events.forEach(event -> revisions.add(event.revision()));
    }

    @Override
    public void compacted(long compactedRevision) {
      throw new AssertionError("nothing is compacted");
    }
  }
}
