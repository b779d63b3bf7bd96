package io.baton.coordinator.storage;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.codec.EntityCodec;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.service.EventStore;
import io.baton.coordinator.service.FaultHandler;
import io.baton.coordinator.service.SnapshotStore;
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
 * History in RocksDB, and snapshots of it together with the state, which is in memory alone
 * meanwhile. The live database of the last run is discarded at a start: Ratis replays from the
 * newest snapshot, so that is where the store begins too (trap 26). Owned by the core thread, but
 * for what {@link SnapshotStore} gives to any thread. Whatever fails goes to the fault handler.
 * Long, since writing, snapshots and restarts are about one database and its life.
 */
public final class RocksStore implements EventStore, SnapshotStore, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);

  /** A log that can't shrink takes more. */
  private static final long NEXT_TO_NOTHING = 16 << 20;

  private final Path live;
  private final SnapshotDirectory checkpoints;
  private final boolean sharing;
  private final DiskSpaceGuard disk;
  private final FaultHandler faults;
  private volatile @Nullable Position newest;
  private volatile long stateBytes;
  private final AtomicInteger loads = new AtomicInteger();
  private volatile @Nullable HistoryStore history;
  private @Nullable Position applied;
  private boolean cramped;

  /**
   * A store in a directory that nobody else uses; {@link #load} opens it. Deletes what the last run
   * left unfinished before it asks for room. Reads the newest snapshot whole, and blocks for as
   * long as that takes; damage goes to the fault handler.
   *
   * @throws IOException the directory can't be read or written, has no room, or RocksDB can't be
   *     loaded
   */
  public RocksStore(Path directory, DiskSpaceGuard disk, FaultHandler faults) throws IOException {
    this(directory, HardLinks.OF_SYSTEM, disk, faults);
  }

  RocksStore(Path directory, HardLinks links, DiskSpaceGuard disk, FaultHandler faults)
      throws IOException {
    RocksLibrary.load();
    this.live = directory.resolve("live");
    this.checkpoints = new SnapshotDirectory(directory.resolve("snapshots"), links);
    this.disk = disk;
    this.faults = faults;
    this.newest = checkpoints.newest().orElse(null);
    DurableFiles.deleteTree(live);
    disk.requireRoom(directory);
    Files.createDirectory(live);
    this.sharing = links.workIn(live);
    if (newest != null) {
      verify(newest);
    }
  }

  // ------------------------------------------------------------------ Store

  @Override
  public void write(
      long term,
      long index,
      Map<Entity.Key, Optional<Entity>> touched,
      List<HistoryEvent> events,
      List<HistoryEvent> lasting,
      long compacted) {
    history().add(touched, events, lasting, compacted);
    applied = new Position(term, index);
  }

  @Override
  public void mark(long term, long index) {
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
  public List<HistoryEvent> lastingFrom(String group, long from, int limit) {
    return read(history -> history.lastingFrom(group, from, limit));
  }

  @Override
  public List<HistoryEvent> lastingBackFrom(String group, long from, int limit) {
    return read(history -> history.lastingBackFrom(group, from, limit));
  }

  private interface StoreRead {
    List<HistoryEvent> of(HistoryStore history) throws RocksDBException, CorruptDataException;
  }

  private List<HistoryEvent> read(StoreRead reading) {
    try {
      return reading.of(history());
    } catch (RocksDBException | CorruptDataException e) {
      throw failed("the history can't be read", e);
    }
  }

  // ------------------------------------------------------------------ Snapshots

  @Override
  public Optional<Position> newest() {
    return Optional.ofNullable(newest);
  }

  @Override
  public long stateBytes() {
    return stateBytes;
  }

  /** Loads the newest snapshot and uses it at once: for a start, when nobody waits for answers. */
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
        SnapshotTransfer.cloneInto(checkpoints.path(from), directory, checkpoints.links());
      }
      LiveDatabase opened = LiveDatabase.open(directory);
      if (from != null) {
        SnapshotCheck.holds(from, opened);
      }
      ClusterState state = ClusterState.restore(readEntities(opened).stream());
      stateBytes = opened.stateSize();
      opened.forgetState();
      return new OpenedSnapshot(from, new HistoryStore(opened, state), state);
    } catch (IOException | RocksDBException e) {
      throw failed(from == null ? "the store can't be opened" : unreadable(from), e);
    }
  }

  private final class OpenedSnapshot implements Loaded {
    private final @Nullable Position from;
    private final HistoryStore opened;
    private final ClusterState state;
    private @Nullable HistoryStore needless;

    OpenedSnapshot(@Nullable Position from, HistoryStore opened, ClusterState state) {
      this.from = from;
      this.opened = opened;
      this.state = state;
      this.needless = opened;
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
      needless = history;
      history = opened;
      applied = from;
    }

    @Override
    public void close() {
      HistoryStore discarded = needless;
      needless = null;
      if (discarded != null) {
        try {
          discarded.db.discard();
        } catch (IOException e) {
          throw failed("the last live store can't be deleted", e);
        }
      }
    }
  }

  private void verify(Position position) {
    try {
      SnapshotCheck.verify(checkpoints.path(position));
    } catch (IOException e) {
      throw failed(unreadable(position), e);
    }
  }

  private String unreadable(Position position) {
    return "snapshot "
        + checkpoints.path(position)
        + " can't be read: unless descriptors or disk space are short, remove this coordinator from"
        + " the cluster and add it under a new id with an empty directory";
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

  /** One that shares its tables takes what the state does, and lets the log shrink. */
  private boolean hasRoom() {
    if (sharing && stateBytes <= NEXT_TO_NOTHING) {
      return true;
    }
    try {
      long size = stateBytes + (sharing ? 0 : history().db.size());
      boolean crampedBefore = cramped;
      cramped = !disk.hasRoomFor(size);
      if (cramped && !crampedBefore) {
        LOG.warn(
            "no snapshot is taken, and the log grows, until {} MB are free above the watermark",
            size >> 20);
      }
      return !cramped;
    } catch (RocksDBException e) {
      throw failed("its size can't be told", e);
    }
  }

  /** Where there is no room for a snapshot: or memory would hold history until there is. */
  private Optional<Position> save(FrozenDatabase frozen) {
    try {
      boolean unused = frozen.save();
      return Optional.empty();
    } catch (RocksDBException e) {
      throw failed("the history can't be written", e);
    }
  }

  private Optional<Position> publish(FrozenDatabase frozen, Position position) {
    try {
      Path draft = checkpoints.draft(position, "taken");
      if (!frozen.copyTo(draft, sharing)) {
        DurableFiles.deleteTree(draft);
        return Optional.empty();
      }
      stateBytes = frozen.stateBytes();
      publishing(() -> checkpoints.publish(draft, position));
      return Optional.of(position);
    } catch (RocksDBException | IOException e) {
      throw failed("a snapshot can't be taken", e);
    }
  }

  /** What makes one snapshot durable. */
  private interface Publication {
    void run() throws IOException;
  }

  /** One at a time, whichever thread it is on: {@code newest} only goes forward. */
  private synchronized void publishing(Publication publication) throws IOException {
    publication.run();
    newest = checkpoints.newest().orElseThrow();
  }

  /**
   * A damaged one goes nowhere, and neither does this coordinator: its disk can't be trusted. None
   * is published or deleted meanwhile, so that what is missing is damage. One that can't be read or
   * copied now is not sent now.
   */
  @Override
  public synchronized Optional<Outgoing> openNewest() throws IOException {
    Position position = newest;
    if (position == null) {
      return Optional.empty();
    }
    try {
      SnapshotCheck.tryOut(checkpoints.path(position), position, checkpoints.links());
    } catch (CorruptSnapshotException e) {
      throw failed(unreadable(position), e);
    }
    return Optional.of(new SnapshotTransfer.Reading(checkpoints.path(position), position));
  }

  @Override
  public Incoming receive(Position position) throws IOException {
    return new SnapshotTransfer.Writing(checkpoints, position) {
      @Override
      public void publish() throws IOException {
        publishing(super::publish);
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

  private IllegalStateException failed(String what, Exception e) {
    return faults.fatal("storage: " + what, e);
  }
}
