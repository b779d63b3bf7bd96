package io.baton.connection.internal;

import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds one connection per route, and opens each on first use. A route is an address, with a suffix
 * for any {@linkplain RouteMap further connection} to it. Connections bypass the machine's web
 * proxy, which cannot reach the coordinators.
 *
 * <p>The pool has no timers. A caller that misses a response calls {@link #check}, so an idle
 * client pays nothing. gRPC's slower keepalive ends the calls that nobody checks, such as the
 * download of a backup. A replaced connection stays open until its calls have ended. Thread-safe.
 */
public class ConnectionPool implements AutoCloseable {
  /** A status response can list a thousand members with 4 KB of metadata each. */
  private static final int MAX_RESPONSE_BYTES = 64 << 20;

  private final Map<String, Connection> connections = new ConcurrentHashMap<>();
  private final Map<String, HostResolver> resolvers = new ConcurrentHashMap<>();
  private final Set<ManagedChannel> retired = ConcurrentHashMap.newKeySet();
  private final Credentials credentials;
  private final Dialer dialer;

  /** gRPC's shared threads would outlive the pool, and delay the JVM's exit by 300 ms. */
  private final EventLoopGroup network;

  private volatile boolean closed;

  /** Creates a pool, which closes the credentials when it is closed. */
  public ConnectionPool(Credentials credentials) {
    this(
        credentials,
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("baton-net", true), NioIoHandler.newFactory()));
  }

  /** Creates a pool with the given NIO threads, which it also stops when it is closed. */
  protected ConnectionPool(Credentials credentials, EventLoopGroup network) {
    this.credentials = credentials;
    this.network = network;
    this.dialer = new Dialer(credentials);
  }

  /** Returns the headers of a call that needs the leader, and that a follower may relay. */
  public static Metadata relayHeaders() {
    Metadata headers = new Metadata();
    headers.put(Dialer.RELAY, "true");
    return headers;
  }

  /** Returns the credentials of all connections. */
  public Credentials credentials() {
    return credentials;
  }

  /** Adjusts the settings of a new channel. */
  protected void configure(NettyChannelBuilder builder) {}

  /** Returns a number that grows whenever the existing channels must no longer be used. */
  protected long generation() {
    return credentials.isSecure() ? 1 : 0;
  }

  /** Returns the route's channel without blocking. After {@link #close}, its calls fail. */
  public ManagedChannel channelTo(String route) {
    Connection connection = connections.get(route);
    if (connection == null || connection.generation() < generation()) {
      connection = replace(route, connection);
    }
    if (closed) {
      return connection.channel().shutdownNow();
    }
    connection.prepare();
    return connection.channel();
  }

  /** Returns whether the route has an established connection that has not missed a ping. */
  public boolean isConnected(String route) {
    Connection connection = connections.get(route);
    return connection != null
        && connection.isEstablished()
        && !connection.health().isSuspect(System.nanoTime());
  }

  /**
   * Pings the route's connection if it is quiet, or replaces it if an earlier ping or its handshake
   * has timed out. The old channel is then {@linkplain ManagedChannel#isShutdown shut down}.
   */
  public void check(String route, long timeoutNanos) {
    Connection connection = connections.get(route);
    if (connection == null || closed) {
      return;
    }
    ConnectionHealth health = connection.health();
    long now = System.nanoTime();
    ConnectionHealth.Action action =
        connection.isEstablished()
            ? health.checkEstablished(now, timeoutNanos)
            : health.checkHandshake(now);
    if (action == ConnectionHealth.Action.PING) {
      Ping.send(connection.channel(), health);
    } else if (action == ConnectionHealth.Action.REPLACE) {
      replace(route, connection);
    }
  }

  /**
   * Gives later calls a new connection, which may lead to another coordinator. A handshake in
   * progress still gets its time.
   *
   * @param silentNanos keeps a connection that was established or has responded within this time
   */
  public void reconnect(String route, long silentNanos) {
    Connection connection = connections.get(route);
    if (connection == null || !connection.isEstablished()) {
      check(route, 0);
    } else if (connection.health().isSilentFor(silentNanos, System.nanoTime())) {
      replace(route, connection);
    }
  }

  /** Forgets a route. Its connection is closed once its calls have ended. */
  public void drop(String route) {
    resolvers.remove(route);
    retire(connections.remove(route));
  }

  private Connection replace(String route, @Nullable Connection old) {
    Connection current;
    synchronized (connections) {
      current = connections.get(route);
      if (current == null || current.equals(old)) {
        current =
            open(RouteMap.addressOf(route), old == null ? new ConnectionHealth() : old.health());
        connections.put(route, current);
      }
    }
    retire(old);
    return current;
  }

  @SuppressWarnings("deprecation") // the alternative is a registry that the application shares
  private Connection open(String address, ConnectionHealth health) {
    HostPort endpoint = HostPort.parse(address);
    HostResolver resolver = resolvers.getOrDefault(address, new HostResolver(endpoint));
    resolvers.put(address, resolver);
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(resolver.getDefaultScheme() + ":///server")
            .nameResolverFactory(resolver)
            .eventLoopGroup(network)
            .channelType(NioSocketChannel.class)
            .maxInboundMessageSize(MAX_RESPONSE_BYTES);
    configure(Dialer.withKeepAlive(builder));
    health.onDisconnected();
    return new Connection(dialer, builder, health, generation());
  }

  private void retire(@Nullable Connection connection) {
    if (connection != null) {
      retired.removeIf(ManagedChannel::isTerminated);
      retired.add(connection.channel());
      connection.channel().shutdown();
    }
  }

  /** Returns all channels that may still have calls. */
  private List<ManagedChannel> allChannels() {
    List<ManagedChannel> all = new ArrayList<>(retired);
    for (Connection connection : connections.values()) {
      all.add(connection.channel());
    }
    return all;
  }

  /** Returns whether {@link #close} has been called. */
  public boolean isClosed() {
    return closed;
  }

  /**
   * Cancels all calls, and waits briefly for their listeners to be notified, even if the thread was
   * already interrupted.
   */
  @Override
  public void close() {
    closed = true;
    for (ManagedChannel channel : allChannels()) {
      channel.shutdownNow();
    }
    credentials.close();
    boolean interrupted = Thread.interrupted();
    for (ManagedChannel channel : allChannels()) {
      try {
        if (!channel.awaitTermination(1, TimeUnit.SECONDS)) {
          break;
        }
      } catch (InterruptedException e) {
        interrupted = true;
        break;
      }
    }
    var _ = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
