package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Detects that an event loop has not read its sockets for a second, as in a frozen or swapped-out
 * process. What the loop reads next has then waited in the kernel, and its client may have given
 * up. Owned by that loop.
 */
final class PauseDetector implements AutoCloseable {
  private static final long TICK_MILLIS = 200;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Future<?> timer;
  private long latestTickNanos = System.nanoTime();

  /** The tick before the latest. Only between two ticks is the loop sure to read its sockets. */
  private long readUpToNanos = latestTickNanos;

  PauseDetector(EventExecutor loop) {
    timer =
        loop.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    readUpToNanos = latestTickNanos;
    latestTickNanos = System.nanoTime();
  }

  /** Returns whether the connections and data that the loop finds now may have waited. */
  boolean isCatchingUp() {
    return System.nanoTime() - readUpToNanos >= PAUSE_NANOS;
  }

  @Override
  public void close() {
    timer.cancel(false);
  }
}
