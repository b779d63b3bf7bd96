package io.baton.coordinator.raft;

import io.baton.coordinator.service.FaultHandler;
import io.baton.coordinator.service.LogStatus;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Halts a coordinator that was removed from the cluster while it was down. Its own log does not
 * contain the removal and no peer contacts it, so it would otherwise wait for a leader forever. The
 * detector polls the other coordinators while no leader is known.
 */
final class RemovalDetector implements AutoCloseable {
  private static final long POLL_INTERVAL_MILLIS = 2_000;

  private final RaftConfig config;
  private final String group;
  private final PeerClients peers;
  private final Supplier<LogStatus> status;
  private final FaultHandler faults;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-retired"));

  RemovalDetector(
      RaftConfig config,
      String group,
      PeerClients peers,
      Supplier<LogStatus> status,
      FaultHandler faults) {
    this.config = config;
    this.group = group;
    this.peers = peers;
    this.status = status;
    this.faults = faults;
  }

  void start() {
    var unused =
        thread.scheduleWithFixedDelay(
            this::tick, POLL_INTERVAL_MILLIS, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (status.get().leaderId().isEmpty() && isRemoved() && !thread.isShutdown()) {
      throw faults.fatal(
          "coordinator %s was removed from the cluster, and its id cannot be reused; add it again with a new id"
              .formatted(config.self()),
          null);
    }
  }

  private boolean isRemoved() {
    return config.coordinators().stream()
        .filter(peer -> !peer.id().equals(config.self()))
        .flatMap(peer -> peers.describe(peer.id(), peer.apiAddress()).stream())
        .anyMatch(response -> response.getRetired() && response.getGroup().equals(group));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
