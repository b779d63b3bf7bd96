package io.baton.coordinator.backup;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.storage.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Initializes a data directory from a backup. The state is written as a snapshot that precedes the
 * log, so a coordinator that is added later receives it through the normal snapshot transfer.
 */
public final class BackupRestorer {
  /**
   * A fault handler that returns the error for the caller to throw, instead of halting the process.
   */
  static final FaultHandler THROWING =
      (what, cause) -> new IllegalStateException(cause == null ? what : cause.getMessage(), cause);

  private BackupRestorer() {}

  /** Restores a backup into a directory that contains no data. */
  public static void restore(Backup backup, Path path, String coordinator, RestoreOptions options)
      throws IOException {
    ClusterState seed =
        StateRestorer.seed(backup.state(), System.currentTimeMillis(), options.minLockEpoch());
    Map<Entity.Key, Optional<Entity>> retentions = new HashMap<>();
    seed.historyRetentions()
        .values()
        .forEach(each -> retentions.put(each.key(), Optional.of(each)));
    try (DataDirectory directory = DataDirectory.open(path, backup.clusterName(), coordinator);
        DiskSpaceGuard disk = DiskSpaceGuard.of(path, DiskSpaceGuard.Bounds.DEFAULT)) {
      directory.markRestored(
          origin(backup, seed), backup.state().cluster().id(), options.vouchedBy());
      if (options.alone()) {
        // A sole founder needs no peer's agreement. The new Raft group excludes the old voters.
        directory.assignToGroup(
            UUID.randomUUID(), new TreeMap<>(Map.of(coordinator, directory.marker().directory())));
      }
      try (RocksStore store = new RocksStore(path.resolve("store"), disk, THROWING)) {
        var _ = store.reload();
        store.write(1, 1, retentions, List.of(), backup.history(), seed.revision());
        if (store.draft(seed.entities()).flatMap(SnapshotStore.Draft::publish).isEmpty()) {
          throw new IOException("not enough disk space in " + path + " for the restored state");
        }
      }
    }
  }

  /**
   * Returns the name by which the founders verify that they start from the same state. Releases
   * before 0.4.0 drop all locks, and the lock epoch differs if a founder's clock is behind.
   */
  private static String origin(Backup backup, ClusterState seed) {
    return backup.checksum()
        + (seed.entities().noneMatch(LockEpoch.class::isInstance)
            ? ""
            : " (restored by 0.4.0 or later, at lock epoch " + seed.locks().nextEpoch(0) + ")");
  }
}
