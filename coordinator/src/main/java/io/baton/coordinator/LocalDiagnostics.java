package io.baton.coordinator;

import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.FsyncProbe;
import io.baton.coordinator.raft.PeerPortProbe;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.Diagnostics;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Collects this coordinator's data for {@code baton doctor}: disk latency, peer connectivity and configuration. Thread-safe.
 */
final class LocalDiagnostics implements Diagnostics {
  private static final Duration REST = Duration.ofSeconds(5);
  private static final long STALLED_MILLIS = 3_000;

  private final ServerConfig config;
  private final TrustSettings trust;
  private final PeerPortProbe peers;
  private final ThrottledMeasurement<Disk> disk = shared();
  private final ThrottledMeasurement<List<Way>> ways = shared();

  LocalDiagnostics(ServerConfig config, TrustSettings trust, PeerPortProbe peers) {
    this.config = config;
    this.trust = trust;
    this.peers = peers;
  }

  private static <T> ThrottledMeasurement<T> shared() {
    return new ThrottledMeasurement<>(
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
    return disk.of(() -> FsyncProbe.in(config.node().dataDir()))
        .completeOnTimeout(Disk.STALLED, STALLED_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<List<Way>> ways(List<CoordinatorInfo> coordinators) {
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
