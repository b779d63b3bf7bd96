package io.baton.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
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
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A connection's one request, which is answered once it is there as a whole. */
final class OneRequest extends SimpleChannelInboundHandler<HttpObject> {
  private final HttpPort.Pages pages;
  private final PageGuard guard;
  private @Nullable HttpRequest request;
  private boolean answered;

  OneRequest(HttpPort.Pages pages, PageGuard guard) {
    this.guard = guard;
    this.pages = pages;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part instanceof HttpRequest head) {
      request = head;
    }
    if (part instanceof LastHttpContent && request != null && !answered) {
      answered = true;
      send(context, answer(context.channel(), request));
    }
  }

  private HttpPort.Answer answer(Channel connection, HttpRequest asked) {
    if (asked.decoderResult().isFailure()) {
      return HttpPort.Answer.BAD_REQUEST;
    }
    try {
      URI page = URI.create(asked.uri());
      return guard.shown(connection, page, pages.answer(asked.method().name(), page));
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
