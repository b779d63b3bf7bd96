package io.baton.coordinator.storage;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.EntityCodec;
import io.baton.coordinator.codec.NewerDataException;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the history in RocksDB, and takes snapshots of the history and the state. Between
 * snapshots, the state is kept only in memory. The previous run's live database is discarded at
 * startup, because Ratis replays the log from the newest snapshot and the store must not be ahead
 * of it (Ratis pitfall 26).
 *
 * <p>Owned by the core thread, except for the methods that {@link SnapshotStore} allows on any
 * thread. Storage failures are passed to the fault handler.
 */
public final class RocksStore implements EventStore, SnapshotStore, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);

  /**
   * A state up to this size is snapshotted without a free-space check. A log that cannot be purged
   * would take more space.
   */
  private static final long SMALL_STATE_BYTES = 16 << 20;

  private final Path live;
  private final SnapshotDirectory snapshots;
  private final boolean useHardLinks;
  private final DiskSpaceGuard disk;
  private final FaultHandler faults;
  private volatile @Nullable Position newest;
  private volatile long stateBytes;
  private final AtomicInteger loads = new AtomicInteger();
  private volatile @Nullable HistoryStore history;
  private @Nullable Position applied;
  private boolean lowOnSpace;

  /**
   * Creates a store in a directory that it uses exclusively. Call {@link #load} to open it. The
   * constructor deletes the previous run's leftovers before it checks the free space. It then
   * verifies the entire newest snapshot, which blocks, and reports corruption to the fault handler.
   *
   * @throws IOException if the directory cannot be read or written, disk space is short, or RocksDB
   *     cannot be loaded
   */
  public RocksStore(Path directory, DiskSpaceGuard disk, FaultHandler faults) throws IOException {
    this(directory, HardLinks.SYSTEM, disk, faults);
  }

  RocksStore(Path directory, HardLinks links, DiskSpaceGuard disk, FaultHandler faults)
      throws IOException {
    RocksLibrary.load();
    this.live = directory.resolve("live");
    this.snapshots = new SnapshotDirectory(directory.resolve("snapshots"), links);
    this.disk = disk;
    this.faults = faults;
    this.newest = snapshots.newest().orElse(null);
    DurableFiles.deleteTree(live);
    disk.requireFreeSpace(directory);
    Files.createDirectory(live);
    this.useHardLinks = links.areSupportedIn(live);
    if (newest != null) {
      verify(newest);
    }
  }

  // ------------------------------------------------------------------ EventStore

  @Override
  public void write(
      long term,
      long index,
      Map<Entity.Key, Optional<Entity>> touched,
      List<HistoryEvent> events,
      List<HistoryEvent> retained,
      long compacted) {
    history().add(touched, events, retained, compacted);
    applied = new Position(term, index);
  }

  @Override
  public void markApplied(long term, long index) {
    applied = new Position(term, index);
  }

  @Override
  public List<HistoryEvent> eventsFrom(long from, int limit) {
    return read(history -> history.from(from, limit));
  }

  @Override
  public List<HistoryEvent> eventsBackFrom(long from, int limit) {
    return read(history -> history.backFrom(from, limit));
  }

  @Override
  public List<HistoryEvent> retainedFrom(String group, long from, int limit) {
    return read(history -> history.retainedFrom(group, from, limit));
  }

  @Override
  public List<HistoryEvent> retainedBackFrom(String group, long from, int limit) {
    return read(history -> history.retainedBackFrom(group, from, limit));
  }

  private interface StoreRead {
    List<HistoryEvent> of(HistoryStore history) throws RocksDBException, CorruptDataException;
  }

  private List<HistoryEvent> read(StoreRead query) {
    try {
      return query.of(history());
    } catch (RocksDBException | CorruptDataException e) {
      throw fatal("cannot read the history", e);
    }
  }

  // ------------------------------------------------------------------ SnapshotStore

  @Override
  public Optional<Position> newest() {
    return Optional.ofNullable(newest);
  }

  @Override
  public long stateBytes() {
    return stateBytes;
  }

  /**
   * Loads the newest snapshot and switches to it immediately. Intended for startup, when no
   * requests are waiting.
   */
  public ClusterState reload() {
    try (Loaded loaded = load()) {
      loaded.use();
      return loaded.state();
    }
  }

  @Override
  public Loaded load() {
    Position from = newest;
    Path directory = live.resolve(String.valueOf(loads.incrementAndGet()));
    try {
      if (from == null) {
        Files.createDirectory(directory);
      } else {
        SnapshotTransfer.cloneInto(snapshots.path(from), directory, snapshots.links());
      }
      LiveDatabase opened = LiveDatabase.open(directory);
      if (from != null) {
        SnapshotCheck.requirePosition(from, opened);
      }
      ClusterState state = ClusterState.restore(readEntities(opened).stream());
      stateBytes = opened.stateSize();
      opened.deleteState();
      return new OpenedSnapshot(from, new HistoryStore(opened, state), state);
    } catch (NewerDataException e) {
      throw faults.fatal(
          "storage: " + e.getMessage() + ". Keep the data directory, and start the newer version",
          null);
    } catch (IOException | RocksDBException e) {
      throw fatal(from == null ? "cannot open the store" : unreadableMessage(from), e);
    }
  }

  private final class OpenedSnapshot implements Loaded {
    private final @Nullable Position from;
    private final HistoryStore opened;
    private final ClusterState state;
    private @Nullable HistoryStore toDiscard;

    OpenedSnapshot(@Nullable Position from, HistoryStore opened, ClusterState state) {
      this.from = from;
      this.opened = opened;
      this.state = state;
      this.toDiscard = opened;
    }

    @Override
    public Optional<Position> position() {
      return Optional.ofNullable(from);
    }

    @Override
    public ClusterState state() {
      return state;
    }

    @Override
    public void use() {
      toDiscard = history;
      history = opened;
      applied = from;
    }

    @Override
    public void close() {
      HistoryStore discarded = toDiscard;
      toDiscard = null;
      if (discarded != null) {
        try {
          discarded.db.discard();
        } catch (IOException e) {
          throw fatal("cannot delete the previous live database", e);
        }
      }
    }
  }

  private void verify(Position position) {
    try {
      SnapshotCheck.verify(snapshots.path(position));
    } catch (IOException e) {
      throw fatal(unreadableMessage(position), e);
    }
  }

  private String unreadableMessage(Position position) {
    return "cannot read snapshot "
        + snapshots.path(position)
        + ". First rule out a lack of file descriptors or disk space. "
        + DataDirectory.rejoinAdvice();
  }

  @Override
  public Optional<Draft> draft(Stream<Entity> state) {
    Position position = applied;
    if (position == null) {
      return Optional.empty();
    }
    boolean room = hasRoom();
    FrozenDatabase frozen =
        new FrozenDatabase(history(), position, room ? state.toList() : List.of());
    return Optional.of(() -> room ? publish(frozen, position) : save(frozen));
  }

  /**
   * Returns whether there is enough disk space for a snapshot. With hard links, a snapshot needs
   * space only for the state, and allows the log to be purged.
   */
  private boolean hasRoom() {
    if (useHardLinks && stateBytes <= SMALL_STATE_BYTES) {
      return true;
    }
    try {
      long size = stateBytes + (useHardLinks ? 0 : history().db.size());
      boolean wasLowOnSpace = lowOnSpace;
      lowOnSpace = !disk.hasRoomFor(size);
      if (lowOnSpace && !wasLowOnSpace) {
        LOG.warn(
            "not enough disk space for a snapshot; the log will grow until {} MB are free above the"
                + " watermark",
            size >> 20);
      }
      return !lowOnSpace;
    } catch (RocksDBException e) {
      throw fatal("cannot determine the database size", e);
    }
  }

  /**
   * Writes only the history, if there is no space for a snapshot. Otherwise, the history would
   * accumulate in memory.
   */
  private Optional<Position> save(FrozenDatabase frozen) {
    try {
      var _ = frozen.save();
      return Optional.empty();
    } catch (RocksDBException e) {
      throw fatal("cannot write the history", e);
    }
  }

  private Optional<Position> publish(FrozenDatabase frozen, Position position) {
    try {
      Path draft = snapshots.draft(position, "taken");
      if (!frozen.copyTo(draft, useHardLinks)) {
        DurableFiles.deleteTree(draft);
        return Optional.empty();
      }
      stateBytes = frozen.stateBytes();
      runPublication(() -> snapshots.publish(draft, position));
      return Optional.of(position);
    } catch (RocksDBException | IOException e) {
      throw fatal("cannot take a snapshot", e);
    }
  }

  /** An action that makes one snapshot durable. */
  private interface Publication {
    void run() throws IOException;
  }

  /**
   * Runs publications one at a time across all threads, so that {@code newest} only moves forward.
   */
  private synchronized void runPublication(Publication publication) throws IOException {
    publication.run();
    newest = snapshots.newest().orElseThrow();
  }

  /**
   * Verifies the newest snapshot and opens it for sending. A corrupt snapshot is fatal, because the
   * disk can no longer be trusted. No snapshot is published or deleted during the check, so a
   * missing file means corruption. Other I/O errors fail only this transfer.
   */
  @Override
  public synchronized Optional<Outgoing> openNewest() throws IOException {
    Position position = newest;
    if (position == null) {
      return Optional.empty();
    }
    try {
      SnapshotCheck.verifyAndOpen(snapshots.path(position), position, snapshots.links());
    } catch (CorruptSnapshotException e) {
      throw fatal(unreadableMessage(position), e);
    }
    return Optional.of(new SnapshotTransfer.OutgoingSnapshot(snapshots.path(position), position));
  }

  @Override
  public Incoming receive(Position position) throws IOException {
    return new SnapshotTransfer.IncomingSnapshot(snapshots, position) {
      @Override
      public void publish() throws IOException {
        runPublication(super::publish);
      }
    };
  }

  @Override
  public void close() {
    HistoryStore open = history;
    history = null;
    if (open != null) {
      open.db.close();
    }
  }

  private static List<Entity> readEntities(LiveDatabase db)
      throws RocksDBException, CorruptDataException {
    List<Entity> entities = new ArrayList<>();
    try (RocksIterator iterator = db.iterate(db.state)) {
      for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
        entities.add(EntityCodec.decode(iterator.value()));
      }
      iterator.status();
    }
    return entities;
  }

  HistoryStore history() {
    HistoryStore open = history;
    if (open == null) {
      throw new IllegalStateException("the store is closed");
    }
    return open;
  }

  private IllegalStateException fatal(String what, Exception e) {
    return faults.fatal("storage: " + what, e);
  }
}
