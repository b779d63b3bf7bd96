package io.baton.agent.internal.transport;

import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One connection to each coordinator, shared by every stream of the runtime. */
public class CoordinatorChannels implements AutoCloseable {
  /** A SYN that was lost is sent again after 1 s: there has to be time for its answer. */
  private static final int CONNECT_TIMEOUT_MILLIS = 1_800;

  private static final int LARGEST_MESSAGE_BYTES = 16 * 1024 * 1024;
  private static final int NETWORK_THREADS = 2;

  /** The least that gRPC lets a client ask for; the coordinators permit twice a second. */
  private static final int PING_SECONDS = 10;

  private static final int PING_TIMEOUT_SECONDS = 2;

  /** Less than any stream is given. */
  private static final long DISTRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final Set<ManagedChannel> dropped = ConcurrentHashMap.newKeySet();
  private final EventLoopGroup network =
      new MultiThreadIoEventLoopGroup(
          NETWORK_THREADS, new DefaultThreadFactory("baton-net", true), NioIoHandler.newFactory());
  private final Map<String, Long> distrusted = new ConcurrentHashMap<>();
  private final Executor executor;
  private final Executor lookUps;
  private final Credentials credentials;
  private final Dialer dialer;
  private final Set<ManagedChannel> plain = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** In plaintext. */
  public CoordinatorChannels(Executor executor, Executor lookUps) {
    this(executor, lookUps, Credentials.NONE);
  }

  /**
   * @param executor for what calls bring; must not be held up
   * @param lookUps for names, whose server may be slow
   */
  public CoordinatorChannels(Executor executor, Executor lookUps, Credentials credentials) {
    this.credentials = credentials;
    this.dialer = new Dialer(credentials);
    this.executor = executor;
    this.lookUps = lookUps;
  }

  public Credentials credentials() {
    return credentials;
  }

  /**
   * The channel to that address, ready to connect at once: one that waits after a failure is
   * started afresh. After {@link #close} its calls fail: there are no threads to connect it.
   */
  public ManagedChannel to(String address) {
    ManagedChannel channel = channels.computeIfAbsent(address, this::open);
    if (credentials.isSecure() && plain.remove(channel)) {
      drop(address);
      return to(address);
    }
    if (closed) {
      return channel.shutdownNow();
    }
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.enterIdle();
    }
    return channel;
  }

  /**
   * A stream to that address was silent. Where many agents find that at once, they get one new
   * connection, and not one each: the coordinator may only be busy with them.
   */
  void distrust(String address, long now) {
    ManagedChannel channel = channels.get(address);
    if (channel == null
        || (credentials.isSecure() && channel.getState(false) == ConnectivityState.CONNECTING)) {
      return; // a handshake that begins anew on a busy machine never ends
    }

    if (distrusted.merge(address, now, (last, next) -> next - last < DISTRUST_NANOS ? last : next)
        == now) {
      connectAfresh(address);
    }
  }

  /** Later calls to that address get a new connection; present ones stay on theirs. */
  private void connectAfresh(String address) {
    ManagedChannel channel = channels.get(address);
    if (channel != null) {
      channel.enterIdle();
    }
  }

  /**
   * After a failure gRPC dials on by itself; no more, until somebody asks for that address. Calls
   * fail a moment before the channel says that it did.
   */
  public void rest(String address) {
    ManagedChannel channel = channels.get(address);
    if (channel != null) {
      channel.notifyWhenStateChanged(
          ConnectivityState.CONNECTING,
          () -> {
            if (isTroubled(address)) {
              connectAfresh(address);
            }
          });
    }
  }

  /** Whether gRPC is trying to connect by itself after a failure. */
  boolean isTroubled(String address) {
    ManagedChannel channel = channels.get(address);
    return channel != null && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
  }

  /** Ends the connection once the last of its present calls is over. */
  void drop(String address) {
    distrusted.remove(address);
    dropped.removeIf(ManagedChannel::isTerminated);
    ManagedChannel channel = channels.remove(address);
    if (channel != null) {
      plain.remove(channel);
      dropped.add(channel);
      channel.shutdown();
    }
  }

  private ManagedChannel open(String address) {
    CoordinatorEndpoint endpoint = CoordinatorEndpoint.parse(address);
    boolean secure = credentials.isSecure();
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
            .proxyDetector(target -> null)
            .eventLoopGroup(network)
            .channelType(NioSocketChannel.class)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .maxInboundMessageSize(LARGEST_MESSAGE_BYTES)
            .executor(executor)
            .offloadExecutor(lookUps)
            .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(PING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .disableRetry();
    ManagedChannel channel = dialer.open(builder);
    if (!secure) {
      plain.add(channel);
    }
    return channel;
  }

  /** Ends every call, and waits a moment for those who are told of it: interrupted or not. */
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
