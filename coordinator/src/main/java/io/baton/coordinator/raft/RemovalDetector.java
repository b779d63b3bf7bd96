package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.service.FaultHandler;
import io.baton.coordinator.service.LogStatus;
import io.baton.internal.v1.Description;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Halts a coordinator that was removed from the cluster, or whose data directory was replaced,
 * while it was down. Its own log does not contain the removal and no peer contacts it, so it would
 * otherwise wait for a leader forever. The detector polls the other coordinators at startup and
 * while no leader is known.
 */
final class RemovalDetector implements AutoCloseable {
  private static final long POLL_INTERVAL_MILLIS = 2_000;

  private final RaftConfig config;
  private final DirectoryMarker marker;
  private final PeerClients peers;
  private final Supplier<LogStatus> status;
  private final FaultHandler faults;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-retired"));

  RemovalDetector(
      RaftConfig config,
      DirectoryMarker marker,
      PeerClients peers,
      Supplier<LogStatus> status,
      FaultHandler faults) {
    this.config = config;
    this.marker = marker;
    this.peers = peers;
    this.status = status;
    this.faults = faults;
  }

  void start() {
    thread.execute(this::checkWithPeers);
    var unused =
        thread.scheduleWithFixedDelay(
            this::tick, POLL_INTERVAL_MILLIS, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (status.get().leaderId().isEmpty()) {
      checkWithPeers();
    }
  }

  private void checkWithPeers() {
    config.coordinators().stream()
        .filter(peer -> !peer.id().equals(config.self()))
        .flatMap(peer -> peers.describe(peer.id(), peer.apiAddress()).stream())
        .filter(response -> response.getGroup().equals(marker.group()) && !thread.isShutdown())
        .forEach(this::haltIfExcluded);
  }

  private void haltIfExcluded(Description response) {
    if (response.getRetired()) {
      throw faults.fatal(
          "coordinator %s was removed from the cluster, and its id cannot be reused; add it again with a new id"
              .formatted(config.self()),
          null);
    }
    VoterId registered =
        new VoterId(
            config.self(), response.getRegisteredGeneration(), response.getRegisteredDirectory());
    if (RejoinPolicy.isReplaced(VoterId.of(marker), registered)) {
      throw faults.fatal(RejoinPolicy.replacedMessage(config.self()), null);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
