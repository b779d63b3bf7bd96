package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.CompositeByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.nio.AbstractNioChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads what a client sends while its connection is held, and resets the connection if the client
 * ends its stream. Such a client has usually given up, and may have repeated its request on another
 * connection. Owned by the client channel's event loop.
 *
 * <p>TCP does not show whether a client has closed or only half-closed. Like nginx, and HAProxy
 * with {@code abortonclose}, the proxy assumes that it has closed. The end of a stream comes behind
 * its data, so all data must be read. A connection whose data does not fit is therefore reset too.
 */
final class HeldRequest extends ChannelInboundHandlerAdapter {
  /** The memory for the data of all held connections of a port. */
  static final int MEMORY_BYTES = (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 4);

  private final DuplexChannel client;
  private final Semaphore freeBytes;
  private final ProxyCounters counters;
  private final List<ByteBuf> data = new ArrayList<>();
  private int reservedBytes;

  private HeldRequest(DuplexChannel client, Semaphore freeBytes, ProxyCounters counters) {
    this.client = client;
    this.freeBytes = freeBytes;
    this.counters = counters;
  }

  /**
   * Begins to read from the client.
   *
   * @param predecessor the handler behind which the data is held back
   * @param freeBytes what is left of {@link #MEMORY_BYTES}
   */
  static HeldRequest read(
      ChannelHandlerContext predecessor, Semaphore freeBytes, ProxyCounters counters) {
    DuplexChannel client = (DuplexChannel) predecessor.channel();
    HeldRequest request = new HeldRequest(client, freeBytes, counters);
    client.pipeline().addAfter(predecessor.name(), null, request);
    client.read();
    return request;
  }

  /** Reads all that has arrived, and returns whether the client still waits for a response. */
  boolean isAwaited() {
    int pieces = -1;
    while (client.isActive() && data.size() > pieces) {
      pieces = data.size();
      // Channel.read() would read only in the event loop's next pass, and not report an empty
      // socket.
      ((AbstractNioChannel) client).unsafe().read();
    }
    return client.isActive();
  }

  /** Passes the data to the handler behind this one, and stops reading. */
  void forward() {
    CompositeByteBuf all = client.alloc().compositeBuffer(Integer.MAX_VALUE);
    data.forEach(piece -> all.addComponent(true, piece));
    data.clear();
    client.pipeline().remove(this);
    if (all.isReadable()) {
      client.pipeline().fireChannelRead(all);
    } else {
      all.release();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf piece = (ByteBuf) message;
    data.add(piece);
    // The request may never be delivered, which a clean end of stream would hide from the client.
    ProxySockets.resetOnClose(client, true);
    if (freeBytes.tryAcquire(piece.capacity())) {
      reservedBytes += piece.capacity();
      client.read();
    } else {
      drop(counters.overflowed);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      drop(counters.abandoned);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    drop(counters.abandoned);
  }

  private void drop(LongAdder result) {
    if (client.isOpen()) {
      result.increment();
      var _ = client.close();
    }
  }

  /** Also called once the channel has been closed. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    data.forEach(ByteBuf::release);
    data.clear();
    freeBytes.release(reservedBytes);
  }
}
