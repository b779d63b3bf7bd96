package io.baton.http;

import io.baton.tls.TlsOrPlain;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A small HTTP server that handles one short request per connection. A single thread serves all connections, and no client can tie it up: a connection is closed after its response, after a timeout, or as the oldest one when the connection limit is exceeded. A new client is therefore served no matter how many others are slow. {@linkplain RouteResponse#stream Streams} stay open and have a separate limit.
 */
public final class HttpServerPort implements AutoCloseable {
  /**
   * The maximum number of concurrent connections, not counting streams.
   */
  static final int CONNECTIONS = 256;

  /**
   * The maximum number of concurrent streaming responses.
   */
  static final int STREAMS = 64;

  private static final int BACKLOG = 128;
  private static final int LONGEST_LINE = 4 << 10;
  private static final int LARGEST_HEADERS = 16 << 10;

  /**
   * Handles the requests that match no route. Called on the port's thread, so it must not block.
   */
  public interface Pages {
    /**
     * Returns the response to a request.
     */
    Answer answer(String method, URI uri);
  }

  /**
   * An HTTP status and a JSON body.
   */
  public record Answer(int status, String body) {
    static final Answer BAD_REQUEST = new Answer(400, "{\"status\":\"bad request\"}\n");
    static final Answer NO_TLS =
        new Answer(
            400, "{\"status\":\"bad request\",\"reason\":\"this port serves plain HTTP, not HTTPS\"}\n");

    RouteResponse reply() {
      return RouteResponse.json(status, body);
    }
  }

  private final MultiThreadIoEventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("baton-http", true), NioIoHandler.newFactory());

  private final HttpConnections open;
  private final Pages pages;
  private final Routes routes = new Routes();
  private final PageAuthorizer guard;
  private final Supplier<SslContext> tls;
  private final Channel port;

  /**
   * Opens the port.
   * @param limit the maximum time from accepting a connection to sending its response
   * @throws IOException if the address cannot be bound
   */
  public HttpServerPort(InetSocketAddress bind, Duration limit, PageAuthorizer guard, Pages pages)
      throws IOException {
    this.guard = guard;
    this.tls = guard.credentials().following(keys -> TlsOrPlain.server(keys).build());
    this.open = new HttpConnections(limit);
    this.pages = pages;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(thread)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childHandler(connections())
            .bind(bind)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stop();
      throw new IOException("cannot bind " + bind, bound.cause());
    }
    port = bound.channel();
  }

  private ChannelInitializer<Channel> connections() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel connection) {
        open.admit(connection);
        connection
            .pipeline()
            .addLast(new TlsDetector(guard.credentials(), tls))
            .addLast(new HttpServerCodec(LONGEST_LINE, LARGEST_HEADERS, LARGEST_HEADERS))
            .addLast(new RequestHandler(pages, routes, guard, open));
      }
    };
  }

  /**
   * Registers a route that handles a path and everything below it, in place of the default handler.
   * @param path a single path segment, such as {@code /metrics}
   */
  public void route(String path, Route route) {
    routes.add(path, route);
  }

  /**
   * Returns the port number that the server listens on.
   */
  public int number() {
    return ((InetSocketAddress) port.localAddress()).getPort();
  }

  /**
   * Closes the port and all connections immediately.
   */
  @Override
  public void close() {
    var unused = port.close().awaitUninterruptibly();
    stop();
  }

  private void stop() {
    Future<?> unused = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
