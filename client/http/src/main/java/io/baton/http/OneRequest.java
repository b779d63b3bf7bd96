package io.baton.http;

import io.baton.tls.Credentials;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/** A connection's one request, which is answered once it is there as a whole. */
final class OneRequest extends SimpleChannelInboundHandler<HttpObject> {
  private static final String WITHHELD =
      "{\"reason\":\"more is told to who shows a certificate\"}\n";
  private static final HttpPort.Answer UNTRUSTED =
      new HttpPort.Answer(403, "{\"reason\":\"the certificate has expired, or is not trusted\"}\n");

  private final HttpPort.Pages pages;
  private final Credentials credentials;
  private @Nullable HttpRequest request;
  private boolean answered;

  OneRequest(HttpPort.Pages pages, Credentials credentials) {
    this.credentials = credentials;
    this.pages = pages;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part instanceof HttpRequest head) {
      request = head;
    }
    if (part instanceof LastHttpContent && request != null && !answered) {
      answered = true;
      HttpPort.Answer whole = answer(request);
      send(context, credentials.isSecure() ? shown(context, whole) : whole);
    }
  }

  private HttpPort.Answer shown(ChannelHandlerContext context, HttpPort.Answer whole) {
    SslHandler tls = context.pipeline().get(SslHandler.class);
    try {
      boolean proven =
          tls != null && credentials.keys().proven(tls.engine().getSession()).isPresent();
      return proven ? whole : new HttpPort.Answer(whole.status(), WITHHELD);
    } catch (CertificateException e) {
      return UNTRUSTED;
    }
  }

  private HttpPort.Answer answer(HttpRequest asked) {
    if (asked.decoderResult().isFailure()) {
      return HttpPort.Answer.BAD_REQUEST;
    }
    try {
      return pages.answer(asked.method().name(), URI.create(asked.uri()));
    } catch (IllegalArgumentException noUri) {
      return HttpPort.Answer.BAD_REQUEST;
    }
  }

  static void send(ChannelHandlerContext context, HttpPort.Answer answer) {
    ByteBuf body = Unpooled.copiedBuffer(answer.body(), StandardCharsets.UTF_8);
    DefaultFullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()), body);
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
        .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
        .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    if (answer.status() == HttpResponseStatus.METHOD_NOT_ALLOWED.code()) {
      response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD, OPTIONS");
    }
    var unused = context.channel().writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  /** The other side has broken off, or sent what is no HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var unused = context.close();
  }
}
