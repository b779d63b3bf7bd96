package io.baton.coordinator.raft.peer;

import com.google.common.base.Throwables;
import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import io.baton.tls.TlsOrPlain;
import java.util.Objects;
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
import org.jspecify.annotations.Nullable;

/**
 * The equivalent of {@link TlsOrPlain} for Ratis's shaded gRPC. Its TLS handshake requires a
 * trusted client certificate.
 */
final class RaftNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
  private final Supplier<SslContext> tls;
  private final boolean secure;
  private final RaftConnectionLimiter connections;

  RaftNegotiator(Credentials credentials, RaftConnectionLimiter connections) {
    this.connections = connections;
    secure = credentials.isSecure();
    tls = credentials.cachePerKeys(keys -> builder(keys).build());
    if (secure) {
      var _ = tls.get(); // The first build is slow; keep it off the event loop.
    }
  }

  static SslContextBuilder builder(Keys keys) {
    return GrpcSslContexts.configure(
            SslContextBuilder.forServer(keys.key().orElseThrow(), keys.chain()))
        .protocols(Keys.PROTOCOLS)
        .clientAuth(ClientAuth.REQUIRE)
        .trustManager(keys.trust());
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of("https");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ChannelInboundHandlerAdapter() {
      private RaftConnectionLimiter.@Nullable Connection admitted;

      @Override
      public void handlerAdded(ChannelHandlerContext context) {
        admitted = connections.admit(context.channel());
        if (!secure) {
          ChannelHandler plain = InternalProtocolNegotiators.serverPlaintext().newHandler(grpc);
          context.pipeline().addAfter(context.name(), null, plain).remove(this);
        }
      }

      @Override
      public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ProtocolNegotiationEvent)) {
          context.fireUserEventTriggered(event);
        }
      }

      @Override
      public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        RaftConnectionLimiter.Connection connection = Objects.requireNonNull(admitted);
        boolean withTls = bytes.getByte(bytes.readerIndex()) == TlsOrPlain.HANDSHAKE;
        if (!connection.onFirstByte(withTls)) {
          bytes.release();
          return;
        }
        InternalProtocolNegotiator.ProtocolNegotiator chosen =
            withTls
                ? InternalProtocolNegotiators.serverTls(tls.get())
                : InternalProtocolNegotiators.serverPlaintext();
        context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
        context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
        watchHandshake(context, connection);
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
      }
    };
  }

  private static void watchHandshake(
      ChannelHandlerContext context, RaftConnectionLimiter.Connection connection) {
    SslHandler handler = context.pipeline().get(SslHandler.class);
    if (handler == null) {
      return;
    }
    var _ =
        handler
            .handshakeFuture()
            .addListener(done -> {
              if (done.isSuccess()) {
                connection.onAuthenticated(RaftPortFilter.name(handler.engine().getSession()));
              } else if (done.cause() instanceof SSLException failure) {
                connection.refuse(
                    "", String.valueOf(Throwables.getRootCause(failure).getMessage()));
              }
            });
  }

  @Override
  public void close() {}
}
