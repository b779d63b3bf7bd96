package io.baton.coordinator.raft.peer;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.fitness.ConditionExchange;
import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.raft.fitness.FitnessCodec;
import io.baton.coordinator.raft.fitness.PeerPaths;
import io.baton.coordinator.security.TrustSettings;
import io.baton.internal.v1.Description;
import io.baton.tls.Dialer;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Manages the gRPC channels to the other coordinators' peer services. Thread-safe. */
public final class PeerClients implements AutoCloseable {
  /**
   * The flow-control window. It is large enough for links between data centers, and small enough
   * that pings are not delayed too long behind snapshot data on a slow link.
   */
  private static final int WINDOW_BYTES = 256 << 10;

  private final RaftConfig config;
  private final TrustSettings trust;
  private final Dialer dialer;
  private final PeerPaths paths;
  private final Map<String, PeerChannel> channels = new ConcurrentHashMap<>();
  private final Map<String, Fitness> fitness = new ConcurrentHashMap<>();
  private final Map<String, Long> startedNanos = new ConcurrentHashMap<>();
  private volatile ConditionExchange conditions = ConditionExchange.NONE;

  /**
   * Creates the pool. Channels are opened on demand, and use this coordinator's address overrides
   * for its peers.
   */
  public PeerClients(RaftConfig config, TrustSettings trust) {
    this.trust = trust;
    this.dialer = new Dialer(trust.outboundCredentials());
    this.config = config;
    this.paths = new PeerPaths(config.self(), System::nanoTime);
  }

  public PeerPaths paths() {
    return paths;
  }

  /** Returns the settings with which coordinators authenticate each other. */
  public TrustSettings trust() {
    return trust;
  }

  /**
   * Returns the addresses at which a coordinator is serving the given cluster. An address that
   * fails TLS or denies the request is included with its error, because it may be serving the
   * cluster too. May block for several seconds.
   */
  public List<String> findServing(String clusterId, Map<String, String> idByAddress) {
    List<String> found = new ArrayList<>();
    idByAddress.forEach((address, id) -> {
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

  /** Sets the source of this coordinator's condition, which also receives those of its peers. */
  public void setConditions(ConditionExchange exchange) {
    conditions = exchange;
  }

  public ConditionExchange conditions() {
    return conditions;
  }

  /** Returns a peer's description, or empty if the request fails. */
  public Optional<Description> describe(String id, String advertised) {
    return describe(id, advertised, List.of());
  }

  /** Returns a peer's description, and passes the given reports on to it. */
  public Optional<Description> describe(String id, String advertised, List<byte[]> reports) {
    try {
      long sentNanos = System.nanoTime();
      Description description = at(id, advertised).describe(config.self(), reports);
      fitness.put(id, FitnessCodec.decode(description));
      if (description.getUptimeMillis() > 0) {
        startedNanos.put(
            id, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(description.getUptimeMillis()));
      }
      conditions.onPeerReport(id, description.getCondition().toByteArray(), sentNanos);
      return Optional.of(description);
    } catch (IOException unreachable) {
      startedNanos.put(id, System.nanoTime());
      return Optional.empty();
    }
  }

  /**
   * Returns for how long the peer has been running, or {@code Long.MAX_VALUE} if that is unknown. A
   * peer that did not respond counts as restarted, until it reports otherwise.
   */
  public long uptimeMillis(String id) {
    Long started = startedNanos.get(id);
    return started == null
        ? Long.MAX_VALUE
        : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
  }

  /** Returns the peer's fitness to lead, according to its latest description. */
  public Fitness fitness(String id) {
    return fitness.getOrDefault(id, Fitness.FIT);
  }

  public Fitness ownFitness() {
    return conditions.diskFitness().withAvoidance(config.preferences().avoidLeadership());
  }

  public PeerClient to(RaftConfig.Addresses peer) {
    return at(peer.id(), peer.apiAddress());
  }

  public PeerClient at(String id, String advertised) {
    return new PeerClient(config.clusterName(), owner(id, advertised));
  }

  /** Returns a channel to another coordinator's API port, authenticated as this coordinator. */
  public Channel channel(String id, String advertised) {
    return owner(id, advertised).forCall(null);
  }

  public PeerChannel owner(String id, String advertised) {
    return owner(config.apiAddressOverrides().getOrDefault(id, advertised));
  }

  /** Returns the channel to exactly this address, which may be that of a Raft port. */
  public PeerChannel owner(String address) {
    return channels.computeIfAbsent(address, key -> new PeerChannel(open(key), System::nanoTime));
  }

  /**
   * Opens a channel that ignores the system's web proxy, which has no route to the coordinators.
   */
  private ManagedChannel open(String address) {
    return dialer.open(
        Dialer.withKeepAlive(NettyChannelBuilder.forTarget(address))
            .proxyDetector(target -> null)
            .flowControlWindow(WINDOW_BYTES));
  }

  @Override
  public void close() {
    channels.values().forEach(PeerChannel::close);
  }
}
