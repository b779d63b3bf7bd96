package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one direction of a connection, reading only as fast as the receiver accepts the data.
 * Owned by the event loop that both channels share.
 *
 * <p>The receiver sees a clean end of stream only if the sender has sent one. Until then, the
 * receiver's socket has a linger time of zero, so closing it sends a reset, even if the proxy is
 * killed. Truncated data therefore never looks complete.
 */
final class Relay extends ChannelInboundHandlerAdapter {
  private static final long LAST_RESPONSE_TIMEOUT_SECONDS = 10;
  private static final int BULKY_BYTES = 16 << 10;

  private final DuplexChannel sender;
  private final DuplexChannel receiver;
  private final LongAdder bytes;
  private Relay opposite = this;
  private ChannelFuture lastWrite;

  /** Whether the sender's stream is incomplete, because of a reset or a timeout. */
  private boolean aborted;

  /** Whether this direction has nothing more to forward. */
  private boolean finished;

  private boolean sentLast;

  /** Whether that data has arrived in large pieces, so that buffers may hold more of it. */
  private boolean bulky;

  private long lastReadNanos = System.nanoTime();
  private volatile boolean refusing;

  private Relay(DuplexChannel sender, DuplexChannel receiver, LongAdder bytes) {
    this.sender = sender;
    this.receiver = receiver;
    this.bytes = bytes;
    this.lastWrite = receiver.newSucceededFuture();
  }

  /**
   * Forwards data in both directions, and closes both channels when the connection ends.
   *
   * @return the direction from the client to the member
   */
  static Relay between(DuplexChannel client, DuplexChannel member, ProxyCounters counters) {
    Relay requests = new Relay(client, member, counters.bytesToMembers);
    Relay responses = new Relay(member, client, counters.bytesToClients);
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
    return opposite.sentLast || !lastWrite.isDone() || sender.isInputShutdown();
  }

  boolean isOpen() {
    return receiver.isOpen();
  }

  private void start(Relay oppositeDirection) {
    opposite = oppositeDirection;
    ProxySockets.resetOnClose(receiver, true);
    sender.pipeline().addLast(this);
    sender.read();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf data = (ByteBuf) message;
    if (refusing) {
      data.release();
      closeBoth();
      return;
    }
    bulky = (bulky && sentLast) || !data.isWritable() || data.readableBytes() >= BULKY_BYTES;
    sentLast = true;
    opposite.sentLast = false;
    lastReadNanos = System.nanoTime();
    bytes.add(data.readableBytes());
    lastWrite = receiver.writeAndFlush(message).addListener(written -> onWritten(written.cause()));
  }

  /**
   * Continues after a write. A receiver that has closed may have responded first, as in rejecting
   * an upload, so a failed write leaves the opposite direction running.
   */
  private void onWritten(@Nullable Throwable failure) {
    if (failure == null) {
      sender.read();
      return;
    }
    // The kernel reports a reset only once, so the next read would look like a clean end.
    opposite.aborted |= !followsCleanEnd(failure);
    // A sender that is blocked in a write may never read the response.
    Future<?> timer =
        sender
            .eventLoop()
            .schedule(this::closeBoth, LAST_RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var _ = sender.closeFuture().addListener(closed -> timer.cancel(false));
    finish();
  }

  /**
   * Returns whether a write failed with EPIPE, which Linux reports if the peer had ended its stream
   * before the reset. Java exposes only the message. If that is translated, a reset is forwarded.
   */
  private static boolean followsCleanEnd(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? "Broken pipe".equals(failure.getMessage()) : followsCleanEnd(cause);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      var _ = lastWrite.addListener(written -> forwardEnd());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    aborted = true;
    var _ = lastWrite.addListener(written -> forwardEnd());
  }

  private void forwardEnd() {
    if (aborted) {
      closeBoth();
    } else if (receiver.isActive()) {
      ProxySockets.resetOnClose(receiver, false);
      var _ = receiver.shutdownOutput().addListener(done -> finish());
    }
  }

  private void finish() {
    finished = true;
    if (opposite.finished) {
      closeBoth();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    closeBoth();
  }

  private void closeBoth() {
    var unusedSender = sender.close();
    var unusedReceiver = receiver.close();
  }
}
