package io.baton.agent.internal.concurrent;

import io.baton.tls.TerminalText;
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
 * Logs on a background thread, for callers that must not block. A full disk or a stopped terminal
 * stalls only that thread. Lines that overflow the bounded queue are dropped and counted. Logging
 * never blocks or throws.
 */
public final class AsyncLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("io.baton.agent");
  private static final int QUEUE_CAPACITY = 1_000;
  private static final int FLUSH_TIMEOUT_MILLIS = 500;

  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor executor;

  public AsyncLog(ThreadFactory threads) {
    executor =
        new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUE_CAPACITY), threads);
    boolean unused = executor.prestartCoreThread();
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
      write(() -> writeWithFallback(level, TerminalText.escape(line), cause));
    } catch (RuntimeException | Error e) { // out of memory
      dropped.incrementAndGet();
    }
  }

  private static void writeWithFallback(Level level, String line, @Nullable Throwable cause) {
    try {
      writeNow(level, line, cause);
    } catch (Throwable e) { // a user exception that throws when it is printed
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

  /** Queues an arbitrary action for the logging thread, or drops it if the queue is full. */
  void write(Runnable line) {
    try {
      executor.execute(() -> writeNow(line));
    } catch (RuntimeException | Error e) {
      dropped.incrementAndGet();
    }
  }

  private void writeNow(Runnable line) {
    try {
      long lost = dropped.getAndSet(0);
      if (lost > 0) {
        LOG.warn("dropped {} log lines because logging could not keep up", lost);
      }
      line.run();
    } catch (Throwable e) { // keep this thread alive: starting a new one might fail
      dropped.incrementAndGet();
    }
  }

  long dropped() {
    return dropped.get();
  }

  /** Waits briefly for the lines that are currently queued to be written. */
  public void flush() {
    CountDownLatch written = new CountDownLatch(1);
    if (!executor.isShutdown()) {
      write(written::countDown);
      try {
        boolean unused = written.await(FLUSH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Stops accepting lines, and waits briefly for the queued ones to be written. */
  @Override
  public void close() {
    executor.shutdown();
    try {
      boolean unused = executor.awaitTermination(FLUSH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
