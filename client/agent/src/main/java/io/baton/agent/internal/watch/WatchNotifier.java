package io.baton.agent.internal.watch;

import io.baton.agent.internal.base.LatestValueMailbox;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupUpdate;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a watch's listener and its subscriber on another thread, one call at a time. Guarded by the
 * monitor of the watch's stream.
 */
final class WatchNotifier {
  private static final long REPEAT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final GroupListener listener;
  private final LatestValueMailbox<Runnable> mailbox;
  private final @Nullable UpdateFeed updates;
  private final String group;
  private final String updatesKey;
  private long lastRepeatNanos = System.nanoTime();

  WatchNotifier(WatchSettings settings, RuntimeServices runtime) {
    this.group = settings.group();
    Consumer<GroupUpdate> subscriber = settings.subscriber();
    LatestValueMailbox<Runnable> calls =
        new LatestValueMailbox<>(
            "a listener", (_, call) -> call.run(), runtime.observers(), runtime.log());
    this.updatesKey = group + " (updates)";
    this.listener = settings.listener();
    this.mailbox = calls;
    this.updates =
        subscriber == null
            ? null
            : new UpdateFeed(group, subscriber, call -> calls.changed(updatesKey, call));
  }

  /** Queues a view, and returns the task that makes the calls. {@link #retry} makes them too. */
  Runnable onView(AssembledView next) {
    if (updates != null) {
      mailbox.put(updatesKey, updates.queue(next));
    }
    mailbox.put(group, () -> listener.changed(next.snapshot()));
    return mailbox::deliverOnThisThread;
  }

  void onConnection(boolean connected) {
    mailbox.changed(group + " (connection)", () -> listener.connectionChanged(connected));
    if (updates != null) {
      updates.setCurrent(connected);
    }
  }

  /** Retries a call for which no thread was available, and now and then one that has thrown. */
  void retry() {
    if (updates != null && System.nanoTime() - lastRepeatNanos >= REPEAT_INTERVAL_NANOS) {
      lastRepeatNanos = System.nanoTime();
      updates.retry();
    }
    mailbox.retry();
  }

  /** Starts no further call. Thread-safe. */
  void close() {
    mailbox.close();
  }
}
