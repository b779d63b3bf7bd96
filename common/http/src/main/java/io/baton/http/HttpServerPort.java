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
 * A port for short questions, one a connection. One thread serves all, and none can keep it: a
 * connection ends with its answer, after a time, or as the oldest when there are too many, so that
 * whoever comes next is heard, however many are slow. {@linkplain RouteResponse#stream Streams}
 * stay, and are counted apart.
 */
public final class HttpServerPort implements AutoCloseable {
  /** Connections at a time. */
  static final int CONNECTIONS = 256;

  /** Answers that go on, beside these. */
  static final int STREAMS = 64;

  private static final int BACKLOG = 128;
  private static final int LONGEST_LINE = 4 << 10;
  private static final int LARGEST_HEADERS = 16 << 10;

  /** What is answered to whom. Called on the port's thread: must not block. */
  public interface Pages {
    /** The answer to a request. */
    Answer answer(String method, URI uri);
  }

  /** A status, and JSON. */
  public record Answer(int status, String body) {
    static final Answer BAD_REQUEST = new Answer(400, "{\"status\":\"bad request\"}\n");
    static final Answer NO_TLS =
        new Answer(
            400, "{\"status\":\"bad request\",\"reason\":\"this port speaks plain HTTP\"}\n");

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
   *
   * @param limit from the connection to its answer
   * @throws IOException it can't be bound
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
      throw new IOException("can't bind " + bind, bound.cause());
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
   * Has a route answer from now on, in place of the pages, for a path and all below it.
   *
   * @param path one segment, as {@code /metrics}
   */
  public void route(String path, Route route) {
    routes.add(path, route);
  }

  /** The port it listens on. */
  public int number() {
    return ((InetSocketAddress) port.localAddress()).getPort();
  }

  /** Closes the port and every connection at once. */
  @Override
  public void close() {
    var unused = port.close().awaitUninterruptibly();
    stop();
  }

  private void stop() {
    Future<?> unused = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
