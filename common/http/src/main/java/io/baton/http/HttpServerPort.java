package io.baton.http;

import io.baton.tls.TlsOrPlain;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A small HTTP server that handles one short request per connection. A single thread serves all
 * connections, and no client can tie it up: a connection is closed after its response, after a
 * timeout, or as the oldest one when the connection limit is exceeded. A new client is therefore
 * served no matter how many others are slow. {@linkplain RouteResponse#stream Streams} stay open
 * and have a separate limit.
 */
public final class HttpServerPort implements AutoCloseable {
  /** The maximum number of concurrent connections, not counting streams. */
  static final int MAX_CONNECTIONS = 256;

  /** The maximum number of concurrent streaming responses. */
  static final int MAX_STREAMS = 64;

  private static final Set<String> READ_METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final int BACKLOG = 128;
  private static final int MAX_LINE_BYTES = 4 << 10;
  private static final int MAX_HEADER_BYTES = 16 << 10;

  /**
   * Handles the requests that match no route. Called on the port's thread, so it must not block.
   */
  public interface Pages {
    /** Returns the response to a request. */
    JsonResponse handle(String method, URI uri);
  }

  /** An HTTP status and a JSON body. */
  public record JsonResponse(int status, String body) {
    static final JsonResponse BAD_REQUEST = new JsonResponse(400, "{\"status\":\"bad request\"}\n");
    static final JsonResponse NO_TLS =
        new JsonResponse(
            400,
            "{\"status\":\"bad request\",\"reason\":\"this port serves plain HTTP, not HTTPS\"}\n");

    RouteResponse toRouteResponse() {
      return RouteResponse.json(status, body);
    }
  }

  private final EventLoopGroup thread = ResilientEventLoops.create(1, "baton-http", error -> {});

  private final HttpConnections openConnections;
  private final Pages pages;
  private final Routes routes = new Routes();
  private final PageAuthorizer authorizer;
  private final Supplier<SslContext> tls;
  private final Channel port;

  /**
   * Opens the port.
   *
   * @param timeout the maximum time from accepting a connection to sending its response
   * @throws IOException if the address cannot be bound
   */
  public HttpServerPort(
      InetSocketAddress bind, Duration timeout, PageAuthorizer authorizer, Pages pages)
      throws IOException {
    this.authorizer = authorizer;
    this.tls = authorizer.credentials().cachePerKeys(keys -> TlsOrPlain.server(keys).build());
    this.openConnections = new HttpConnections(timeout);
    this.pages = pages;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(thread)
            .channel(ResilientServerChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childHandler(connectionInitializer())
            .bind(bind)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stop();
      throw new IOException("cannot bind " + bind, bound.cause());
    }
    port = bound.channel();
  }

  private ChannelInitializer<Channel> connectionInitializer() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel connection) {
        openConnections.admit(connection);
        connection
            .pipeline()
            .addLast(new TlsDetector(authorizer.credentials(), tls))
            .addLast(new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_HEADER_BYTES))
            .addLast(new RequestHandler(pages, routes, authorizer, openConnections));
      }
    };
  }

  /**
   * Registers a route that handles a path and everything below it, in place of the default handler.
   *
   * @param path a single path segment, such as {@code /metrics}, or {@code /} for the root alone
   */
  public void route(String path, Route route) {
    routes.add(path, route);
  }

  /**
   * Registers a read-only page whose response takes time. It is authorized like the default
   * handler's pages, and that handler still gets the other methods and the paths below this one.
   *
   * @param page called on the port's thread, so it must not block
   */
  public void asyncPage(String path, Supplier<CompletionStage<JsonResponse>> page) {
    route(
        path,
        request -> {
          CompletionStage<JsonResponse> response =
              READ_METHODS.contains(request.method()) && path.equals(request.uri().getPath())
                  ? page.get()
                  : CompletableFuture.completedFuture(
                      pages.handle(request.method(), request.uri()));
          return response.thenApplyAsync(
              full -> authorizer.filter(request, full).toRouteResponse(), thread);
        });
  }

  /** Returns the port number that the server listens on. */
  public int portNumber() {
    return ((InetSocketAddress) port.localAddress()).getPort();
  }

  /** Closes the port and all connections immediately. */
  @Override
  public void close() {
    var _ = port.close().awaitUninterruptibly();
    stop();
  }

  private void stop() {
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
