package io.baton.http;

import io.baton.tls.Credentials;
import io.baton.tls.TlsOrPlain;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.function.Supplier;

/**
 * Enables TLS on a connection that starts with a TLS handshake. If the server has no certificate,
 * it responds immediately in plain HTTP, so that probes report the real problem ("server gave HTTP
 * response to HTTPS client") instead of timing out.
 *
 * <p>Netty's {@code OptionalSslHandler} needs a TLS context, which a port without a certificate
 * does not have.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
  private final Credentials credentials;
  private final Supplier<SslContext> tls;

  TlsDetector(Credentials credentials, Supplier<SslContext> tls) {
    this.credentials = credentials;
    this.tls = tls;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes
        && bytes.isReadable()
        && bytes.getByte(bytes.readerIndex()) == TlsOrPlain.HANDSHAKE) {
      if (!credentials.canServe()) {
        ReferenceCountUtil.release(message);
        RequestHandler.send(context, HttpServerPort.JsonResponse.NO_TLS.toRouteResponse());
        return;
      }
      context.pipeline().addAfter(context.name(), null, tls.get().newHandler(context.alloc()));
    }
    context.pipeline().remove(this);
    context.fireChannelRead(message);
  }
}
