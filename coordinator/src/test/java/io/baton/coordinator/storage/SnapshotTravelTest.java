package io.baton.coordinator.storage;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a snapshot is transferred to another coordinator either intact or not at all. */
final class SnapshotTravelTest extends StoreOnDisk {
  @Test
  void aSnapshotTravels(@TempDir Path elsewhere) throws IOException {
    write(3, session(1, 10), session(2, 20));
    snapshot();
    try (RocksStore other = new RocksStore(elsewhere, Disks.ROOMY, FAULTS)) {
      other.reload();
      send(store, other);

      assertThat(other.newest()).contains(new Position(7, 3));
      assertThat(hash(other.reload())).isEqualTo(hash(reopen()));
    }
  }

  @Test
  void aReceivedFileStaysInItsDirectory() throws IOException {
    try (SnapshotStore.Incoming incoming = store.receive(new Position(7, 3))) {
      assertThatThrownBy(() -> incoming.append("../evil", ByteBuffer.allocate(1)))
          .isInstanceOf(IOException.class);
    }
    assertThat(directory.resolve("snapshots")).isEmptyDirectory();
  }

  @Test
  void aDamagedSnapshotIsNamedTogetherWithTheWayBack() throws IOException {
    write(3, session(1, 10));
    snapshot();
    Files.delete(directory.resolve("snapshots/7_3/CURRENT"));

    assertNamedWithTheWayBack(this::reopen);
  }

  /**
   * Regression test (torture seed 2026): a flipped bit spread to two other coordinators through a
   * snapshot.
   */
  @Test
  void aDamagedSnapshotIsNotSent() throws IOException {
    snapshotOfHistory();
    flip(table("7_3"), 40);

    assertNamedWithTheWayBack(store::openNewest);
  }

  @Test
  void aSnapshotThatLacksATableIsNotSent() throws IOException {
    snapshotOfHistory();
    Files.delete(table("7_3"));

    assertNamedWithTheWayBack(store::openNewest);
    assertThat(directory.resolve("snapshots")).isDirectoryNotContaining("glob:**.tmp");
  }

  /**
   * Replaces an SST file with a directory to cause a read error, like the one caused by a lack of
   * file descriptors.
   */
  @Test
  void aSnapshotThatCantBeReadNowIsNotSentAndEndsNothing() throws IOException {
    snapshotOfHistory();
    Path table = table("7_3");
    Path aside = Files.move(table, directory.resolve("aside"));
    Files.createDirectory(table);

    assertThatThrownBy(store::openNewest)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot read or copy");

    Files.delete(table);
    Files.move(aside, table);
    try (SnapshotStore.Outgoing outgoing = store.openNewest().orElseThrow()) {
      assertThat(outgoing.position()).isEqualTo(new Position(7, 3));
    }
  }

  @Test
  void aSnapshotThatComesWithoutATableIsNone(@TempDir Path elsewhere) throws IOException {
    snapshotOfHistory();
    String missing = String.valueOf(table("7_3").getFileName());
    try (RocksStore other = new RocksStore(elsewhere, Disks.ROOMY, FAULTS);
        SnapshotStore.Outgoing whole = store.openNewest().orElseThrow()) {
      assertThatThrownBy(() -> send(without(missing, whole), other))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("corrupt");
      assertThat(other.newest()).isEmpty();
      assertThat(elsewhere.resolve("snapshots")).isEmptyDirectory();
    }
  }

  private static SnapshotStore.Outgoing without(String file, SnapshotStore.Outgoing outgoing) {
    return new SnapshotStore.Outgoing() {
      @Override
      public Position position() {
        return outgoing.position();
      }

      @Override
      public List<String> files() {
        return outgoing.files().stream().filter(f -> !f.equals(file)).toList();
      }

      @Override
      public ReadableByteChannel file(String name) {
        return outgoing.file(name);
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void aSnapshotThatComesDamagedIsNone(@TempDir Path elsewhere) throws IOException {
    snapshotOfHistory();
    try (RocksStore other = new RocksStore(elsewhere, Disks.ROOMY, FAULTS);
        SnapshotStore.Outgoing outgoing = store.openNewest().orElseThrow()) {
      flip(table("7_3"), 40);

      assertThatThrownBy(() -> send(outgoing, other))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("corrupt");
      assertThat(other.newest()).isEmpty();
      assertThat(elsewhere.resolve("snapshots")).isEmptyDirectory();
    }
  }

  @Test
  void aStoreWhoseHistoryIsDamagedIsNotOpened() throws IOException {
    snapshotOfHistory();
    flip(table("7_3"), 40);

    assertNamedWithTheWayBack(this::reopen);
  }

  private static void assertNamedWithTheWayBack(ThrowableAssert.ThrowingCallable reading) {
    assertThatThrownBy(reading)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("7_3")
        .hasMessageContaining("new id");
  }

  /** Flips a bit in place, so that readers that already have the file open see the change. */
  private static void flip(Path file, int position) throws IOException {
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      assertThat(channel.read(one, position)).isEqualTo(1);
      one.put(0, (byte) (one.get(0) ^ 4));
      assertThat(channel.write(one.rewind(), position)).isEqualTo(1);
    }
  }
}
