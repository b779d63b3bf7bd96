package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/**
 * Decides when to close a connection whose member has stopped. An idle connection is closed at
 * once, so that a pool drops it before it sends a request on it. One that seems to expect a
 * response stays open until that has been delivered. The proxy does not know the protocol, so it
 * judges by which side has sent last. Owned by the connection's event loop.
 *
 * <p>A half-close towards the member would make a truncated upload look complete.
 */
final class LastResponse {
  /** A response counts as complete once no more of it has arrived for this long. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The limit for a response that makes no progress, as from a member that is frozen. */
  private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Relay responses;
  private final EventLoop loop;
  private final Runnable close;
  private final long stoppedAtNanos = System.nanoTime();

  private LastResponse(Relay responses, EventLoop loop, Runnable close) {
    this.responses = responses;
    this.loop = loop;
    this.close = close;
  }

  /** Runs {@code close} when the connection has nothing more to deliver, which may be at once. */
  static void await(Relay responses, EventLoop loop, Runnable close) {
    new LastResponse(responses, loop, close).check();
  }

  private void check() {
    if (responses.isOpen() && isOutstanding(System.nanoTime())) {
      var _ = loop.schedule(this::check, PAUSE_NANOS, TimeUnit.NANOSECONDS);
    } else {
      close.run();
    }
  }

  private boolean isOutstanding(long nowNanos) {
    long sinceRead = nowNanos - responses.lastReadNanos();
    long sinceStop = nowNanos - stoppedAtNanos;
    if (responses.isExpected()) {
      return Math.min(sinceRead, sinceStop) < MAX_SILENCE_NANOS;
    }
    // A small response from before the stop is complete, and waiting would let a pool reuse this.
    return sinceRead < PAUSE_NANOS && (sinceRead < sinceStop || responses.isBulky());
  }
}
