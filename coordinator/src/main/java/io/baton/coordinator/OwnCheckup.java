package io.baton.coordinator;

import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.TrialWrites;
import io.baton.coordinator.raft.PeerWays;
import io.baton.coordinator.security.Trust;
import io.baton.coordinator.service.Checkup;
import io.baton.coordinator.state.Coordinator;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Puts the checkup together from the disk, the peers and the configuration. Thread-safe. */
final class OwnCheckup implements Checkup {
  private static final Duration REST = Duration.ofSeconds(5);
  private static final long STALLED_MILLIS = 3_000;

  private final ServerConfig config;
  private final Trust trust;
  private final PeerWays peers;
  private final SharedMeasurement<Disk> disk = shared();
  private final SharedMeasurement<List<Way>> ways = shared();

  OwnCheckup(ServerConfig config, Trust trust, PeerWays peers) {
    this.config = config;
    this.trust = trust;
    this.peers = peers;
  }

  private static <T> SharedMeasurement<T> shared() {
    return new SharedMeasurement<>(
        REST,
        System::nanoTime,
        work -> {
          Thread thread = new Thread(work, "baton-checkup");
          thread.setDaemon(true);
          thread.start();
        });
  }

  @Override
  public CompletableFuture<Disk> disk() {
    return disk.of(() -> TrialWrites.in(config.node().dataDir()))
        .completeOnTimeout(Disk.STALLED, STALLED_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<List<Way>> ways(List<Coordinator> coordinators) {
    return ways.of(
        () -> peers.to(coordinators.isEmpty() ? RaftWiring.coordinators(config) : coordinators));
  }

  @Override
  public Setup setup() {
    Credentials own = trust.credentials();
    return new Setup(
        config.timing().electionMin().toMillis(),
        config.timing().electionMax().toMillis(),
        config.advanced().disk().watermarkBytes(),
        own.isSecure() ? trust.mode().name().toLowerCase(Locale.ROOT) : "",
        config.exposed(),
        own.isSecure() ? own.keys().chain() : List.of(),
        own.isSecure() ? List.of(own.keys().trust().getAcceptedIssuers()) : List.of());
  }
}
