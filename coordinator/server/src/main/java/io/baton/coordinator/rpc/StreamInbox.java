package io.baton.coordinator.rpc;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of one stream to the core thread, in order. The network thread reads a
 * bounded number of bytes ahead, so the two threads do not wake each other for every message.
 * Beyond that, flow control slows the sender. A stream has at most one task in the core's queue.
 *
 * <p>The handler of a message calls {@link #done} when the next one may run, at once or later.
 */
final class StreamInbox {
  static final int MAX_BYTES = 16 * 1024;

  /** Other streams get their turn after this many messages. */
  static final int MAX_BATCH = 64;

  /** What a message occupies besides its content. */
  private static final int OVERHEAD_BYTES = 32;

  private final CoreQueue core;
  private final Runnable requestMessage;
  private final Runnable onOverload;

  // Guarded by this object's monitor.
  private final Queue<Entry> entries = new ArrayDeque<>();
  private int bytes;
  private boolean readingPaused;
  private boolean idle = true;

  // Owned by the core thread.
  private boolean handling;
  private boolean done;

  private record Entry(Runnable handler, int bytes) {}

  /**
   * Creates an empty inbox.
   *
   * @param requestMessage asks the transport for one more message; called on either thread
   * @param onOverload called if the core's queue is full, after which no handler runs
   */
  StreamInbox(CoreQueue core, Runnable requestMessage, Runnable onOverload) {
    this.core = core;
    this.requestMessage = requestMessage;
    this.onOverload = onOverload;
  }

  /**
   * Queues the handlers of one message of the transport, which has the given size. There is at
   * least one. Called on the network thread.
   */
  void add(List<Runnable> handlers, int size) {
    int share = size / handlers.size() + OVERHEAD_BYTES;
    boolean wake;
    boolean full;
    synchronized (this) {
      handlers.forEach(handler -> entries.add(new Entry(handler, share)));
      bytes += share * handlers.size();
      full = bytes >= MAX_BYTES;
      readingPaused = full;
      wake = idle;
      idle = false;
    }
    if (wake) {
      schedule();
    }
    if (!full) {
      requestMessage.run();
    }
  }

  /** Allows the next handler to run, but never within this call. Called on the core thread. */
  void done() {
    done = true;
    if (!handling) {
      schedule();
    }
  }

  private void schedule() {
    if (!core.offer(this::handleBatch)) {
      onOverload.run();
    }
  }

  private void handleBatch() {
    for (int i = 0; i < MAX_BATCH; i++) {
      Runnable handler = take();
      if (handler == null) {
        resumeReading();
        return;
      }
      done = false;
      handling = true;
      handler.run();
      handling = false;
      if (!done) {
        return;
      }
    }
    schedule();
  }

  private synchronized @Nullable Runnable take() {
    Entry next = entries.poll();
    if (next == null) {
      idle = true;
      return null;
    }
    bytes -= next.bytes();
    return next.handler();
  }

  private void resumeReading() {
    synchronized (this) {
      if (!readingPaused || !entries.isEmpty()) {
        return;
      }
      readingPaused = false;
    }
    requestMessage.run();
  }
}
