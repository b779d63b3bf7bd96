package io.baton.coordinator.backup;

import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.raft.OfflineLogReader;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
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
 * Salvages the state from the data directory of a stopped coordinator. It loads the newest intact
 * snapshot, and replays the log up to its end or the first corrupt entry. The directory is not
 * modified.
 */
public final class DataDirectoryReader {
  private static final int PAGE_SIZE = 1_000;

  private final RaftConfig config;
  private final Consumer<String> onDamage;
  private long atMillis;
  private long term;

  /**
   * Creates a reader.
   *
   * @param onDamage receives a description of each part that cannot be read
   */
  public DataDirectoryReader(RaftConfig config, Consumer<String> onDamage) {
    this.config = config;
    this.onDamage = onDamage;
  }

  /**
   * Returns the salvaged state as the bytes of a backup file. The same directory always yields the
   * same bytes.
   */
  public byte[] salvage() throws IOException {
    Path scratch = Files.createTempDirectory("baton-recover-");
    try (DiskSpaceGuard disk = DiskSpaceGuard.of(scratch, DiskSpaceGuard.Bounds.DEFAULT)) {
      for (Path snapshot : snapshots()) {
        try (RocksStore store =
            new RocksStore(copy(snapshot, scratch), disk, BackupRestorer.THROWING)) {
          return replay(store);
        } catch (IOException | IllegalStateException e) {
          onDamage.accept(snapshot + ": " + e.getMessage());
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

  /**
   * Returns the term of the last salvaged entry. Among several disks, the one with the highest term
   * is the most up to date.
   */
  public long term() {
    return term;
  }

  /** Returns the snapshot directories, newest first. */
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

  /**
   * Creates a store directory under {@code scratch} that contains only a copy of the given
   * snapshot.
   */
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
            (round, entryTerm) -> {
              term = entryTerm;
              RoundResult result = StateMachine.apply(state, round);
              store.write(
                  0,
                  0,
                  result.touched(),
                  result.events(),
                  result.lasting(),
                  state.cluster().compactedRevision());
              atMillis = round.atMillis();
            })
        .ifPresent(onDamage);
    if (state.cluster().id().isEmpty()) {
      throw new IOException(
          "no readable cluster state in " + config.directory() + "; restore a backup instead");
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupFile.write(
        file,
        config.clusterName(),
        atMillis,
        BackupFile.entities(state),
        from -> store.retainedFrom("", from, PAGE_SIZE));
    return file.toByteArray();
  }
}
