package io.baton.agent.internal.transport;

import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.http.ResilientEventLoops;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.HostPort;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.PreferHeapByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps one gRPC channel per coordinator, which all streams of the runtime share. */
public class CoordinatorChannels implements AutoCloseable {
  /** Long enough for the response to a lost SYN, which is retransmitted after 1 s. */
  private static final int CONNECT_TIMEOUT_MILLIS = 1_800;

  private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;
  private static final int NETWORK_THREADS = 2;

  /** gRPC's default size. Setting it turns off the pings with which gRPC would tune it. */
  private static final int FLOW_CONTROL_BYTES = 1024 * 1024;

  /**
   * The shortest ping interval that gRPC allows a client. The coordinators permit two pings per
   * second.
   */
  private static final int PING_SECONDS = 10;

  private static final int PING_TIMEOUT_SECONDS = 2;

  /**
   * The minimum time between two reconnections to an unresponsive address. It is shorter than any
   * stream timeout.
   */
  private static final long MIN_RECONNECT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /**
   * An agent's messages are small, so it uses plain heap buffers. gRPC's pool would take 2 MB of
   * direct memory per arena, and would load the JDK Flight Recorder.
   */
  private static final ByteBufAllocator BUFFERS =
      new PreferHeapByteBufAllocator(new UnpooledByteBufAllocator(false));

  /** The age from which an unresponsive channel is replaced. Any handshake takes less. */
  private static final long REPLACE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** The time and the {@link InternalErrors#count} at which a channel was created. */
  private record Origin(long nanos, long errors) {}

  private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final Set<ManagedChannel> dropped = ConcurrentHashMap.newKeySet();
  private final InternalErrors errors = new InternalErrors();
  private final EventLoopGroup network =
      ResilientEventLoops.create(NETWORK_THREADS, "baton-net", errors::record);
  private final Map<String, Origin> origins = new ConcurrentHashMap<>();
  private final Map<String, Long> lastReconnectAt = new ConcurrentHashMap<>();
  private final Executor executor;
  private final Executor resolverExecutor;
  private final Credentials credentials;
  private final Dialer dialer;
  private final Set<ManagedChannel> plaintextChannels = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;
  private @Nullable String processId;

  /** Creates channels that use plaintext. */
  public CoordinatorChannels(Executor executor, Executor resolverExecutor) {
    this(executor, resolverExecutor, Credentials.NONE);
  }

  /**
   * Creates channels that use the given credentials.
   *
   * @param executor runs the listeners of calls; must not be blocked
   * @param resolverExecutor runs DNS lookups, which may be slow
   */
  public CoordinatorChannels(
      Executor executor, Executor resolverExecutor, Credentials credentials) {
    this.credentials = credentials;
    this.dialer = new Dialer(credentials);
    this.executor = executor;
    this.resolverExecutor = resolverExecutor;
  }

  public InternalErrors errors() {
    return errors;
  }

  public Credentials credentials() {
    return credentials;
  }

  /**
   * Returns the channel to the address, ready to connect immediately. A channel that is backing off
   * after a failure is reset. One that has been exposed to an {@link Error} is replaced, because
   * gRPC does not recover from those. After {@link #close}, calls on the returned channel fail,
   * because there are no threads to connect it.
   */
  public ManagedChannel channelTo(String address) {
    Origin origin = origins.get(address);
    if (origin != null && origin.errors() != errors.count()) {
      drop(address);
    }
    ManagedChannel channel = channels.computeIfAbsent(address, this::open);
    if (credentials.isSecure() && plaintextChannels.remove(channel)) {
      drop(address);
      return channelTo(address);
    }
    if (closed) {
      return channel.shutdownNow();
    }
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.enterIdle();
    }
    return channel;
  }

  /** Returns the headers of a session stream or a leader watch. */
  synchronized Metadata agentHeaders() {
    Metadata headers = new Metadata();
    if (credentials.isSecure()) {
      if (processId == null) {
        processId = UUID.randomUUID().toString();
      }
      headers.put(Dialer.PROCESS, processId);
      if (!credentials.filesProblem().isEmpty()) {
        headers.put(Dialer.UNUSABLE_FILES, "true");
      }
    }
    return headers;
  }

  /**
   * Reconnects because a stream to the address has timed out. If many agents report that at once,
   * they get a single new connection, because the coordinator may merely be overloaded by them.
   */
  void reconnectAfterTimeout(String address, long now) {
    replaceIfOld(address);
    ManagedChannel channel = channels.get(address);
    if (channel == null
        || (credentials.isSecure() && channel.getState(false) == ConnectivityState.CONNECTING)) {
      return; // on a busy machine, a handshake that keeps restarting never completes
    }

    if (lastReconnectAt.merge(
            address, now, (last, next) -> next - last < MIN_RECONNECT_INTERVAL_NANOS ? last : next)
        == now) {
      resetConnection(address);
    }
  }

  /** Replaces an unresponsive channel, in case gRPC or Netty has swallowed an {@link Error}. */
  public void replaceIfOld(String address) {
    Origin origin = origins.get(address);
    if (origin != null && System.nanoTime() - origin.nanos() > REPLACE_AFTER_NANOS) {
      drop(address);
    }
  }

  /** Makes later calls to the address use a new connection. Existing calls stay on theirs. */
  private void resetConnection(String address) {
    ManagedChannel channel = channels.get(address);
    if (channel != null) {
      channel.enterIdle();
    }
  }

  /** Runs the task as soon as its calls to the address are certain to use a new connection. */
  void onNewConnection(String address, Runnable task) {
    ManagedChannel channel = channelTo(address);
    channel.enterIdle();
    // The channel handles both requests in order, but possibly on another thread.
    channel.notifyWhenStateChanged(ConnectivityState.SHUTDOWN, task);
  }

  /**
   * Stops gRPC's automatic reconnection after a failure, until the address is requested again. It
   * waits for the state change, because calls fail shortly before the channel reports the failure.
   */
  public void stopReconnecting(String address) {
    ManagedChannel channel = channels.get(address);
    if (channel != null) {
      channel.notifyWhenStateChanged(
          ConnectivityState.CONNECTING,
          () -> {
            if (isReconnecting(address)) {
              resetConnection(address);
            }
          });
    }
  }

  /** Returns whether gRPC is reconnecting automatically after a failure. */
  boolean isReconnecting(String address) {
    ManagedChannel channel = channels.get(address);
    return channel != null && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
  }

  /** Closes the connection once its current calls have finished. */
  void drop(String address) {
    lastReconnectAt.remove(address);
    dropped.removeIf(ManagedChannel::isTerminated);
    origins.remove(address);
    ManagedChannel channel = channels.remove(address);
    if (channel != null) {
      plaintextChannels.remove(channel);
      dropped.add(channel);
      channel.shutdown();
    }
  }

  private ManagedChannel open(String address) {
    origins.put(address, new Origin(System.nanoTime(), errors.count()));
    HostPort endpoint = HostPort.parse(address);
    boolean secure = credentials.isSecure();
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
            .proxyDetector(target -> null)
            .eventLoopGroup(network)
            .channelType(NioSocketChannel.class)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .withOption(ChannelOption.ALLOCATOR, BUFFERS)
            .flowControlWindow(FLOW_CONTROL_BYTES)
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .executor(executor)
            .offloadExecutor(resolverExecutor)
            .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .disableRetry();
    ManagedChannel channel = dialer.open(builder);
    if (!secure) {
      plaintextChannels.add(channel);
    }
    return channel;
  }

  /**
   * Cancels all calls, and waits briefly for their listeners to be notified, even if the thread was
   * already interrupted.
   */
  @Override
  public void close() {
    closed = true;
    credentials.close();
    boolean interrupted = Thread.interrupted();
    Set<ManagedChannel> all = new HashSet<>(channels.values());
    all.addAll(dropped);
    all.forEach(ManagedChannel::shutdownNow);
    for (ManagedChannel channel : all) {
      try {
        if (!channel.awaitTermination(1, TimeUnit.SECONDS)) {
          break;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    Future<?> unused = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
