package io.baton.agent.internal.watch;

import io.baton.agent.internal.runtime.LatestValueMailbox;
import io.baton.agent.internal.runtime.SharedRuntime;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a watch's listener and its subscriber on another thread, one call at a time. Guarded by the
 * watch's monitor.
 */
final class WatchNotifier {
  private final GroupListener listener;
  private final LatestValueMailbox<Runnable> mailbox;
  private final @Nullable UpdateFeed updates;
  private GroupSnapshot view;
  private Map<String, Long> joinRevisions = Map.of();
  private boolean current = true;

  WatchNotifier(WatchSettings settings, SharedRuntime runtime) {
    String group = settings.group();
    Consumer<GroupUpdate> subscriber = settings.subscriber();
    LatestValueMailbox<Runnable> calls =
        new LatestValueMailbox<>(
            "a listener", (unused, call) -> call.run(), runtime.observers(), runtime.log());
    this.listener = settings.listener();
    this.mailbox = calls;
    this.view = GroupSnapshot.unknown(group);
    this.updates =
        subscriber == null
            ? null
            : new UpdateFeed(group, subscriber, call -> calls.changed(group + " (updates)", call));
  }

  void onView(GroupSnapshot next, Supplier<Map<String, Long>> nextJoinRevisions) {
    mailbox.changed(next.group(), () -> listener.changed(next));
    if (updates != null) {
      joinRevisions = nextJoinRevisions.get();
      view = next;
      updates.offer(view, joinRevisions, current);
    }
  }

  void onConnection(boolean connected) {
    mailbox.changed(view.group() + " (connection)", () -> listener.connectionChanged(connected));
    current = connected;
    if (updates != null) {
      updates.offer(view, joinRevisions, current);
    }
  }

  /** Retries a call for which no thread was available. */
  void retry() {
    mailbox.retry();
  }

  /** Starts no further call. Thread-safe. */
  void close() {
    mailbox.close();
  }
}
