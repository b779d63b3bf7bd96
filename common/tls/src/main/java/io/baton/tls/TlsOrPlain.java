package io.baton.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.net.SocketAddress;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets a gRPC port accept both TLS and plaintext, chosen by the first byte of each connection. It
 * does not authenticate clients. The service must call {@link Keys#authenticate}, which lets it
 * report to a client why it was rejected.
 */
public final class TlsOrPlain implements InternalProtocolNegotiator.ProtocolNegotiator {
  /** The first byte of a TLS handshake. No HTTP request starts with it. */
  public static final byte HANDSHAKE = 0x16;

  private final Credentials credentials;
  private final Supplier<SslContext> tls;
  private final Consumer<Channel> accepted;

  private TlsOrPlain(Credentials credentials, Consumer<Channel> accepted) {
    this.accepted = accepted;
    this.credentials = credentials;
    this.tls = credentials.cachePerKeys(keys -> GrpcSslContexts.configure(server(keys)).build());
  }

  /**
   * Returns a builder for a server at the given address, which accepts TLS as soon as the
   * credentials include a certificate.
   */
  public static NettyServerBuilder at(SocketAddress address, Credentials credentials) {
    return credentials.equals(Credentials.NONE)
        ? NettyServerBuilder.forAddress(address)
        : at(address, credentials, any -> {});
  }

  /**
   * Returns a builder like {@link #at(SocketAddress, Credentials)}. {@code accepted} is called for
   * each new connection on its event loop, before any data is read.
   */
  public static NettyServerBuilder at(
      SocketAddress address, Credentials credentials, Consumer<Channel> accepted) {
    TlsOrPlain negotiator = new TlsOrPlain(credentials, accepted);
    if (credentials.canServe()) {
      var _ = negotiator.tls.get(); // the first build is slow; keep it off the event loop
    }
    return NettyServerBuilder.forAddress(address).protocolNegotiator(negotiator);
  }

  /**
   * Returns a builder for a server context. Its handshake proves only that a client holds the key
   * of its certificate; the certificate itself is not verified.
   */
  public static SslContextBuilder server(Keys keys) {
    return SslContextBuilder.forServer(keys.key().orElseThrow(), keys.chain())
        .protocols(Keys.PROTOCOLS)
        .clientAuth(ClientAuth.OPTIONAL)
        .trustManager(InsecureTrustManagerFactory.INSTANCE);
  }

  @Override
  public AsciiString scheme() {
    return AsciiString.of("https");
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void handlerAdded(ChannelHandlerContext context) {
        accepted.accept(context.channel());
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
        InternalProtocolNegotiator.ProtocolNegotiator chosen =
            bytes.getByte(bytes.readerIndex()) == HANDSHAKE && credentials.canServe()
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
