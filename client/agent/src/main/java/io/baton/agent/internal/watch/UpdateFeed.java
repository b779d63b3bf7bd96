package io.baton.agent.internal.watch;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Turns a watch's views into updates for one subscriber. The differences are computed at delivery,
 * so they are complete even if views were skipped, or if the subscriber has thrown. Thread-safe.
 */
public final class UpdateFeed {
  /** Beyond this, the feed of a blocked subscriber stops growing, and compares everything later. */
  private static final int MAX_TOUCHED = 10_000;

  private final Consumer<GroupUpdate> subscriber;
  private final Executor deliveries;
  private GroupUpdate delivered;
  private GroupSnapshot snapshot;
  private Map<String, Long> joinRevisions = Map.of();
  private boolean current = true;
  private Set<String> touchedMembers = new HashSet<>();
  private Set<Integer> touchedSlots = new HashSet<>();
  private boolean allTouched;
  private boolean pending;

  /**
   * Creates a feed.
   *
   * @param deliveries runs one delivery at a time, and may skip all but the latest
   */
  public UpdateFeed(String group, Consumer<GroupUpdate> subscriber, Executor deliveries) {
    this.subscriber = subscriber;
    this.deliveries = deliveries;
    this.delivered = GroupUpdate.unknown(group);
    this.snapshot = delivered.snapshot();
  }

  public void offer(AssembledView view) {
    synchronized (this) {
      snapshot = view.snapshot();
      joinRevisions = view.joinRevisions();
      allTouched |= touchedMembers.size() > MAX_TOUCHED;
      if (!allTouched) {
        touchedMembers.addAll(view.touchedMembers());
        touchedSlots.addAll(view.touchedSlots());
      }
      pending = true;
    }
    deliveries.execute(this::deliver);
  }

  /** Offers a view that may differ anywhere from the previous one. */
  void offer(GroupSnapshot next, Map<String, Long> nextJoinRevisions) {
    synchronized (this) {
      snapshot = next;
      joinRevisions = nextJoinRevisions;
      allTouched = true;
      pending = true;
    }
    deliveries.execute(this::deliver);
  }

  /** Tells the subscriber that its view has become stale, or current again. */
  public void setCurrent(boolean value) {
    synchronized (this) {
      current = value;
      pending = true;
    }
    deliveries.execute(this::deliver);
  }

  /** Repeats the changes of a call that has thrown, if no later update has done so. */
  void retry() {
    synchronized (this) {
      if (!pending) {
        return;
      }
    }
    deliveries.execute(this::deliver);
  }

  private void deliver() {
    GroupUpdate before;
    GroupUpdate update;
    synchronized (this) {
      if (!pending) {
        return;
      }
      before = delivered;
      update =
          allTouched
              ? before.next(snapshot, joinRevisions, current)
              : before.next(snapshot, joinRevisions, current, touchedMembers, touchedSlots);
      touchedMembers = new HashSet<>();
      touchedSlots = new HashSet<>();
      delivered = update;
      allTouched = false;
      pending = false;
    }
    try {
      subscriber.accept(update);
    } catch (Throwable e) {
      synchronized (this) {
        delivered = before;
        allTouched = true;
        pending = true;
      }
      throw e;
    }
  }
}
