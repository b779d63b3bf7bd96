package io.baton.coordinator.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.SessionInfo;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the store saves and discards state, snapshots and history. */
final class RocksStoreTest extends StoreOnDisk {
  private static final HardLinks NO_LINKS =
      (name, file) -> {
        throw new FileSystemException(name.toString(), null, "Operation not permitted");
      };

  @Test
  void aRestartDiscardsWritesAfterTheSnapshot() throws IOException {
    write(3, session(1, 10));
    snapshot();
    write(4, session(2, 20));

    ClusterState state = reopen();

    assertThat(state.entities().filter(e -> e instanceof SessionInfo))
        .containsExactly(session(1, 10));
    assertThat(store.newest()).contains(new Position(7, 3));
  }

  @Test
  void aStoreWithoutSnapshotStartsEmpty() throws IOException {
    write(3, session(1, 10));

    assertThat(hash(reopen())).isEqualTo(hash(ClusterState.empty()));
    assertThat(store.draft(Stream.of())).isEmpty();
  }

  @Test
  void aSnapshotContainsTheCurrentRenewalNumbers() throws IOException {
    write(3, session(1, 10));
    assertThat(store.draft(Stream.of(session(1, 11))).orElseThrow().publish()).isPresent();

    assertThat(reopen().entities()).contains(session(1, 11));
  }

  /** The core thread creates the draft, and it must never wait for the disk. */
  @Test
  void creatingADraftWritesNothingToDisk() throws IOException {
    write(3, session(1, 10));
    Map<Path, Long> before = sizes();

    SnapshotStore.Draft draft = store.draft(Stream.of(session(1, 11))).orElseThrow();

    assertThat(sizes()).isEqualTo(before);
    assertThat(draft.publish()).isPresent();
  }

  private Map<Path, Long> sizes() throws IOException {
    Map<Path, Long> sizes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        sizes.put(file, Files.size(file));
      }
    }
    return sizes;
  }

  @Test
  void aSnapshotExcludesWritesAfterItsDraft() throws IOException {
    store.write(
        7,
        3,
        Map.of(session(1, 10).key(), Optional.of(session(1, 10))),
        events(1, 9),
        List.of(),
        0);
    SnapshotStore.Draft draft = store.draft(Stream.of(session(1, 10))).orElseThrow();
    store.write(7, 4, Map.of(session(1, 10).key(), Optional.empty()), events(10, 20), List.of(), 5);
    write(5, session(2, 20));

    assertThat(draft.publish()).contains(new Position(7, 3));

    assertThat(store.eventsFrom(10, 1)).hasSize(1);
    assertThat(reopen().entities().filter(e -> e instanceof SessionInfo))
        .containsExactly(session(1, 10));
    assertThat(revisions(store.eventsFrom(0, 100))).hasSize(9).endsWith(9L);
  }

  @Test
  void aDraftIsDiscardedIfTheStoreWasReloaded() {
    write(3, session(1, 10));
    SnapshotStore.Draft draft = store.draft(Stream.of()).orElseThrow();
    store.reload();

    assertThat(draft.publish()).isEmpty();
    assertThat(store.newest()).isEmpty();
    assertThat(directory.resolve("snapshots")).isEmptyDirectory();
  }

  @Test
  void theLiveDatabaseIsUsedUntilItIsReplaced() {
    write(3, session(1, 10));
    snapshot();
    store.write(7, 4, Map.of(), events(1, 9), List.of(), 0);

    try (SnapshotStore.Loaded loaded = store.load()) {
      assertThat(store.eventsFrom(0, 100)).hasSize(9);
      loaded.use();
      assertThat(store.eventsFrom(0, 100)).isEmpty();
    }
    assertThat(store.draft(Stream.of()).orElseThrow().publish()).contains(new Position(7, 3));
  }

  @Test
  void withoutHardLinksFilesAreCopied(@TempDir Path otherDirectory) throws IOException {
    write(3, session(1, 10));
    snapshot();
    store.close();
    store = new RocksStore(directory, NO_LINKS, Disks.UNLIMITED, FAULTS);

    assertThat(store.reload().entities()).contains(session(1, 10));
    try (RocksStore other = new RocksStore(otherDirectory, NO_LINKS, Disks.UNLIMITED, FAULTS)) {
      send(store, other);
      assertThat(other.reload().entities()).contains(session(1, 10));
    }
    write(4, session(1, 12));
    assertThat(snapshot()).isEqualTo(new Position(7, 4));
    assertThat(reopen().entities()).contains(session(1, 12));
  }

  /**
   * RocksDB rewrites new SST files once more after the first snapshot that contains them, so
   * sharing starts with a later snapshot.
   */
  @Test
  void snapshotsShareSstFilesThroughHardLinks() throws IOException {
    snapshotOfHistory();
    AtomicLong index = new AtomicLong(3);

    await()
        .until(() -> {
          write(index.incrementAndGet(), session(1, 10));
          snapshot();
          return (Integer) Files.getAttribute(largestSstFile("7_" + index), "unix:nlink") > 1;
        });

    assertThat(reopen().entities()).contains(session(1, 10));
    assertThat(revisions(store.eventsFrom(0, 1000))).hasSize(100);
  }

  @Test
  void withoutHardLinksASnapshotWaitsForFreeSpace() throws IOException {
    AtomicLong free = new AtomicLong(Long.MAX_VALUE);
    store.close();
    try (DiskSpaceGuard disk = new DiskSpaceGuard(free::get, DiskSpaceGuard.Bounds.DEFAULT)) {
      store = new RocksStore(directory, NO_LINKS, disk, FAULTS);
      store.reload();
      write(3, session(1, 10));

      free.set(DiskSpaceGuard.Bounds.DEFAULT.watermarkBytes() + 1);
      disk.requireFreeSpace(directory);
      assertThat(store.draft(Stream.of()).orElseThrow().publish()).isEmpty();

      free.set(Long.MAX_VALUE);
      disk.requireFreeSpace(directory);
      assertThat(snapshot()).isEqualTo(new Position(7, 3));
    }
  }

  @Test
  void deletesUnfinishedSnapshotsBeforeCheckingFreeSpace() throws IOException {
    store.close();
    Path unfinished = Files.createDirectory(directory.resolve("snapshots/7_3-taken.tmp"));
    DiskSpaceGuard.Gauge fullUntilDeleted = () -> Files.exists(unfinished) ? 0 : Long.MAX_VALUE;

    try (DiskSpaceGuard disk =
        new DiskSpaceGuard(fullUntilDeleted, DiskSpaceGuard.Bounds.DEFAULT)) {
      store = new RocksStore(directory, disk, FAULTS);
    }

    assertThat(unfinished).doesNotExist();
  }

  @Test
  void theSnapshotPositionIncludesInternalRaftEntries() {
    write(3, session(1, 10));
    store.markApplied(8, 4);

    assertThat(snapshot()).isEqualTo(new Position(8, 4));
  }

  @Test
  void twoSnapshotsAreKept() throws IOException {
    for (long index = 1; index <= 4; index++) {
      write(index, session(1, index));
      snapshot();
    }

    try (Stream<Path> kept = Files.list(directory.resolve("snapshots"))) {
      assertThat(kept.map(p -> p.getFileName().toString())).containsExactlyInAnyOrder("7_3", "7_4");
    }
  }

  @Test
  void anUnpublishedDraftIsDiscardedAtRestart() throws IOException {
    write(3, session(1, 10));
    assertThat(store.draft(Stream.of())).isPresent();
    store.close();

    store = new RocksStore(directory, Disks.UNLIMITED, FAULTS);

    assertThat(store.newest()).isEmpty();
    assertThat(directory.resolve("snapshots")).isEmptyDirectory();
  }

  @Test
  void historyIsReadInBothDirections() {
    store.write(7, 3, Map.of(), events(1, 10), List.of(), 0);

    assertThat(revisions(store.eventsFrom(4, 3))).containsExactly(4L, 5L, 6L);
    assertThat(revisions(store.eventsBackFrom(4, 3))).containsExactly(4L, 3L, 2L);
    assertThat(revisions(store.eventsFrom(10, 3))).containsExactly(10L);
    assertThat(store.eventsFrom(11, 3)).isEmpty();
  }

  @Test
  void compactedEventsAreNotReturned() {
    store.write(7, 3, Map.of(), events(1, 1000), List.of(), 10);

    assertThat(revisions(store.eventsFrom(0, 1))).containsExactly(11L);
    assertThat(revisions(store.eventsBackFrom(12, 9))).containsExactly(12L, 11L);

    store.write(7, 4, Map.of(), List.of(), List.of(), 900);

    assertThat(revisions(store.eventsFrom(0, 1))).containsExactly(901L);
    assertThat(revisions(store.eventsBackFrom(902, 9))).containsExactly(902L, 901L);
  }

  @Test
  void retainedEventsAreIndexedByGroupAndExpireWithTheirPage() throws IOException {
    List<HistoryEvent> retained =
        List.of(event(1, "a"), event(2, "b"), event(3, "a"), event(5, ""));
    Map<Entity.Key, Optional<Entity>> retentions = new TreeMap<>(retention("a", 1));
    retentions.putAll(retention("b", 2));
    retentions.putAll(retention("", 5));
    store.write(7, 3, retentions, retained, retained, 4);
    retentions.forEach((key, retention) -> state.put(key, retention.orElseThrow()));
    snapshot();
    reopen();

    assertThat(revisions(store.retainedFrom("a", 0, 9))).containsExactly(1L, 3L);
    assertThat(revisions(store.retainedFrom("", 2, 2))).containsExactly(2L, 3L);
    assertThat(revisions(store.retainedBackFrom("a", 2, 9))).containsExactly(1L);
    assertThat(revisions(store.retainedBackFrom("", 9, 9))).containsExactly(5L, 3L, 2L, 1L);

    store.write(7, 4, retention("a", 3), List.of(), List.of(), 4);
    assertThat(revisions(store.retainedFrom("", 0, 9))).containsExactly(2L, 3L, 5L);
    List<HistoryEvent> last = List.of(event(6, "a"));
    store.write(7, 5, Map.of(retentionOf("a", 3).key(), Optional.empty()), last, last, 4);
    assertThat(revisions(store.retainedFrom("", 0, 9))).containsExactly(2L, 5L);
    assertThat(store.retainedFrom("a", 0, 9)).isEmpty();
  }

  private static Map<Entity.Key, Optional<Entity>> retention(String group, long oldest) {
    HistoryRetention retention = retentionOf(group, oldest);
    return Map.of(retention.key(), Optional.of(retention));
  }

  private static HistoryRetention retentionOf(String group, long oldest) {
    return new HistoryRetention(
        group, List.of(new HistoryRetention.Page(oldest, 1, 0, HistoryLane.GENERAL)));
  }

  @Test
  void aSnapshotOfANewerVersionIsNotReportedAsDamaged() {
    state.put(ClusterInfo.KEY, ClusterInfo.INITIAL.withFeatureLevel(99, "9.9.0"));
    write(3, session(1, 10));
    snapshot();

    assertThatThrownBy(this::reopen)
        .hasMessageContainingAll("Baton 9.9.0", "Keep the data directory")
        .hasMessageNotContaining("empty");
  }
}
