package io.baton.agent.internal.base;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the latest view of each group to one observer or listener, one at a time and in order.
 * Views that are superseded while the receiver is busy are dropped, so a blocked receiver occupies
 * one thread and no queue grows. Submitting a view never blocks. Thread-safe.
 *
 * @param <V> the type of a group's view
 */
public final class LatestValueMailbox<V> {
  private static final long REDELIVERY_NANOS = 1_000_000_000;

  private final String description;
  private final BiConsumer<String, V> receiver;
  private final Executor threads;
  private final AsyncLog log;
  private final Map<String, V> pending = new LinkedHashMap<>();
  private boolean delivering;
  private boolean closed;

  /**
   * Creates an empty mailbox.
   *
   * @param description the receiver's name in the log, such as "an observer"
   * @param receiver the callback, which is passed a group's name and its view
   */
  public LatestValueMailbox(
      String description, BiConsumer<String, V> receiver, Executor threads, AsyncLog log) {
    this.description = description;
    this.receiver = receiver;
    this.threads = threads;
    this.log = log;
  }

  /**
   * Submits a view. If no thread is available, the view waits for the next change or {@link
   * #retry}.
   */
  public void changed(String group, V view) {
    put(group, view);
    var _ = retry();
  }

  /** Submits a view, but leaves the start of its delivery to the caller. */
  public void put(String group, V view) {
    synchronized (pending) {
      pending.put(group, view);
    }
  }

  /** Delivers the pending views, unless another thread is doing so. May block. */
  public void deliverOnThisThread() {
    if (beginDelivery()) {
      deliver();
    }
  }

  private boolean beginDelivery() {
    synchronized (pending) {
      boolean begins = !delivering && !closed && !pending.isEmpty();
      delivering |= begins;
      return begins;
    }
  }

  /**
   * Schedules the delivery of pending views. Returns false if there still is no thread available.
   */
  public boolean retry() {
    if (!beginDelivery()) {
      return true;
    }
    try {
      threads.execute(this::deliver);
      return true;
    } catch (RuntimeException | Error e) {
      synchronized (pending) {
        delivering = false;
      }
      return false;
    }
  }

  /** Stops further deliveries. Does not wait for a call that is in progress. */
  public void close() {
    synchronized (pending) {
      closed = true;
    }
  }

  private void deliver() {
    while (true) {
      try {
        deliverPending();
        return;
      } catch (OutOfMemoryError e) {
        InternalErrors.pause();
      }
    }
  }

  /**
   * Repeats a call that runs out of memory, because no later change may come to correct the
   * receiver.
   */
  private void deliver(String group, V view) {
    while (true) {
      try {
        receiver.accept(group, view);
        return;
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(REDELIVERY_NANOS);
        synchronized (pending) {
          if (closed || pending.containsKey(group)) {
            throw e;
          }
        }
      }
    }
  }

  private void deliverPending() {
    for (Map.Entry<String, V> view = next(); view != null; view = next()) {
      try {
        deliver(view.getKey(), view.getValue());
      } catch (Throwable e) { // Kotlin and Scala can throw undeclared checked exceptions
        log.error(
            description + " of group " + view.getKey() + " failed: " + InternalErrors.describe(e),
            e);
      }
    }
  }

  private Map.@Nullable Entry<String, V> next() {
    synchronized (pending) {
      delivering = !closed && !pending.isEmpty();
      if (!delivering) {
        return null;
      }
      String group = pending.keySet().iterator().next();
      Map.Entry<String, V> view = Map.entry(group, Objects.requireNonNull(pending.get(group)));
      pending.remove(group);
      return view;
    }
  }
}
