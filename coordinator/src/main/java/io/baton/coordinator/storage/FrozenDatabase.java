package io.baton.coordinator.storage;

import io.baton.coordinator.codec.EntityCodec;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.service.SnapshotStore.Position;
import io.baton.coordinator.state.model.Entity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * State and history of one moment. Made on the core thread, at once and without the disk; written
 * elsewhere.
 *
 * <p>Only that thread writes to the live database, so that a checkpoint of it holds the history of
 * the moment. It shares the live one's tables where there are hard links; the state is written to
 * it, and never to the live one.
 */
final class FrozenDatabase {
  /** What a database is read from; the rest is RocksDB's lock, its own log, an empty log. */
  private static final Pattern NEEDED = Pattern.compile("CURRENT|MANIFEST-.*|OPTIONS-.*|.*\\.sst");

  private final LiveDatabase live;
  private final HistoryStore.Unsaved history;
  private final Position position;
  private final List<Entity> state;
  private long stateBytes;

  /**
   * Freezes it.
   *
   * @param position of the last entry written
   * @param state all of it
   */
  FrozenDatabase(HistoryStore history, Position position, List<Entity> state) {
    this.live = history.db;
    this.history = history.draft();
    this.position = position;
    this.state = state;
  }

  /** Brings history to the live database alone; false: that is being closed. */
  boolean save() throws RocksDBException {
    live.copying.lock();
    try {
      if (!live.isClosing()) {
        history.save();
      }
      return !live.isClosing();
    } finally {
      live.copying.unlock();
    }
  }

  /**
   * Writes it to a directory that doesn't exist; call it once. Blocks for as long as the disk does.
   *
   * @param sharing whether tables may be shared by hard links
   * @return false: the live database is being closed, and the copy is not whole
   */
  boolean copyTo(Path directory, boolean sharing) throws IOException, RocksDBException {
    live.copying.lock();
    try {
      if (!save()) {
        return false;
      }
      if (sharing) {
        checkpoint(directory);
      } else {
        Files.createDirectory(directory);
      }
      try (LiveDatabase copy = LiveDatabase.copyAt(directory)) {
        if (!sharing && !copied(copy)) {
          return false;
        }
        if (!wroteState(copy)) {
          return false;
        }
        copy.applied(position);
        copy.flush();
        stateBytes = copy.stateSize();
      }
    } finally {
      live.copying.unlock();
    }
    deleteNeedless(directory);
    return true;
  }

  private void checkpoint(Path directory) throws RocksDBException {
    live.flush(); // a checkpoint takes what is in files, and in a log that there isn't
    try (Checkpoint checkpoint = Checkpoint.create(live.db)) {
      checkpoint.createCheckpoint(directory.toString());
    }
  }

  /** Copies the history; false: the live database is being closed. */
  private boolean copied(LiveDatabase copy) throws RocksDBException {
    Map<ColumnFamilyHandle, ColumnFamilyHandle> families =
        Map.of(live.history, copy.history, live.lasting, copy.lasting);
    try (BatchWriter bulk = new BatchWriter(copy)) {
      for (Map.Entry<ColumnFamilyHandle, ColumnFamilyHandle> family : families.entrySet()) {
        try (RocksIterator all = live.iterate(family.getKey())) {
          for (all.seekToFirst(); all.isValid() && !live.isClosing(); all.next()) {
            bulk.put(family.getValue(), all.key(), all.value());
          }
          all.status();
        }
      }
    }
    return !live.isClosing();
  }

  /** What the state takes in the copy that was written. */
  long stateBytes() {
    return stateBytes;
  }

  /** False: the live database is being closed. */
  private boolean wroteState(LiveDatabase copy) throws RocksDBException {
    try (BatchWriter bulk = new BatchWriter(copy)) {
      for (Entity entity : state) {
        if (live.isClosing()) {
          return false;
        }
        bulk.put(copy.state, EntityCodec.encodeKey(entity.key()), EntityCodec.encode(entity));
      }
    }
    return true;
  }

  private static void deleteNeedless(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        if (!NEEDED.matcher(String.valueOf(file.getFileName())).matches()) {
          DurableFiles.deleteTree(file);
        }
      }
    }
  }
}
