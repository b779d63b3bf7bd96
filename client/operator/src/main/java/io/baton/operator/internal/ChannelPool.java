package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.HashMap;
import java.util.Map;

/**
 * Holds one gRPC channel per coordinator, and opens each on first use. Channels bypass the
 * machine's web proxy, which has no route to the coordinators. This class is thread-safe.
 */
public final class ChannelPool implements AutoCloseable {
  /**
   * The maximum response size. A status response can list a thousand members with 4 KB of metadata
   * each.
   */
  private static final int MAX_RESPONSE_BYTES = 64 << 20;

  private final Map<HostPort, ManagedChannel> channels = new HashMap<>();
  private final Credentials credentials;
  private final Dialer dialer;
  private boolean closed;

  public ChannelPool(Credentials credentials) {
    this.credentials = credentials;
    dialer = new Dialer(credentials);
  }

  /**
   * Returns the channel to an endpoint without blocking. It resets the connect backoff, so that a
   * connection that just failed is retried immediately.
   */
  public synchronized ManagedChannel channelTo(HostPort endpoint) {
    if (closed) {
      throw new CommandFailure(ExitCode.INTERRUPTED, "the client is closed");
    }
    ManagedChannel channel = channels.computeIfAbsent(endpoint, this::open);
    channel.resetConnectBackoff();
    return channel;
  }

  private ManagedChannel open(HostPort endpoint) {
    return dialer.open(
        NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
            .proxyDetector(target -> null)
            .maxInboundMessageSize(MAX_RESPONSE_BYTES));
  }

  @Override
  public synchronized void close() {
    closed = true;
    channels.values().forEach(ManagedChannel::shutdownNow);
    credentials.close();
  }
}
