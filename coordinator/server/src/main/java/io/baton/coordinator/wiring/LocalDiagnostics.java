package io.baton.coordinator.wiring;

import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.FsyncProbe;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.raft.peer.PeerPortProbe;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.port.Diagnostics;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Collects this coordinator's data for {@code baton doctor}: disk latency, peer connectivity and
 * configuration. Thread-safe.
 */
final class LocalDiagnostics implements Diagnostics {
  private static final Duration MIN_PROBE_INTERVAL = Duration.ofSeconds(5);
  private static final long DISK_TIMEOUT_MILLIS = 3_000;

  private final ServerConfig config;
  private final ServerMode mode;
  private final TrustSettings trust;
  private final PeerPortProbe peers;
  private final ThrottledMeasurement<Disk> disk = newMeasurement();
  private final ThrottledMeasurement<List<PeerProbe>> ways = newMeasurement();

  LocalDiagnostics(ServerConfig config, ServerMode mode, TrustSettings trust, PeerPortProbe peers) {
    this.config = config;
    this.mode = mode;
    this.trust = trust;
    this.peers = peers;
  }

  private static <T> ThrottledMeasurement<T> newMeasurement() {
    return new ThrottledMeasurement<>(
        MIN_PROBE_INTERVAL,
        System::nanoTime,
        work -> DaemonThreads.named("baton-checkup").newThread(work).start());
  }

  @Override
  public CompletableFuture<Disk> probeDisk() {
    return disk.get(() -> FsyncProbe.measure(config.node().dataDir()))
        .completeOnTimeout(Disk.STALLED, DISK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<List<PeerProbe>> probePeers(List<CoordinatorInfo> coordinators) {
    return ways.get(
        () -> peers.probe(coordinators.isEmpty() ? RaftWiring.coordinators(config) : coordinators));
  }

  @Override
  public Setup setup() {
    Credentials credentials = trust.credentials();
    return new Setup(
        config.timing().electionMin().toMillis(),
        config.timing().electionMax().toMillis(),
        config.advanced().disk().watermarkBytes(),
        trust.modeName(),
        config.isExposed(),
        mode.isDevelopment(),
        credentials.isSecure() ? credentials.keys().chain() : List.of(),
        credentials.isSecure()
            ? List.of(credentials.keys().trust().getAcceptedIssuers())
            : List.of());
  }
}
