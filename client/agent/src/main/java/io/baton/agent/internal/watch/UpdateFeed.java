package io.baton.agent.internal.watch;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Turns a watch's views into updates for one subscriber. The differences are computed at delivery,
 * so they are complete even if views were skipped, or if the subscriber has thrown. Thread-safe.
 */
final class UpdateFeed {
  private final Consumer<GroupUpdate> subscriber;
  private final Executor deliveries;
  private volatile GroupUpdate delivered;

  /**
   * Creates a feed.
   *
   * @param deliveries runs one delivery at a time, and may skip all but the latest
   */
  UpdateFeed(String group, Consumer<GroupUpdate> subscriber, Executor deliveries) {
    this.subscriber = subscriber;
    this.deliveries = deliveries;
    this.delivered = GroupUpdate.unknown(group);
  }

  void offer(GroupSnapshot snapshot, Map<String, Long> joinRevisions, boolean current) {
    deliveries.execute(
        () -> {
          GroupUpdate before = delivered;
          delivered = before.next(snapshot, joinRevisions, current);
          try {
            subscriber.accept(delivered);
          } catch (Throwable e) {
            delivered = before;
            throw e;
          }
        });
  }
}
