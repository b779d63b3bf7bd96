package io.baton.agent.internal.watch;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.runtime.CallbackRun;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tells a listener the latest picture, one at a time and in order; pictures that were overtaken
 * while it was busy are left out, so that nothing grows. Telling never blocks who tells.
 */
final class ListenerMailbox {
  private final GroupListener listener;
  private final Executor threads;
  private final AsyncLog log;
  private @Nullable GroupSnapshot untold;
  private boolean telling;
  private boolean closed;

  ListenerMailbox(GroupListener listener, Executor threads, AsyncLog log) {
    this.listener = listener;
    this.threads = threads;
    this.log = log;
  }

  /** Without a thread to tell it, the picture waits for the next change, or a {@link #retry}. */
  void changed(GroupSnapshot latest) {
    synchronized (this) {
      untold = latest;
    }
    retry();
  }

  /** Has told what waits, if there is a thread for it. */
  void retry() {
    synchronized (this) {
      if (telling || closed || untold == null) {
        return;
      }
      telling = true;
    }
    try {
      threads.execute(this::tell);
    } catch (RuntimeException | Error e) {
      synchronized (this) {
        telling = false;
      }
    }
  }

  synchronized void close() {
    closed = true;
  }

  private void tell() {
    for (GroupSnapshot next = next(); next != null; next = next()) {
      try {
        listener.changed(next);
      } catch (Throwable e) { // Kotlin and Scala throw checked exceptions undeclared
        log.error("a listener to group " + next.group() + " failed: " + CallbackRun.describe(e), e);
      }
    }
  }

  private synchronized @Nullable GroupSnapshot next() {
    GroupSnapshot next = closed ? null : untold;
    untold = null;
    telling = next != null;
    return next;
  }
}
