package io.baton.jepsen.net;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection through a {@link ProxyLink}. Data that is read from one channel is
 * queued until it is due, and then written to the other channel. Runs on the links' shared event
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Channel listeners handle the outcomes.
final class Pipe extends ChannelInboundHandlerAdapter {
  private static final int WAITING_BYTES = 256 * 1024;

  private record Piece(ByteBuf bytes, long dueNanos) {}

  private final LinkCondition condition;
  private final Channel from;
  private final Deque<Piece> waiting = new ArrayDeque<>();
  private @Nullable Channel to;
  private int waitingBytes;
  private long lastDueNanos;
  private boolean planned;
  private boolean ended;

  Pipe(LinkCondition condition, Channel from) {
    this.condition = condition;
    this.from = from;
    this.lastDueNanos = System.nanoTime();
  }

  /** Sets the channel that data is forwarded to. */
  void connect(Channel target) {
    to = target;
    flow();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    // A chunk is never due before the previous one, so that the byte order is preserved.
    lastDueNanos = later(lastDueNanos, System.nanoTime() + condition.waitNanos());
    waiting.add(new Piece(bytes, lastDueNanos));
    waitingBytes += bytes.readableBytes();
    from.config().setAutoRead(waitingBytes < WAITING_BYTES);
    flow();
  }

  private static long later(long a, long b) {
    return a - b > 0 ? a : b;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ended = true;
    flow();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
    context.close();
  }

  /** Writes all chunks that are due, unless this direction is cut. */
  void flow() {
    Channel target = to;
    if (target == null || condition.isCut()) {
      return;
    }
    long now = System.nanoTime();
    while (!waiting.isEmpty() && waiting.element().dueNanos() - now <= 0) {
      Piece piece = waiting.remove();
      waitingBytes -= piece.bytes().readableBytes();
      target.write(piece.bytes());
    }
    target.flush();
    from.config().setAutoRead(waitingBytes < WAITING_BYTES);
    if (!waiting.isEmpty()) {
      plan(waiting.element().dueNanos() - now);
    } else if (ended) {
      target.writeAndFlush(target.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void plan(long nanos) {
    if (!planned) {
      planned = true;
      from.eventLoop()
          .schedule(
              () -> {
                planned = false;
                flow();
              },
              nanos,
              TimeUnit.NANOSECONDS);
    }
  }

  /** Discards all queued data. */
  void drop() {
    waiting.forEach(piece -> ReferenceCountUtil.release(piece.bytes()));
    waiting.clear();
  }
}
