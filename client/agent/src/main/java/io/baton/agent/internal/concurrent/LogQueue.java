package io.baton.agent.internal.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs log statements in order on a background thread, so that a full pipe or a blocked appender
 * stalls only that thread. Statements that overflow the bounded queue are dropped and counted.
 * Thread-safe.
 *
 * <p>The guard and the crash witness use this class too, so it needs only {@code java.base}, and
 * has no lambdas.
 */
public abstract class LogQueue {
  private final Deque<Runnable> statements = new ArrayDeque<>();
  private final int capacity;
  private final ThreadFactory threads;
  private @Nullable Thread writer;
  private boolean keepsThread;
  private long accepted;
  private long finished;
  private long dropped;

  /** Creates a queue whose thread runs only while there is something to write. */
  protected LogQueue(int capacity, ThreadFactory threads) {
    this.capacity = capacity;
    this.threads = threads;
  }

  /** Writes a line about dropped lines. This is called on the queue's thread. */
  protected abstract void reportDropped(String message);

  /** Starts the thread in advance, because the machine may be unable to start one later. */
  public final synchronized void keepThread() {
    keepsThread = true;
    startThread();
  }

  /** Lets the thread exit whenever the queue is empty. */
  public final synchronized void releaseThread() {
    keepsThread = false;
    notifyAll();
  }

  /** Queues a statement, or drops it if the queue is full. Never blocks or throws. */
  public final synchronized void submit(Runnable statement) {
    if (statements.size() == capacity) {
      dropped++;
      return;
    }
    try {
      statements.add(statement);
      accepted++;
      notifyAll();
      startThread();
    } catch (RuntimeException | Error noMemoryOrThread) {
      // The next statement tries again to start the thread.
    }
  }

  /** Counts lines that were lost before they reached the queue. */
  public final synchronized void countDropped(long lines) {
    dropped += lines;
  }

  final synchronized long dropped() {
    return dropped;
  }

  /** Waits until the statements that are queued now have run. Returns false after the timeout. */
  public final synchronized boolean flush(long timeoutMillis) {
    long target = accepted;
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    try {
      while (finished < target && writer != null && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return finished >= target;
  }

  private synchronized void startThread() {
    Thread thread = writer == null ? threads.newThread(new Writer()) : null;
    if (thread != null) { // a factory may refuse
      thread.start();
      writer = thread;
    }
  }

  /** Returns the next statement, or null if the thread must exit. */
  private synchronized @Nullable Runnable take() {
    while (statements.isEmpty() && keepsThread) {
      try {
        wait();
      } catch (InterruptedException byAnAppender) {
        // Only releaseThread ends this thread.
      }
    }
    if (statements.isEmpty()) {
      writer = null;
    }
    return statements.poll();
  }

  private synchronized long takeDropped() {
    long count = dropped;
    dropped = 0;
    return count;
  }

  private synchronized void finish() {
    finished++;
    notifyAll();
  }

  private final class Writer implements Runnable {
    @Override
    public void run() {
      for (Runnable statement = take(); statement != null; statement = take()) {
        long lost = takeDropped();
        try {
          if (lost > 0) {
            reportDropped("dropped " + lost + " log lines because logging could not keep up");
            lost = 0;
          }
          statement.run();
        } catch (Throwable e) { // keep this thread alive: starting a new one might fail
          countDropped(lost + 1);
        }
        finish();
      }
    }
  }
}
