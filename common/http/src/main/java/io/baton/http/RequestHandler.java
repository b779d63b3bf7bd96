package io.baton.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.baton.tls.Audit;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpLineException;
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
 * Handles the single request of a connection, and responds once the request has been received
 * completely.
 */
final class RequestHandler extends SimpleChannelInboundHandler<HttpObject> {
  /**
   * The maximum body size of a request to a route, in bytes. The default handler ignores bodies.
   */
  static final int MAX_BODY_BYTES = 16 << 10;

  private static final RouteResponse TOO_LARGE =
      RouteResponse.json(413, "{\"status\":\"too large\"}\n");
  private static final RouteResponse HEADERS_TOO_LARGE =
      RouteResponse.json(
          431, "{\"status\":\"too large\",\"reason\":\"the headers exceed 16 KB\"}\n");
  private static final RouteResponse LINE_TOO_LONG =
      RouteResponse.json(
          414, "{\"status\":\"too large\",\"reason\":\"the request line exceeds 4 KB\"}\n");
  private static final RouteResponse TOO_MANY_STREAMS =
      RouteResponse.json(503, "{\"reason\":\"too many open streams\"}\n");
  private static final RouteResponse FAILED = RouteResponse.json(500, "{\"status\":\"failed\"}\n");

  private final HttpServerPort.Pages pages;
  private final Routes routes;
  private final PageAuthorizer authorizer;
  private final HttpConnections connections;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
  private @Nullable HttpRequest request;
  private boolean responded;

  RequestHandler(
      HttpServerPort.Pages pages,
      Routes routes,
      PageAuthorizer authorizer,
      HttpConnections connections) {
    this.connections = connections;
    this.authorizer = authorizer;
    this.routes = routes;
    this.pages = pages;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part instanceof HttpRequest head) {
      request = head;
    }
    if (part instanceof HttpContent content && body.size() <= MAX_BODY_BYTES) {
      body.writeBytes(ByteBufUtil.getBytes(content.content()));
    }
    if (part.decoderResult().isFailure() && !responded) {
      responded = true;
      refuse(context, part.decoderResult().cause());
    } else if (part instanceof LastHttpContent && request != null && !responded) {
      responded = true;
      discardFurtherInput(context.pipeline());
      var _ =
          handle(context.channel(), request)
              .whenCompleteAsync(
                  (reply, failure) -> reply(context, failure == null ? reply : FAILED),
                  context.executor());
    }
  }

  /**
   * Responds to a request that cannot be decoded, whose rest the codec discards. Only the output is
   * closed, because unread input would reset the connection before the client has the response.
   */
  private static void refuse(ChannelHandlerContext context, Throwable why) {
    RouteResponse reply =
        switch (why) {
          case TooLongHttpHeaderException _ -> HEADERS_TOO_LARGE;
          case TooLongHttpLineException _ -> LINE_TOO_LONG;
          default -> HttpServerPort.JsonResponse.BAD_REQUEST.toRouteResponse();
        };
    var _ =
        write(context, reply)
            .addListener(_ -> {
              var _ = ((DuplexChannel) context.channel()).shutdownOutput();
            });
  }

  /** The codec would queue each further request for as long as a stream stays open. */
  private static void discardFurtherInput(ChannelPipeline pipeline) {
    pipeline.addBefore(
        pipeline.context(HttpServerCodec.class).name(),
        null,
        new SimpleChannelInboundHandler<ByteBuf>() {
          @Override
          protected void channelRead0(ChannelHandlerContext context, ByteBuf discarded) {}
        });
  }

  private CompletionStage<RouteResponse> handle(Channel connection, HttpRequest incoming) {
    try {
      return handle(connection, incoming, URI.create(incoming.uri()));
    } catch (IllegalArgumentException invalidUri) {
      return completedFuture(HttpServerPort.JsonResponse.BAD_REQUEST.toRouteResponse());
    }
  }

  private CompletionStage<RouteResponse> handle(
      Channel connection, HttpRequest incoming, URI page) {
    String from = Audit.host(connection.remoteAddress());
    Optional<SslHandler> tls = Optional.ofNullable(connection.pipeline().get(SslHandler.class));
    try {
      return handle(
          new RouteRequest(
              incoming.method().name(),
              page,
              headers(incoming),
              body.toString(StandardCharsets.UTF_8),
              from,
              tls.isPresent(),
              authorizer.authenticatedName(connection),
              tls.map(handler -> handler.engine().getSession())));
    } catch (CertificateException e) {
      return completedFuture(authorizer.rejectCertificate(from, page, e).toRouteResponse());
    }
  }

  private CompletionStage<RouteResponse> handle(RouteRequest incoming) {
    Optional<Route> route = routes.find(incoming.uri());
    if (route.isEmpty()) {
      return completedFuture(
          authorizer
              .filter(incoming, pages.handle(incoming.method(), incoming.uri()))
              .toRouteResponse());
    }
    return body.size() > MAX_BODY_BYTES
        ? completedFuture(TOO_LARGE)
        : completedFuture(incoming).thenCompose(route.get()::handle);
  }

  private static Map<String, String> headers(HttpRequest incoming) {
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : incoming.headers()) {
      headers.merge(
          header.getKey().toLowerCase(Locale.ROOT), header.getValue(), (a, b) -> a + "," + b);
    }
    return Map.copyOf(headers);
  }

  private void reply(ChannelHandlerContext context, RouteResponse reply) {
    reply
        .onOpen()
        .ifPresentOrElse(onOpen -> stream(context, reply, onOpen), () -> send(context, reply));
  }

  private void stream(
      ChannelHandlerContext context, RouteResponse reply, Consumer<ResponseStream> onOpen) {
    boolean accepted = connections.promoteToStream(context.channel());
    if (accepted) {
      HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
      var _ = context.channel().writeAndFlush(withHeaders(head, reply));
    } else {
      send(context, TOO_MANY_STREAMS);
    }
    onOpen.accept(new ChannelResponseStream(context.channel(), connections, accepted));
  }

  static void send(ChannelHandlerContext context, RouteResponse reply) {
    var _ = write(context, reply).addListener(ChannelFutureListener.CLOSE);
  }

  private static ChannelFuture write(ChannelHandlerContext context, RouteResponse reply) {
    HttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(reply.status()),
            Unpooled.wrappedBuffer(reply.body()));
    response.headers().set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
    return context.channel().writeAndFlush(withHeaders(response, reply));
  }

  private static HttpResponse withHeaders(HttpResponse response, RouteResponse reply) {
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

  /** Closes the connection if the client has disconnected or sent invalid HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
