package io.baton.agent.runtime;

import io.baton.agent.internal.concurrent.LogQueue;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Runs log statements on a background thread, for code that must not wait for the log, such as code
 * that stops work. An appender blocks if its pipe is full, or if a stuck thread holds its lock.
 *
 * <pre>{@code
 * BackgroundLog.submit(() -> log.info("stopping the consumer: {}", cause));
 * consumer.stop();
 * }</pre>
 *
 * <p>The statements of a process run in order, each with the thread name and the MDC of its caller.
 * If 1,000 are waiting, further ones are dropped, and the logger {@code io.baton.agent} later
 * reports their number. Thread-safe.
 *
 * @since 0.6.0
 */
public final class BackgroundLog {
  private static final int CAPACITY = 1_000;
  private static final long FLUSH_TIMEOUT_MILLIS = 500;
  private static final String THREAD_NAME = "baton-log";

  private static final LogQueue QUEUE =
      new LogQueue(CAPACITY, BackgroundLog::newThread) {
        @Override
        protected void reportDropped(String message) {
          LoggerFactory.getLogger("io.baton.agent").warn(message);
        }
      };

  private BackgroundLog() {}

  /**
   * Queues a log statement, and returns without waiting for it.
   *
   * @param statement runs later, so it must not read state that may have changed by then
   */
  public static void submit(Runnable statement) {
    String caller = Thread.currentThread().getName();
    Map<String, String> context = MDC.getCopyOfContextMap();
    QUEUE.submit(() -> runAs(caller, context, statement));
  }

  /**
   * Waits for the queued statements, for at most half a second. {@link io.baton.agent.Agent#close}
   * does this too.
   */
  public static void flush() {
    QUEUE.flush(FLUSH_TIMEOUT_MILLIS);
  }

  private static void runAs(
      String caller, @Nullable Map<String, String> context, Runnable statement) {
    Thread.currentThread().setName(caller);
    try {
      if (context != null) {
        MDC.setContextMap(context);
      }
      statement.run();
    } finally {
      MDC.clear();
      Thread.currentThread().setName(THREAD_NAME);
    }
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(null, task, THREAD_NAME, 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(true);
    return thread;
  }
}
