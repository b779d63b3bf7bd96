package io.baton.agent.internal.watch;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.runtime.CallbackRun;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the latest snapshot to a listener, one at a time and in order. Snapshots that are
 * superseded while the listener is busy are dropped, so no queue grows. Submitting a snapshot never
 * blocks.
 */
final class ListenerMailbox {
  private final GroupListener listener;
  private final Executor threads;
  private final AsyncLog log;
  private @Nullable GroupSnapshot pending;
  private boolean delivering;
  private boolean closed;

  ListenerMailbox(GroupListener listener, Executor threads, AsyncLog log) {
    this.listener = listener;
    this.threads = threads;
    this.log = log;
  }

  /**
   * Submits a snapshot. If no thread is available, the snapshot waits for the next change or {@link
   * #retry}.
   */
  void changed(GroupSnapshot latest) {
    synchronized (this) {
      pending = latest;
    }
    retry();
  }

  /** Schedules the delivery of the pending snapshot, if a thread is available. */
  void retry() {
    synchronized (this) {
      if (delivering || closed || pending == null) {
        return;
      }
      delivering = true;
    }
    try {
      threads.execute(this::deliver);
    } catch (RuntimeException | Error e) {
      synchronized (this) {
        delivering = false;
      }
    }
  }

  synchronized void close() {
    closed = true;
  }

  private void deliver() {
    for (GroupSnapshot next = next(); next != null; next = next()) {
      try {
        listener.changed(next);
      } catch (Throwable e) { // Kotlin and Scala can throw undeclared checked exceptions
        log.error("a listener of group " + next.group() + " failed: " + CallbackRun.describe(e), e);
      }
    }
  }

  private synchronized @Nullable GroupSnapshot next() {
    GroupSnapshot next = closed ? null : pending;
    pending = null;
    delivering = next != null;
    return next;
  }
}
