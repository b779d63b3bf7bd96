package io.baton.coordinator.disk;

import static java.nio.file.attribute.PosixFilePermissions.fromString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  private static final UUID GROUP = UUID.randomUUID();

  @TempDir Path path;

  @Test
  void anEmptyDirectoryGetsAStableId() throws IOException {
    DirectoryMarker first = reopen();

    assertThat(first.phase()).isEqualTo(DirectoryMarker.Phase.EMPTY);
    assertThat(reopen()).isEqualTo(first);
  }

  @Test
  void aDirectoryIsPrivateAlsoIfAnEarlierReleaseLeftItOpen() throws IOException {
    reopen();
    Path data = path.resolve("d");
    assertThat(Files.getPosixFilePermissions(data)).isEqualTo(fromString("rwx------"));
    Files.setPosixFilePermissions(data, fromString("rwxr-xr-x"));

    reopen();

    assertThat(Files.getPosixFilePermissions(data)).isEqualTo(fromString("rwx------"));
  }

  @Test
  void aRefusedDirectoryKeepsItsMode() throws IOException {
    Path other = Files.createDirectory(path.resolve("d"));
    Files.setPosixFilePermissions(other, fromString("rwxr-xr-x"));
    Files.createFile(other.resolve("index.html"));

    assertThatThrownBy(this::reopen).isInstanceOf(UnusableDirectoryException.class);

    assertThat(Files.getPosixFilePermissions(other)).isEqualTo(fromString("rwxr-xr-x"));
  }

  @Test
  void aWipedDirectoryGetsANewId() throws IOException {
    String before = reopen().directory();
    DurableFiles.deleteTree(path.resolve("d"));

    assertThat(reopen().directory()).isNotEqualTo(before);
  }

  @Test
  void theBootstrapDecisionSurvivesARestart() throws IOException {
    TreeMap<String, String> founders = new TreeMap<>(Map.of("n1", "x", "n2", "y"));
    try (DataDirectory directory = open("c", "n1")) {
      directory.assignToGroup(GROUP, founders);
      directory.markFormatted();
    }

    assertThat(reopen().phase()).isEqualTo(DirectoryMarker.Phase.MEMBER);
    assertThat(reopen().founders()).isEqualTo(founders);
    assertThat(reopen().group()).isEqualTo(GROUP.toString());
  }

  @Test
  void aRejoinedDirectoryKeepsItsGenerationInAFormatThatOlderReleasesRefuse() throws IOException {
    try (DataDirectory directory = open("c", "n1")) {
      assertThat(path.resolve("d/baton.marker")).content().startsWith("format=1");
      directory.joinGroup(GROUP, 4);
      directory.markFormatted();
    }

    assertThat(reopen().generation()).isEqualTo(4);
    assertThat(path.resolve("d/baton.marker")).content().startsWith("format=2");
  }

  @Test
  void phasesCannotBeSkippedOrReversed() throws IOException {
    try (DataDirectory directory = open("c", "n1")) {
      assertThatThrownBy(directory::markFormatted).isInstanceOf(IllegalStateException.class);
      directory.assignToGroup(GROUP, new TreeMap<>());
      directory.markFormatted();

      assertThatThrownBy(() -> directory.assignToGroup(GROUP, new TreeMap<>()))
          .isInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void rejectsAMarkerWithAMalformedEscape() throws IOException {
    reopen();
    Files.writeString(path.resolve("d/baton.marker"), "format=1\nc\\uster=c\n");

    assertThatThrownBy(this::reopen)
        .isInstanceOf(UnusableDirectoryException.class)
        .hasMessageContaining("cannot read");
  }

  @Test
  void rejectsADirectoryThatIsInUse() throws IOException {
    try (DataDirectory held = open("c", "n1")) {
      assertThat(held.path()).exists();
      assertThatThrownBy(() -> open("c", "n1"))
          .isInstanceOf(UnusableDirectoryException.class)
          .hasMessageContaining("in use");
    }
  }

  @Test
  void rejectsTheDirectoryOfAnotherCoordinator() throws IOException {
    reopen();

    assertThatThrownBy(() -> open("c", "n2")).hasMessageContaining("belongs to coordinator n1");
    assertThatThrownBy(() -> open("other", "n1")).hasMessageContaining("of cluster c");
  }

  @Test
  void rejectsANonEmptyDirectoryWithoutAMarker() throws IOException {
    Files.createDirectories(path.resolve("d/raft"));

    assertThatThrownBy(() -> open("c", "n1"))
        .isInstanceOf(UnusableDirectoryException.class)
        .hasMessageContaining("raft")
        .hasMessageContaining("To rejoin");
  }

  @Test
  void rejectsACorruptMarker() throws IOException {
    reopen();
    Files.writeString(path.resolve("d/baton.marker"), "format=1\n");

    assertThatThrownBy(() -> open("c", "n1")).isInstanceOf(UnusableDirectoryException.class);
  }

  private DataDirectory open(String cluster, String coordinator) throws IOException {
    return DataDirectory.open(path.resolve("d"), cluster, coordinator);
  }

  private DirectoryMarker reopen() throws IOException {
    try (DataDirectory directory = open("c", "n1")) {
      return directory.marker();
    }
  }

  @Test
  void aMarkerOfANewerVersionIsNotReportedAsDamaged(@TempDir Path newer) throws IOException {
    Files.writeString(newer.resolve("baton.marker"), "format=7\n");

    assertThatThrownBy(() -> DataDirectory.open(newer, "prod", "n1"))
        .hasMessageContaining("newer version")
        .hasMessageNotContaining("empty");
  }
}
