package io.baton.coordinator.storage;

import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.SessionInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests that use a real store on disk, together with an in-memory state to take
 * snapshots of.
 */
abstract class StoreOnDisk {
  static final FaultHandler FAULTS = IllegalStateException::new;

  @TempDir Path directory;
  final Map<Entity.Key, Entity> state = new TreeMap<>();
  RocksStore store;

  @BeforeEach
  void open() throws IOException {
    store = new RocksStore(directory, Disks.UNLIMITED, FAULTS);
    store.reload();
  }

  @AfterEach
  void close() {
    store.close();
  }

  void snapshotOfHistory() {
    store.write(7, 3, Map.of(), events(1, 100), List.of(), 0);
    snapshot();
  }

  Path largestSstFile(String snapshot) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("snapshots").resolve(snapshot))) {
      return files
          .filter(f -> f.toString().endsWith(".sst"))
          .max(Comparator.comparingLong(f -> f.toFile().length()))
          .orElseThrow();
    }
  }

  static void send(SnapshotStore from, SnapshotStore to) throws IOException {
    try (SnapshotStore.Outgoing outgoing = from.openNewest().orElseThrow()) {
      send(outgoing, to);
    }
  }

  static void send(SnapshotStore.Outgoing outgoing, SnapshotStore to) throws IOException {
    try (SnapshotStore.Incoming incoming = to.receive(outgoing.position())) {
      ByteBuffer buffer = ByteBuffer.allocate(1000);
      for (String file : outgoing.files()) {
        while (outgoing.file(file).read(buffer.clear()) >= 0) {
          incoming.append(file, buffer.flip());
        }
      }
      incoming.publish();
    }
  }

  ClusterState reopen() throws IOException {
    store.close();
    store = new RocksStore(directory, Disks.UNLIMITED, FAULTS);
    return store.reload();
  }

  Position snapshot() {
    return store.draft(state.values().stream()).orElseThrow().publish().orElseThrow();
  }

  void write(long index, SessionInfo... sessions) {
    Map<Entity.Key, Optional<Entity>> touched =
        Stream.of(sessions)
            .collect(java.util.stream.Collectors.toMap(SessionInfo::key, Optional::of));
    Stream.of(sessions).forEach(session -> state.put(session.key(), session));
    store.write(7, index, touched, List.of(), List.of(), 0);
  }

  static SessionInfo session(long id, long renewalNumber) {
    return new SessionInfo(id, "agent", renewalNumber, false, new TreeMap<>(), "", 0);
  }

  static String hash(ClusterState state) {
    return StateHash.of(state.entities());
  }

  static List<Long> revisions(List<HistoryEvent> events) {
    return events.stream().map(HistoryEvent::revision).toList();
  }

  static List<HistoryEvent> events(long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(StoreOnDisk::event).toList();
  }

  static HistoryEvent event(long revision) {
    return event(revision, "");
  }

  static HistoryEvent event(long revision, String group) {
    return new HistoryEvent(
        revision,
        0,
        HistoryEvent.Type.SESSION_OPENED,
        group,
        "",
        0,
        0,
        revision,
        null,
        Actor.SYSTEM,
        List.of(),
        0,
        Map.of(),
        null,
        HistoryLane.GENERAL);
  }
}
