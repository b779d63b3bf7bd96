package io.baton.http;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.List;

/**
 * A listening socket that outlasts a full heap. Netty would close the socket, or pause it and then
 * fail to schedule the end of the pause.
 */
public final class ResilientServerChannel extends NioServerSocketChannel {
  /** Creates an unbound socket. */
  public ResilientServerChannel() {
    pipeline()
        .addFirst(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object connection) {
                try {
                  context.fireChannelRead(connection);
                } catch (OutOfMemoryError e) {
                  // Only this connection is lost.
                } finally {
                  config().setAutoRead(true);
                }
              }
            });
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws Exception {
    try {
      return super.doReadMessages(accepted);
    } catch (OutOfMemoryError e) {
      return 0;
    }
  }
}
