package io.baton.agent.internal.concurrent;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes the lines of those who must not wait for a log: a full disk or a stopped terminal holds up
 * one thread that nothing depends on. Lines beyond the queue's bound are dropped and counted. To
 * write one neither blocks nor throws.
 */
public final class AsyncLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("io.baton.agent");
  private static final int LONGEST_QUEUE = 1_000;
  private static final int LAST_LINES_MILLIS = 500;

  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor lane;

  public AsyncLog(ThreadFactory threads) {
    lane =
        new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(LONGEST_QUEUE), threads);
    boolean unused = lane.prestartCoreThread();
  }

  public void info(String line) {
    write(Level.INFO, line, null);
  }

  public void warn(String line) {
    write(Level.WARN, line, null);
  }

  public void warn(String line, Throwable cause) {
    write(Level.WARN, line, cause);
  }

  public void error(String line) {
    write(Level.ERROR, line, null);
  }

  public void error(String line, Throwable cause) {
    write(Level.ERROR, line, cause);
  }

  private void write(Level level, String line, @Nullable Throwable cause) {
    try {
      write(() -> writeWhole(level, line, cause));
    } catch (RuntimeException | Error e) { // no memory for the line
      dropped.incrementAndGet();
    }
  }

  private static void writeWhole(Level level, String line, @Nullable Throwable cause) {
    try {
      writeNow(level, line, cause);
    } catch (Throwable e) { // a user's exception that can't describe itself
      writeNow(level, line, null);
    }
  }

  private static void writeNow(Level level, String line, @Nullable Throwable cause) {
    switch (level) {
      case ERROR -> LOG.error(line, cause);
      case WARN -> LOG.warn(line, cause);
      default -> LOG.info(line, cause);
    }
  }

  /** As above, for what takes more than a line. */
  void write(Runnable line) {
    try {
      lane.execute(() -> writeNow(line));
    } catch (RuntimeException | Error e) {
      dropped.incrementAndGet();
    }
  }

  private void writeNow(Runnable line) {
    try {
      long lost = dropped.getAndSet(0);
      if (lost > 0) {
        LOG.warn("{} lines could not be logged in time and are lost", lost);
      }
      line.run();
    } catch (Throwable e) { // a thread that it ended might have no successor
      dropped.incrementAndGet();
    }
  }

  long dropped() {
    return dropped.get();
  }

  /** Waits a moment for the lines that are queued now. */
  public void flush() {
    CountDownLatch written = new CountDownLatch(1);
    if (!lane.isShutdown()) {
      write(written::countDown);
      try {
        boolean unused = written.await(LAST_LINES_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits a moment for the last lines. */
  @Override
  public void close() {
    lane.shutdown();
    try {
      boolean unused = lane.awaitTermination(LAST_LINES_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
