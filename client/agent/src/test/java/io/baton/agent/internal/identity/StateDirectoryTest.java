package io.baton.agent.internal.identity;

import static java.nio.file.attribute.PosixFilePermissions.fromString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when a state directory proves that a member's previous process is dead, so that the
 * restarted member does not have to wait for it (protocol rule 18).
 */
class StateDirectoryTest {
  @TempDir Path temp;

  @Test
  void theDirectoryIsPrivateAlsoIfAnEarlierReleaseLeftItOpen(@TempDir Path parent)
      throws IOException {
    Path state = parent.resolve("state");
    StateDirectory.open(state, true, "").close();
    assertThat(Files.getPosixFilePermissions(state)).isEqualTo(fromString("rwx------"));
    Files.setPosixFilePermissions(state, fromString("rwxr-xr-x"));

    StateDirectory.open(state, true, "").close();

    assertThat(Files.getPosixFilePermissions(state)).isEqualTo(fromString("rwx------"));
  }

  @Test
  void aRestartListsThePredecessorsRecordedInTheSameFile() {
    String first = openAndClose(temp);
    String second = openAndClose(temp);
    try (StateDirectory third = StateDirectory.open(temp, true, "")) {
      assertThat(third.identity()).isNotEmpty();
      assertThat(third.predecessors()).containsExactly(first, second);
      assertThat(third.incarnation()).isNotIn(first, second);
    }
  }

  private static String openAndClose(Path path) {
    try (StateDirectory directory = StateDirectory.open(path, true, "")) {
      return directory.incarnation();
    }
  }

  @Test
  void aStartWithoutProofOfDeathErasesItsPredecessorsAndCreatesNoSocket() {
    openAndClose(temp);
    try (StateDirectory directory = StateDirectory.open(temp, false, "")) {
      assertThat(directory.predecessors()).isEmpty();
      assertThat(temp.toFile().list()).containsExactly("incarnations");
    }
    try (StateDirectory next = StateDirectory.open(temp, true, "")) {
      assertThat(next.predecessors()).isEmpty();
    }
  }

  @Test
  void predecessorsAreForgottenOnceTheJoinsAreAcknowledged() {
    openAndClose(temp);
    String last;
    try (StateDirectory directory = StateDirectory.open(temp, true, "")) {
      directory.forgetPredecessors();
      last = directory.incarnation();
    }
    try (StateDirectory next = StateDirectory.open(temp, true, "")) {
      assertThat(next.predecessors()).containsExactly(last);
    }
  }

  @Test
  void aFailedOpenDoesNotReleaseALockThatThisProcessHolds() throws Exception {
    Path file = temp.resolve("incarnations");
    try (FileChannel other =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = other.lock()) {
      assertThat(lock.isValid()).isTrue();
      assertThatThrownBy(() -> StateDirectory.open(temp, true, "")).hasMessageContaining("in use");
      assertThat(lockFromAnotherProcess()).isEqualTo("locked by another");
    }
  }

  @Test
  void aCopiedFileListsNoPredecessors() throws IOException {
    Path original = temp.resolve("original");
    Path copy = Files.createDirectory(temp.resolve("copy"));
    openAndClose(original);
    Files.copy(original.resolve("incarnations"), copy.resolve("incarnations"));
    try (StateDirectory directory = StateDirectory.open(copy, true, "")) {
      assertThat(directory.predecessors()).isEmpty();
    }
  }

  @Test
  void aFileFromAnotherBootListsNoPredecessors() throws IOException {
    openAndClose(temp);
    Path file = temp.resolve("incarnations");
    String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    String other = boot.startsWith("0") ? "1" + boot.substring(1) : "0" + boot.substring(1);
    Files.writeString(file, Files.readString(file).replace(boot, other));
    try (StateDirectory directory = StateDirectory.open(temp, true, "")) {
      assertThat(directory.predecessors()).isEmpty();
    }
  }

  @Test
  void skipsTruncatedAndMalformedLines() throws IOException {
    String first = openAndClose(temp);
    Path file = temp.resolve("incarnations");
    Files.writeString(file, Files.readString(file) + "garbage\n" + "half a li");
    try (StateDirectory directory = StateDirectory.open(temp, true, "")) {
      assertThat(directory.predecessors()).containsExactly(first);
    }
  }

  @Test
  void theRecordsOfVersionsThatTrustedTheLockProveNothingInEitherDirection() throws IOException {
    Path file = Files.createFile(temp.resolve("incarnations"));
    String identity = FileIdentity.of(file);
    Files.writeString(file, "\n" + identity + " " + UUID.randomUUID() + "\n");
    try (StateDirectory directory = StateDirectory.open(temp, true, "")) {
      assertThat(directory.identity()).isEqualTo(identity);
      assertThat(directory.predecessors()).isEmpty();
      assertThat(Files.readAllLines(file)).noneMatch(line -> line.split(" ", -1).length == 2);
    }
  }

  @Test
  void aDirectoryWithoutRoomForTheSocketIsUsedWithAWarning() throws IOException {
    Files.createFile(temp.resolve("witness"));
    try (StateDirectory directory = StateDirectory.open(temp, true, "")) {
      assertThat(directory.problem().orElseThrow()).contains("the TTL applies");
    }
  }

  @Test
  void networkFileSystemsAreNotTrusted() {
    assertThat(FileIdentity.isLocal("ext4")).isTrue();
    assertThat(FileIdentity.isLocal("nfs4")).isFalse();
    assertThat(FileIdentity.isLocal("fuse.sshfs")).isFalse();
    assertThat(FileIdentity.isLocal("9p")).isFalse();
  }

  @Test
  void aSecondAgentOfTheProcessIsRefusedAndTheFirstKeepsItsLock() throws Exception {
    try (StateDirectory first = StateDirectory.open(temp, true, "")) {
      assertThat(first.identity()).isNotEmpty();
      assertThatThrownBy(() -> StateDirectory.open(temp, true, ""))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("in use by another agent in this process");
      assertThat(lockFromAnotherProcess()).isEqualTo("locked by another");
    }
    assertThat(lockFromAnotherProcess()).isEqualTo("free");
  }

  /**
   * Tries to open the state directory from a child process, and returns the output of that process.
   */
  private String lockFromAnotherProcess() throws Exception {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xlog:disable",
                "-cp",
                System.getProperty("java.class.path"),
                LockProbe.class.getName(),
                temp.toString())
            .redirectErrorStream(true)
            .start();
    try {
      String output =
          new String(
              process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
      assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
      return output.strip();
    } finally {
      process.destroyForcibly();
    }
  }

  /** A child process that tries to open the state directory and prints the outcome. */
  static final class LockProbe {
    private LockProbe() {}

    public static void main(String[] args) {
      try (StateDirectory directory = StateDirectory.open(Path.of(args[0]), true, "")) {
        System.out.println(directory.identity().isEmpty() ? "no identity" : "free");
      } catch (IllegalStateException e) {
        System.out.println(
            e.toString().contains("another process") ? "locked by another" : e.toString());
      }
    }
  }
}
