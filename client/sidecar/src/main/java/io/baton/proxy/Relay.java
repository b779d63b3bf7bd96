package io.baton.proxy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one direction of a connection, reading only as fast as the receiver accepts the data.
 * Owned by the event loop that both sockets share.
 *
 * <p>The receiver sees a clean end of stream only if the sender has sent one. Until then, the
 * receiver's socket has a linger time of zero, so closing it sends a reset, even if the proxy is
 * killed. Truncated data therefore never looks complete.
 */
final class Relay implements ProxySocket.Reader {
  private static final long LAST_RESPONSE_TIMEOUT_SECONDS = 10;
  private static final int BULKY_BYTES = 16 << 10;

  private final ProxySocket sender;
  private final ProxySocket receiver;
  private final LongAdder bytes;
  private Relay opposite = this;

  /** Whether a write to the sender has shown that its stream is incomplete. */
  private boolean aborted;

  /** Whether this direction has nothing more to forward. */
  private boolean finished;

  private boolean sentLast;

  /** Whether that data has arrived in large pieces, so that buffers may hold more of it. */
  private boolean bulky;

  private long lastReadNanos = System.nanoTime();
  private volatile boolean refusing;

  private Relay(ProxySocket sender, ProxySocket receiver, LongAdder bytes) {
    this.sender = sender;
    this.receiver = receiver;
    this.bytes = bytes;
  }

  /**
   * Forwards data in both directions, and closes both sockets when the connection ends. The caller
   * passes what the client sends to the result.
   *
   * @return the direction from the client to the member
   */
  static Relay between(ProxySocket client, ProxySocket member, ProxyCounters counters) {
    Relay requests = new Relay(client, member, counters.bytesToMembers);
    Relay responses = new Relay(member, client, counters.bytesToClients);
    member.setReader(responses);
    requests.start(responses);
    responses.start(requests);
    return requests;
  }

  Relay opposite() {
    return opposite;
  }

  /** Makes any further data from the sender reset the connection. Thread-safe. */
  void refuseData() {
    refusing = true;
  }

  /** Returns the {@link System#nanoTime} at which data last arrived from the sender. */
  long lastReadNanos() {
    return lastReadNanos;
  }

  /** Returns whether the sender has sent data, and the other side has sent none since. */
  boolean hasSentLast() {
    return sentLast;
  }

  boolean isBulky() {
    return bulky;
  }

  /**
   * Returns whether the receiver seems to expect data: it has sent last, or a write to it is in
   * progress, or the end of the stream is on its way to it.
   */
  boolean isExpected() {
    return opposite.sentLast || receiver.isWriting() || sender.hasInputEnded();
  }

  boolean isOpen() {
    return receiver.isOpen();
  }

  private void start(Relay oppositeDirection) {
    opposite = oppositeDirection;
    receiver.resetOnClose(true);
    sender.onClose(receiver::close);
    sender.setReading(true);
  }

  @Override
  public void onData(ByteBuffer data) {
    if (refusing) {
      closeBoth();
    }
    if (finished || !receiver.isOpen()) {
      return;
    }
    bulky = (bulky && sentLast) || data.remaining() >= BULKY_BYTES;
    sentLast = true;
    opposite.sentLast = false;
    lastReadNanos = System.nanoTime();
    bytes.add(data.remaining());
    receiver.write(data, this::onWritten);
    if (receiver.isWriting()) {
      sender.setReading(false);
    }
  }

  /**
   * Continues after a write. A receiver that has closed may have responded first, as in rejecting
   * an upload, so a failed write leaves the opposite direction running.
   */
  private void onWritten(@Nullable IOException failure) {
    sender.setReading(failure == null);
    if (failure == null) {
      return;
    }
    // The kernel reports a reset only once, so the next read would look like a clean end.
    opposite.aborted |= !followsCleanEnd(failure);
    // A sender that is blocked in a write may never read the response.
    Future<?> timer =
        sender
            .loop()
            .events()
            .schedule(this::closeBoth, LAST_RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    sender.onClose(() -> timer.cancel(false));
    finish();
  }

  /**
   * Returns whether a write failed with EPIPE, which Linux reports if the peer had ended its stream
   * before the reset. Java exposes only the message. If that is translated, a reset is forwarded.
   */
  private static boolean followsCleanEnd(IOException failure) {
    return "Broken pipe".equals(failure.getMessage());
  }

  /** All data has been written by now, because the sender is not read during a write. */
  @Override
  public void onEnd(boolean clean) {
    if (clean && !aborted) {
      receiver.endOutput();
      finish();
      if (sender.isOpen()) {
        sender.closeWhenBroken();
      }
    } else {
      closeBoth();
    }
  }

  private void finish() {
    finished = true;
    if (opposite.finished) {
      closeBoth();
    }
  }

  private void closeBoth() {
    sender.close();
    receiver.close();
  }
}
