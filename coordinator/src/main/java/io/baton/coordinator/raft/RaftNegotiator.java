package io.baton.coordinator.raft;

import com.google.common.base.Throwables;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import io.baton.tls.TlsOrPlain;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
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
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/** {@link TlsOrPlain} for Ratis's copy of gRPC. Its handshake takes trusted certificates only. */
final class RaftNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
  private final Supplier<SslContext> tls;
  private final Audit audit;

  RaftNegotiator(Credentials credentials, Audit audit) {
    this.audit = audit;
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
        auditHandshake(context);
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
      }
    };
  }

  private void auditHandshake(ChannelHandlerContext context) {
    SslHandler handler = context.pipeline().get(SslHandler.class);
    if (handler == null) {
      return;
    }
    String from = Audit.host(context.channel().remoteAddress());
    var unused =
        handler
            .handshakeFuture()
            .addListener(
                done -> {
                  if (done.cause() instanceof SSLException failure) {
                    audit.refused(
                        "",
                        from,
                        "connect to the Raft port",
                        String.valueOf(Throwables.getRootCause(failure).getMessage()));
                  }
                });
  }

  @Override
  public void close() {}
}
