package io.baton.coordinator.raft;

import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import io.baton.tls.TlsOrPlain;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/** {@link TlsOrPlain} for Ratis's copy of gRPC. Its handshake takes trusted certificates only. */
final class RaftNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
  private final Supplier<SslContext> tls;

  RaftNegotiator(Credentials credentials) {
    tls =
        credentials.following(
            keys ->
                GrpcSslContexts.configure(
                        SslContextBuilder.forServer(keys.key().orElseThrow(), keys.chain()))
                    .protocols(Keys.PROTOCOLS)
                    .clientAuth(ClientAuth.REQUIRE)
                    .trustManager(keys.trust())
                    .build());
    var unused = tls.get(); // the first takes long, and would on an event loop
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of("https");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ProtocolNegotiationEvent)) {
          context.fireUserEventTriggered(event);
        }
      }

      @Override
      public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        InternalProtocolNegotiator.ProtocolNegotiator chosen =
            bytes.getByte(bytes.readerIndex()) == TlsOrPlain.HANDSHAKE
                ? InternalProtocolNegotiators.serverTls(tls.get())
                : InternalProtocolNegotiators.serverPlaintext();
        context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
        context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
      }
    };
  }

  @Override
  public void close() {}
}
