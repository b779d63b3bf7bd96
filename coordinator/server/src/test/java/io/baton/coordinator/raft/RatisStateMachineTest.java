package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.raft.durability.StorageListener;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.coordinator.storage.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the workaround for Ratis pitfall 29. The leader may purge its log again before the follower
 * has loaded the previous snapshot, and overlapping installations stall the follower.
 */
class RatisStateMachineTest {
  private static final Position SNAPSHOT = new Position(1, 9);

  @TempDir Path directory;
  private RocksStore store;
  private RatisStateMachine machine;
  private final List<Long> fetched = new ArrayList<>();

  @BeforeEach
  void takeSnapshot() throws IOException {
    store = new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new);
    Replica replica = new Replica(store);
    store.markApplied(SNAPSHOT.term(), SNAPSHOT.index());
    var _ = store.draft(Stream.of()).orElseThrow().publish().orElseThrow();
    machine =
        new RatisStateMachine(
            replica,
            store,
            (leader, minIndex) -> {
              fetched.add(minIndex);
              return CompletableFuture.completedFuture(SNAPSHOT);
            },
            firstInLog -> true,
            new StorageListener() {},
            Runnable::run,
            IllegalStateException::new);
    machine.getLifeCycle().startAndTransition(() -> {});
  }

  @AfterEach
  void close() {
    store.close();
  }

  private CompletableFuture<TermIndex> notifyInstall(long firstInLog) {
    return machine.notifyInstallSnapshotFromLeader(
        RoleInfoProto.getDefaultInstance(), TermIndex.valueOf(1, firstInLog));
  }

  @Test
  void fetchesTheNextSnapshotOnlyAfterThePreviousOneIsLoaded() throws Exception {
    assertThat(notifyInstall(8)).isCompletedWithValue(TermIndex.valueOf(1, 9));
    machine.pause();

    CompletableFuture<TermIndex> second = notifyInstall(30);
    assertThat(fetched).containsExactly(7L);
    assertThat(second).isNotDone();

    machine.reinitialize();
    second.get(30, TimeUnit.SECONDS);
    assertThat(fetched).containsExactly(7L, 29L);
  }

  @Test
  void reportsAFetchedSnapshotOnlyAfterItIsLoaded() throws IOException {
    assertThat(machine.getLatestSnapshot()).isNull();

    machine.pause();
    machine.reinitialize();

    assertThat(machine.getLatestSnapshot().getIndex()).isEqualTo(SNAPSHOT.index());
  }

  @Test
  void anOverlappingInstallationIsFatal() {
    machine.pause();

    assertThatThrownBy(machine::pause).hasMessageContaining("before the previous one was loaded");
  }
}
