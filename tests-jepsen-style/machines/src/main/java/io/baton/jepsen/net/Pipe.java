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
  private static final int MAX_QUEUED_BYTES = 256 * 1024;

  private record Chunk(ByteBuf bytes, long dueNanos) {}

  private final LinkCondition condition;
  private final Channel from;
  private final Deque<Chunk> queue = new ArrayDeque<>();
  private @Nullable Channel to;
  private int queuedBytes;
  private long lastDueNanos;
  private boolean scheduled;
  private boolean sourceClosed;
  private boolean silenced;

  Pipe(LinkCondition condition, Channel from) {
    this.condition = condition;
    this.from = from;
    this.lastDueNanos = System.nanoTime();
  }

  /** Sets the channel that data is forwarded to. */
  void connect(Channel target) {
    to = target;
    forward();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    // A chunk is never due before the previous one, so that the byte order is preserved.
    lastDueNanos = later(lastDueNanos, System.nanoTime() + condition.waitNanos());
    queue.add(new Chunk(bytes, lastDueNanos));
    queuedBytes += bytes.readableBytes();
    from.config().setAutoRead(queuedBytes < MAX_QUEUED_BYTES);
    forward();
  }

  private static long later(long a, long b) {
    return a - b > 0 ? a : b;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    sourceClosed = true;
    forward();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
    context.close();
  }

  /** Writes all chunks that are due, unless this direction is cut. */
  void forward() {
    Channel target = to;
    if (target == null || silenced || condition.isCut()) {
      return;
    }
    long now = System.nanoTime();
    while (!queue.isEmpty() && queue.element().dueNanos() - now <= 0) {
      Chunk chunk = queue.remove();
      queuedBytes -= chunk.bytes().readableBytes();
      target.write(chunk.bytes());
    }
    target.flush();
    from.config().setAutoRead(queuedBytes < MAX_QUEUED_BYTES);
    if (!queue.isEmpty()) {
      scheduleForward(queue.element().dueNanos() - now);
    } else if (sourceClosed) {
      target.writeAndFlush(target.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void scheduleForward(long nanos) {
    if (!scheduled) {
      scheduled = true;
      from.eventLoop()
          .schedule(
              () -> {
                scheduled = false;
                forward();
              },
              nanos,
              TimeUnit.NANOSECONDS);
    }
  }

  /** Stops forwarding for good. */
  void silence() {
    silenced = true;
  }

  /** Discards all queued data. */
  void drop() {
    queue.forEach(chunk -> ReferenceCountUtil.release(chunk.bytes()));
    queue.clear();
  }
}
