package io.baton.simulation.node;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.voters.BootstrapPolicy;
import io.baton.coordinator.state.ClusterState;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.LostDisksCreateNoCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Restarts the only coordinator on an empty disk, as its unit would, and lets the operator restore
 * it later. The production {@link BootstrapPolicy} decides what the coordinator does meanwhile.
 */
public final class LoneDiskLoss {
  private final SimulatedCluster cluster;
  private final LostDisksCreateNoCluster invariant = new LostDisksCreateNoCluster();

  public LoneDiskLoss(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public Invariant invariant() {
    return invariant;
  }

  /** Loses the disk, unless the operator could not restore it, and restores it after the time. */
  public void inject(long emptyNanos) {
    if (!cluster.restores().isPossible()) {
      return;
    }
    SimCoordinator coordinator = cluster.coordinators().getFirst();
    ClusterState lost = coordinator.state();
    SimDirectory empty = new SimDirectory(coordinator.index(), "dir-empty", 1);
    coordinator.mount(empty);
    coordinator.restart();
    invariant.check(coordinator.id(), policy(coordinator.id(), empty.id()).decide(Map.of()));
    cluster
        .scheduler()
        .after(
            emptyNanos,
            () -> {
              cluster.recordCase(
                  CoverageCase.WORKED_WHILE_DISK_WAS_EMPTY,
                  cluster.agents().stream().anyMatch(agent -> !agent.validLeases().isEmpty()));
              cluster.restores().restore(lost, 0);
            });
  }

  private static BootstrapPolicy policy(String id, String directory) {
    RaftConfig config =
        new RaftConfig(
            "sim",
            id,
            id,
            7002,
            List.of(new RaftConfig.Addresses(id, id + ":7002", id + ":7000")),
            Map.of(),
            Map.of(),
            Path.of(directory),
            new RaftConfig.Elections(300, 600),
            new RaftConfig.Retention(100, Duration.ofHours(1), 1L << 40, 0, 16 << 10, true),
            RaftConfig.Preferences.DEFAULT);
    DirectoryMarker marker =
        new DirectoryMarker(
            "sim", id, directory, DirectoryMarker.Phase.EMPTY, "", new TreeMap<>(), 0);
    return new BootstrapPolicy(config, marker, false);
  }
}
