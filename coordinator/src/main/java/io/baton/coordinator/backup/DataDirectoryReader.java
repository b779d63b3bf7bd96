package io.baton.coordinator.backup;

import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.raft.OfflineLogReader;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.storage.RocksStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All that can be read from the directory of a stopped coordinator: its newest snapshot that is
 * whole, and the log from there to its end or its first damage. The directory is not changed.
 */
public final class DataDirectoryReader {
  private static final int PAGE = 1_000;

  private final RaftConfig config;
  private final Consumer<String> damage;
  private long atMillis;
  private long term;

  /** {@code damage} is told what can't be read, in words. */
  public DataDirectoryReader(RaftConfig config, Consumer<String> damage) {
    this.config = config;
    this.damage = damage;
  }

  /** The bytes of a backup file. The same directory gives the same bytes. */
  public byte[] salvage() throws IOException {
    Path scratch = Files.createTempDirectory("baton-recover-");
    try (DiskSpaceGuard disk = DiskSpaceGuard.of(scratch, DiskSpaceGuard.Bounds.DEFAULT)) {
      for (Path snapshot : snapshots()) {
        try (RocksStore store =
            new RocksStore(copy(snapshot, scratch), disk, BackupRestorer.THROWING)) {
          return replay(store);
        } catch (IOException | IllegalStateException e) {
          damage.accept(snapshot + ": " + e.getMessage());
        }
      }
      try (RocksStore store =
          new RocksStore(scratch.resolve("empty"), disk, BackupRestorer.THROWING)) {
        return replay(store);
      }
    } finally {
      DurableFiles.deleteTree(scratch);
    }
  }

  /** Of the last entry that was salvaged: the disk with the highest knows best. */
  public long term() {
    return term;
  }

  /** The newest first. */
  private List<Path> snapshots() throws IOException {
    Path directory = config.directory().resolve("store/snapshots");
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(path -> name(path).matches("\\d+_\\d{1,18}"))
          .sorted(
              Comparator.comparingLong(path -> -Long.parseLong(name(path).replaceFirst(".*_", ""))))
          .toList();
    }
  }

  /** A store with that snapshot alone. */
  private static Path copy(Path snapshot, Path scratch) throws IOException {
    Path store = scratch.resolve(name(snapshot));
    Path copy = Files.createDirectories(store.resolve("snapshots").resolve(name(snapshot)));
    try (Stream<Path> files = Files.list(snapshot)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(name(file)));
      }
    }
    return store;
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private byte[] replay(RocksStore store) throws IOException {
    ClusterState state = store.reload();
    atMillis =
        store.eventsBackFrom(Long.MAX_VALUE, 1).stream().mapToLong(HistoryEvent::atMillis).sum();
    term = store.newest().map(SnapshotStore.Position::term).orElse(0L);
    long first = store.newest().map(position -> position.index() + 1).orElse(0L);
    OfflineLogReader.replay(
            config,
            first,
            (round, ofTerm) -> {
              term = ofTerm;
              RoundResult result = state.apply(round);
              store.write(
                  0,
                  0,
                  result.touched(),
                  result.events(),
                  result.lasting(),
                  state.cluster().compactedRevision());
              atMillis = round.atMillis();
            })
        .ifPresent(damage);
    if (state.cluster().id().isEmpty()) {
      throw new IOException(
          "nothing of a cluster can be read in " + config.directory() + ": restore a backup");
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupFile.write(
        file,
        config.clusterName(),
        atMillis,
        BackupFile.entities(state),
        from -> store.lastingFrom("", from, PAGE));
    return file.toByteArray();
  }
}
