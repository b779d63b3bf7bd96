package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the open watches, and delivers every matching event to each of them exactly once and in
 * order (guarantee 6). A watch stores only its position in the history, so a slow watch uses no
 * extra memory. A watch whose position has been compacted fails with COMPACTED.
 *
 * <p>Deliveries take place in short slices, so that many watches delay no renewal. Events that
 * occur meanwhile are delivered together in the next pass over the watches.
 */
public final class WatchRegistry {
  private static final int MAX_RECENT_EVENTS = 2_000;
  private static final int MAX_BATCH_EVENTS = 200;
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** Ticks can be a millisecond apart, which is too often to visit more watches than this. */
  private static final int MAX_WATCHES_PER_TICK = 256;

  private static final long SWEEP_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EventStore store;
  private final Ticker ticker;
  private final Executor laterSlices;
  private final WatchTopics watches = new WatchTopics();
  private final GroupChangeCache groupChanges = new GroupChangeCache(this::read);

  /**
   * The newest events, without gaps. Watches that keep up are served from here and never read the
   * disk.
   */
  private final ArrayDeque<HistoryEvent> recent = new ArrayDeque<>();

  private long lastPumpNanos;

  /** The watches that the current pass has yet to visit. */
  private final ArrayDeque<Cursor> pass = new ArrayDeque<>();

  /** Whether the next pass is a sweep, which visits all watches. */
  private boolean sweepDue;

  private long lastSweepNanos;

  /** The state for the slice that is queued, or null if none is. */
  private @Nullable ClusterState queuedState;

  /** The position of an event watch or a group watch in the history. */
  abstract static class Cursor {
    /** The watched group, or an empty string for a watch of all events. */
    final String group;

    /** The revision of the first event that has not been processed. */
    long nextRevision;

    boolean ended;

    Cursor(String group, long nextRevision) {
      this.group = group;
      this.nextRevision = nextRevision;
    }

    /**
     * Skips the events after one revision, up to and including another, none of which concerns this
     * watch. Does nothing if the watch has yet to read an earlier event.
     */
    final void skip(long afterRevision, long throughRevision) {
      if (nextRevision > afterRevision) {
        nextRevision = Math.max(nextRevision, throughRevision + 1);
      }
    }

    /**
     * Delivers the available updates for as long as the sink is ready.
     *
     * @return false if the watch has ended
     */
    abstract boolean pump(ClusterState state, long nowNanos);

    /** Stops all further delivery. */
    final void end() {
      ended = true;
    }
  }

  /**
   * Creates a registry without watches.
   *
   * @param laterSlices runs a task on the core thread once more urgent work is done
   */
  public WatchRegistry(EventStore store, Ticker ticker, Executor laterSlices) {
    this.store = store;
    this.ticker = ticker;
    this.laterSlices = laterSlices;
    this.lastSweepNanos = ticker.nanos();
  }

  /**
   * Starts an event watch. The sink is sent its position immediately, so that the client can resume
   * the watch even if no event has arrived yet.
   *
   * @param from the revision of the first event to deliver, or 0 to start with the next event
   */
  public CoordinatorApi.Subscription open(
      long from,
      String group,
      CoordinatorApi.WatchSink sink,
      Supplier<ClusterState> state,
      long now) {
    Watch watch =
        new Watch(
            from == 0 ? state.get().revision() + 1 : from, group, sink, now - HEARTBEAT_NANOS);
    return begin(watch, state, now);
  }

  /**
   * Starts a group watch.
   *
   * @param from the revision of the first change to deliver, or 0 to start with a snapshot
   */
  public CoordinatorApi.Subscription openGroup(
      String group,
      long from,
      String clusterId,
      CoordinatorApi.GroupSink sink,
      BooleanSupplier leaderKnown,
      Supplier<ClusterState> state,
      long now) {
    return begin(
        new GroupFeed(group, from, clusterId, sink, groupChanges, leaderKnown, now), state, now);
  }

  private CoordinatorApi.Subscription begin(Cursor watch, Supplier<ClusterState> state, long now) {
    watches.add(watch, state.get().revision());
    pump(watch, state.get(), now);
    return new CoordinatorApi.Subscription() {
      @Override
      public void cancel() {
        watch.end();
        watches.remove(watch);
      }

      @Override
      public void resume() {
        pump(watch, state.get(), lastPumpNanos);
      }
    };
  }

  /** Adds the events of an applied round to the cache of recent events. */
  public void add(List<HistoryEvent> events) {
    for (HistoryEvent event : events) {
      watches.onEvent(event);
      recent.addLast(event);
      if (recent.size() > MAX_RECENT_EVENTS) {
        recent.removeFirst();
      }
    }
  }

  public int size() {
    return watches.size();
  }

  /**
   * Clears the cache of recent events. Called when a snapshot replaces the state, since the cache
   * would otherwise have a gap.
   */
  public void clearRecentEvents() {
    recent.clear();
  }

  /** Delivers pending updates to every watch that is ready, and heartbeats to the idle ones. */
  public void pump(ClusterState state, long nowNanos) {
    if (size() <= MAX_WATCHES_PER_TICK || nowNanos - lastSweepNanos >= SWEEP_INTERVAL_NANOS) {
      sweepDue = true;
      lastSweepNanos = nowNanos;
    }
    pumpChanged(state, nowNanos);
  }

  /** Delivers pending updates to the watches that the latest events concern. */
  public void pumpChanged(ClusterState state, long nowNanos) {
    if (queuedState == null) {
      runSlice(state, nowNanos);
    } else {
      queuedState = state;
    }
  }

  private void runSlice(ClusterState state, long nowNanos) {
    queuedState = null;
    if (pass.isEmpty()) {
      pass.addAll(sweepDue ? watches.takeAll() : watches.takeChanged());
      sweepDue = false;
    }
    long startNanos = ticker.nanos();
    for (long nanos = 0;
        nanos < SLICE_NANOS && !pass.isEmpty();
        nanos = ticker.nanos() - startNanos) {
      pump(pass.remove(), state, nowNanos);
    }
    if (!pass.isEmpty() || sweepDue || watches.hasChanged()) {
      queuedState = state;
      laterSlices.execute(() -> runSlice(Objects.requireNonNull(queuedState), ticker.nanos()));
    }
  }

  private void pump(Cursor watch, ClusterState state, long nowNanos) {
    lastPumpNanos = nowNanos;
    if (!watch.pump(state, nowNanos)) {
      watches.remove(watch);
    }
  }

  private List<HistoryEvent> read(long from) {
    HistoryEvent oldest = recent.peekFirst();
    if (oldest == null || from < oldest.revision()) {
      return store.eventsFrom(from, MAX_BATCH_EVENTS);
    }
    List<HistoryEvent> events = new ArrayList<>();
    for (Iterator<HistoryEvent> newestFirst = recent.descendingIterator();
        newestFirst.hasNext(); ) {
      HistoryEvent event = newestFirst.next();
      if (event.revision() < from) {
        break;
      }
      events.add(event);
    }
    Collections.reverse(events);
    return events.subList(0, Math.min(MAX_BATCH_EVENTS, events.size()));
  }

  private final class Watch extends Cursor {
    private final CoordinatorApi.WatchSink sink;
    private long lastDeliveryNanos;

    Watch(long nextRevision, String group, CoordinatorApi.WatchSink sink, long nowNanos) {
      super(group, nextRevision);
      this.sink = sink;
      this.lastDeliveryNanos = nowNanos;
    }

    @Override
    boolean pump(ClusterState state, long nowNanos) {
      while (!ended && nextRevision <= state.revision() && sink.isReady()) {
        if (nextRevision <= state.cluster().compactedRevision()) {
          end();
          sink.compacted(state.cluster().compactedRevision());
          return false;
        }
        List<HistoryEvent> batch = read(nextRevision);
        long reached = batch.isEmpty() ? state.revision() : batch.get(batch.size() - 1).revision();
        nextRevision = reached + 1;
        deliver(batch, reached, nowNanos);
      }
      boolean caughtUp = nextRevision > state.revision();
      if (caughtUp && !ended && nowNanos - lastDeliveryNanos >= HEARTBEAT_NANOS && sink.isReady()) {
        lastDeliveryNanos = nowNanos;
        sink.deliver(List.of(), state.revision());
      }
      return !ended;
    }

    private void deliver(List<HistoryEvent> batch, long reached, long nowNanos) {
      List<HistoryEvent> matching =
          group.isEmpty() ? batch : batch.stream().filter(e -> e.group().equals(group)).toList();
      if (!matching.isEmpty()) {
        lastDeliveryNanos = nowNanos;
        sink.deliver(matching, reached);
      }
    }
  }
}
