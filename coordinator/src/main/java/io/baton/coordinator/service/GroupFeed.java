package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Delivers a group's view to one watch, followed by the changes to it. <p>The feed buffers nothing for a slow reader. It stores only a position in the history and, while it delivers a snapshot, a position in the state. The events after its position identify the slots and members that changed, and their values are read from the current state. Changes that a slow reader missed are therefore merged into one update.
 */
final class GroupFeed implements WatchRegistry.Cursor {
  /**
   * Limits the work per call of {@link #pump}, so that one watch cannot monopolize the core thread.
   */
  private static final int STEPS_A_PUMP = 10;

  private static final long BOOKMARK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String group;
  private final CoordinatorApi.GroupSink sink;
  private final LongFunction<List<HistoryEvent>> historyFrom;
  private final BooleanSupplier leaderKnown;
  private final GroupViewCursor walk;
  private boolean walking;
  private boolean begun;

  /**
   * Whether the updates delivered so far do not yet form a complete view.
   */
  private boolean unfinished;

  /**
   * The revision of the first event that has not been processed.
   */
  private long next;

  private long lastNanos;
  private boolean ended;

  /**
   * Creates a feed.
   * @param from the revision of the first change to deliver, or 0 to start with a snapshot
   * @param historyFrom returns a batch of events in order, starting at a revision; an empty batch means that there are no more events yet
   */
  GroupFeed(
      String group,
      long from,
      CoordinatorApi.GroupSink sink,
      LongFunction<List<HistoryEvent>> historyFrom,
      BooleanSupplier leaderKnown,
      long nowNanos) {
    this.group = group;
    this.next = from;
    this.sink = sink;
    this.historyFrom = historyFrom;
    this.leaderKnown = leaderKnown;
    this.walk = new GroupViewCursor(group);
    this.walking = from == 0;
    this.lastNanos = nowNanos - BOOKMARK_NANOS;
  }

  @Override
  public boolean pump(ClusterState state, long nowNanos) {
    for (int step = 0; step < STEPS_A_PUMP && isBehind(state) && isWanted(); step++) {
      if (isTooLate(state)) {
        end();
        sink.compacted(state.cluster().compactedRevision());
        return false;
      }
      if (walking) {
        walkOn(state, nowNanos);
      } else {
        goOn(state, nowNanos);
      }
    }
    boolean due = unfinished || nowNanos - lastNanos >= BOOKMARK_NANOS;
    if (due && !isBehind(state) && isWanted()) {
      deliver(new GroupViewUpdate.Bookmark(state.revision(), leaderKnown.getAsBoolean()), nowNanos);
      unfinished = false;
    }
    return !ended;
  }

  private boolean isWanted() {
    return !ended && sink.ready();
  }

  /**
   * Returns whether there is anything to deliver. A snapshot is not delivered until the cluster is bootstrapped.
   */
  private boolean isBehind(ClusterState state) {
    return walking ? !state.cluster().id().isEmpty() : next <= state.revision();
  }

  private boolean isTooLate(ClusterState state) {
    return (begun || !walking) && next <= state.cluster().compactedRevision();
  }

  private void walkOn(ClusterState state, long nowNanos) {
    boolean begins = !begun;
    if (begins) {
      begun = true;
      next = state.revision() + 1;
    }
    GroupViewUpdate.Things part = walk.next(state);
    walking = !walk.ended();
    unfinished = isBehind(state);
    String cluster = begins ? state.cluster().id() : "";
    deliver(
        new GroupViewUpdate.Snapshot(state.revision(), unfinished, begins, cluster, part),
        nowNanos);
  }

  private void goOn(ClusterState state, long nowNanos) {
    List<HistoryEvent> events = historyFrom.apply(next);
    long reached = events.isEmpty() ? state.revision() : events.get(events.size() - 1).revision();
    next = reached + 1;
    boolean more = isBehind(state);
    List<GroupViewUpdate.Update> parts = new AffectedParts(state, group, events).news(more);
    for (GroupViewUpdate.Update part : parts) {
      unfinished = part.more();
      deliver(part, nowNanos);
    }
  }

  private void deliver(GroupViewUpdate news, long nowNanos) {
    if (!ended) {
      lastNanos = nowNanos;
      sink.deliver(news);
    }
  }

  @Override
  public void end() {
    ended = true;
  }
}
