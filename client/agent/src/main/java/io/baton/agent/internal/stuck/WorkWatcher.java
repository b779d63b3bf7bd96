package io.baton.agent.internal.stuck;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Samples the work of a runtime's groups once per second of real time. Thread-safe.
 *
 * <p>It has a thread of its own, which starts with the first work. That thread loads classes and
 * stops the JVM, so no renewal or stop may depend on it. It takes no lock that the application can
 * hold.
 */
public final class WorkWatcher implements AutoCloseable {
  private final AsyncLog log;
  private final Set<GroupWork> groups = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  public WorkWatcher(AsyncLog log) {
    this.log = log;
  }

  /** Watches a group. Returns false if the caller must try again, because no thread was started. */
  synchronized boolean add(GroupWork group) {
    try {
      groups.add(group);
      if (thread == null && !closed) {
        Thread started = RuntimeThreads.named("baton-work-watcher").newThread(this::run);
        started.start();
        thread = started;
      }
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  void remove(GroupWork group) {
    groups.remove(group);
  }

  /** Takes the next sample at once. */
  public void sampleNow() {
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!closed) {
      LockSupport.parkNanos(Silence.SAMPLE_INTERVAL.toNanos());
      Thread.interrupted(); // an interrupt would end every wait at once
      try {
        sample(System.nanoTime());
      } catch (OutOfMemoryError e) {
        // The next round tries again.
      }
    }
  }

  void sample(long nowNanos) {
    Inspection threads = new Inspection();
    for (GroupWork group : groups) {
      try {
        group.sample(nowNanos, threads);
      } catch (RuntimeException | LinkageError | StackOverflowError e) {
        log.error("unexpected error while watching the service's work; continuing", e);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    sampleNow();
  }
}
