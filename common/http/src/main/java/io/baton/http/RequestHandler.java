package io.baton.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.baton.tls.Audit;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles the single request of a connection, and responds once the request has been received completely.
 */
final class RequestHandler extends SimpleChannelInboundHandler<HttpObject> {
  /**
   * The maximum body size of a request to a route, in bytes. The default handler ignores bodies.
   */
  static final int LARGEST_BODY = 16 << 10;

  private static final RouteResponse TOO_LARGE =
      RouteResponse.json(413, "{\"status\":\"too large\"}\n");
  private static final RouteResponse CROWDED =
      RouteResponse.json(503, "{\"reason\":\"too many open streams\"}\n");
  private static final RouteResponse FAILED = RouteResponse.json(500, "{\"status\":\"failed\"}\n");

  private final HttpServerPort.Pages pages;
  private final Routes routes;
  private final PageAuthorizer guard;
  private final HttpConnections connections;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
  private @Nullable HttpRequest request;
  private boolean answered;

  RequestHandler(
      HttpServerPort.Pages pages,
      Routes routes,
      PageAuthorizer guard,
      HttpConnections connections) {
    this.connections = connections;
    this.guard = guard;
    this.routes = routes;
    this.pages = pages;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part instanceof HttpRequest head) {
      request = head;
    }
    if (part instanceof HttpContent more && body.size() <= LARGEST_BODY) {
      body.writeBytes(ByteBufUtil.getBytes(more.content()));
    }
    if (part instanceof LastHttpContent && request != null && !answered) {
      answered = true;
      var unused =
          answer(context.channel(), request)
              .whenCompleteAsync(
                  (reply, failure) -> reply(context, failure == null ? reply : FAILED),
                  context.executor());
    }
  }

  private CompletionStage<RouteResponse> answer(Channel connection, HttpRequest asked) {
    if (asked.decoderResult().isFailure()) {
      return completedFuture(HttpServerPort.Answer.BAD_REQUEST.reply());
    }
    try {
      return answer(connection, asked, URI.create(asked.uri()));
    } catch (IllegalArgumentException noUri) {
      return completedFuture(HttpServerPort.Answer.BAD_REQUEST.reply());
    }
  }

  private CompletionStage<RouteResponse> answer(Channel connection, HttpRequest asked, URI page) {
    String from = Audit.host(connection.remoteAddress());
    Optional<SslHandler> tls = Optional.ofNullable(connection.pipeline().get(SslHandler.class));
    try {
      return answer(
          new RouteRequest(
              asked.method().name(),
              page,
              headers(asked),
              body.toString(StandardCharsets.UTF_8),
              from,
              tls.isPresent(),
              guard.proven(connection),
              tls.map(handler -> handler.engine().getSession())));
    } catch (CertificateException e) {
      return completedFuture(guard.distrusted(from, page, e).reply());
    }
  }

  private CompletionStage<RouteResponse> answer(RouteRequest asked) {
    Optional<Route> route = routes.of(asked.uri());
    if (route.isEmpty()) {
      return completedFuture(guard.shown(asked, pages.answer(asked.method(), asked.uri())).reply());
    }
    return body.size() > LARGEST_BODY
        ? completedFuture(TOO_LARGE)
        : completedFuture(asked).thenCompose(route.get()::answer);
  }

  private static Map<String, String> headers(HttpRequest asked) {
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : asked.headers()) {
      headers.merge(
          header.getKey().toLowerCase(Locale.ROOT), header.getValue(), (a, b) -> a + "," + b);
    }
    return Map.copyOf(headers);
  }

  private void reply(ChannelHandlerContext context, RouteResponse reply) {
    reply
        .opened()
        .ifPresentOrElse(opened -> stream(context, reply, opened), () -> send(context, reply));
  }

  private void stream(
      ChannelHandlerContext context, RouteResponse reply, Consumer<ResponseStream> opened) {
    boolean kept = connections.keep(context.channel());
    if (kept) {
      HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
      var unused = context.channel().writeAndFlush(headed(head, reply));
    } else {
      send(context, CROWDED);
    }
    opened.accept(new ChannelResponseStream(context.channel(), connections, kept));
  }

  static void send(ChannelHandlerContext context, RouteResponse reply) {
    HttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(reply.status()),
            Unpooled.wrappedBuffer(reply.body()));
    response.headers().set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
    var unused =
        context
            .channel()
            .writeAndFlush(headed(response, reply))
            .addListener(ChannelFutureListener.CLOSE);
  }

  private static HttpResponse headed(HttpResponse response, RouteResponse reply) {
    response
        .headers()
        .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    if (reply.status() == HttpResponseStatus.METHOD_NOT_ALLOWED.code()) {
      response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD, OPTIONS");
    }
    reply.headers().forEach(response.headers()::set);
    return response;
  }

  /**
   * Closes the connection if the client has disconnected or sent invalid HTTP.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var unused = context.close();
  }
}
