package io.baton.agent.internal.concurrent;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.tls.TerminalText;
import java.util.concurrent.ThreadFactory;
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
  private static final Logger FAILURES = LoggerFactory.getLogger("io.baton.agent.failures");
  private static final int QUEUE_CAPACITY = 1_000;
  private static final int FLUSH_TIMEOUT_MILLIS = 500;

  private final LogQueue queue;

  public AsyncLog(ThreadFactory threads) {
    queue =
        new LogQueue(QUEUE_CAPACITY, threads) {
          @Override
          protected void reportDropped(String message) {
            LOG.warn(message);
          }
        };
    queue.keepThread();
  }

  public void info(String line) {
    write(Level.INFO, line, null);
  }

  public void info(String line, Throwable cause) {
    write(Level.INFO, line, cause);
  }

  public void warn(String line) {
    write(Level.WARN, line, null);
  }

  public void warn(String line, Throwable cause) {
    write(Level.WARN, line, cause);
  }

  /** Warns through the logger for outages, which {@code baton run} does not hide. */
  public void warnOfOutage(String line) {
    write(() -> LoggerFactory.getLogger("io.baton.agent.outages").warn(line));
  }

  /**
   * Logs an exception of which the cluster gets only a summary. {@code baton run} does not hide
   * this logger.
   */
  public void failure(String line, Throwable cause) {
    write(FAILURES, Level.WARN, line, cause);
  }

  public void error(String line) {
    write(Level.ERROR, line, null);
  }

  public void error(String line, Throwable cause) {
    write(Level.ERROR, line, cause);
  }

  private void write(Level level, String line, @Nullable Throwable cause) {
    write(LOG, level, line, cause);
  }

  private void write(Logger logger, Level level, String line, @Nullable Throwable cause) {
    try {
      if (level != Level.INFO || logger.isInfoEnabled()) { // saves waking the thread
        write(() -> writeWithFallback(logger, level, TerminalText.escape(line), cause));
      }
    } catch (RuntimeException | Error e) { // out of memory
      queue.countDropped(1);
    }
  }

  private static void writeWithFallback(
      Logger logger, Level level, String line, @Nullable Throwable cause) {
    try {
      writeNow(logger, level, line, cause);
    } catch (Throwable e) { // a user exception that throws when it is printed
      writeNow(logger, level, line, null);
    }
  }

  private static void writeNow(Logger logger, Level level, String line, @Nullable Throwable cause) {
    switch (level) {
      case ERROR -> logger.error(line, cause);
      case WARN -> logger.warn(line, cause);
      default -> logger.info(line, cause);
    }
  }

  /** Queues an arbitrary action for the logging thread, or drops it if the queue is full. */
  void write(Runnable line) {
    queue.submit(line);
  }

  long dropped() {
    return queue.dropped();
  }

  /** Waits briefly for the lines that are queued here or in the {@link BackgroundLog}. */
  public void flush() {
    queue.flush(FLUSH_TIMEOUT_MILLIS);
    BackgroundLog.flush();
  }

  /** Lets the thread exit, and waits briefly for the queued lines to be written. */
  @Override
  public void close() {
    queue.releaseThread();
    flush();
  }
}
