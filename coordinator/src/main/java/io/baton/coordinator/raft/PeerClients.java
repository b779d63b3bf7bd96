package io.baton.coordinator.raft;

import io.baton.coordinator.security.TrustSettings;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.PeerGrpc;
import io.baton.tls.Dialer;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/** Channels to the peer services of the other coordinators. Thread-safe. */
public final class PeerClients implements AutoCloseable {
  /**
   * What may be on its way at once: enough for links between data centres, and so little that pings
   * come through a slow link in time, behind a snapshot.
   */
  private static final int WINDOW_BYTES = 256 << 10;

  private final RaftConfig config;
  private final TrustSettings trust;
  private final Dialer dialer;
  private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

  /**
   * Channels are opened when they are asked for, at this coordinator's own addresses for its peers.
   */
  public PeerClients(RaftConfig config, TrustSettings trust) {
    this.trust = trust;
    this.dialer = new Dialer(trust.outward());
    this.config = config;
  }

  /** By which coordinators know each other. */
  TrustSettings trust() {
    return trust;
  }

  /**
   * Those addresses, each given with an id, at which a coordinator has that cluster's state, or
   * will not say. Blocks for seconds.
   */
  public List<String> serving(String clusterId, Map<String, String> idByAddress) {
    List<String> found = new ArrayList<>();
    idByAddress.forEach(
        (address, id) -> {
          try {
            if (at(id, address).describe(config.self()).getClusterId().equals(clusterId)) {
              found.add(address);
            }
          } catch (IOException e) {
            if (isRefusal(Status.fromThrowable(e))) {
              found.add(address + " (" + e.getMessage() + ")");
            }
          }
        });
    return found;
  }

  private static boolean isRefusal(Status status) {
    return status.getCause() instanceof SSLException
        || status.getCode() == Status.Code.UNAUTHENTICATED
        || status.getCode() == Status.Code.PERMISSION_DENIED;
  }

  /** Empty: it does not answer. */
  Optional<Description> describe(String id, String advertised) {
    try {
      return Optional.of(at(id, advertised).describe(config.self()));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }

  PeerClient to(RaftConfig.Addresses peer) {
    return at(peer.id(), peer.apiAddress());
  }

  PeerClient at(String id, String advertised) {
    return new PeerClient(config.clusterName(), PeerGrpc.newBlockingStub(channel(id, advertised)));
  }

  /** To the API port of another coordinator, as this coordinator. */
  public ManagedChannel channel(String id, String advertised) {
    String address = config.dialApi().getOrDefault(id, advertised);
    ManagedChannel channel = channels.computeIfAbsent(address, this::open);
    // After a failure gRPC fails every call until it has connected, which it tries ever more
    // seldom.
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.enterIdle();
    }
    return channel;
  }

  /** A proxy that the machine has for the web knows no way to coordinators. */
  private ManagedChannel open(String address) {
    return dialer.open(
        NettyChannelBuilder.forTarget(address)
            .proxyDetector(target -> null)
            .flowControlWindow(WINDOW_BYTES));
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
