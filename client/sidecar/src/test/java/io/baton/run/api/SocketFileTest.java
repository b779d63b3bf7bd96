package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class SocketFileTest {
  @TempDir Path directory;

  @Test
  void aChosenPathReplacesOnlyAStaleSocket() throws IOException {
    Path path = directory.resolve("api.sock");
    Path other = Files.writeString(directory.resolve("data"), "precious");
    SocketFile killed = SocketFile.at(path);
    assertThatThrownBy(() -> SocketFile.at(path)).hasMessageContaining("another process listens");
    assertThatThrownBy(() -> SocketFile.at(other)).hasMessageContaining("is not a socket");
    assertThatThrownBy(() -> SocketFile.at(directory.resolve("x".repeat(107))))
        .hasMessageContaining("longer than 107 bytes");

    killed.listener().close();
    SocketFile.at(path).close();

    assertThat(path).doesNotExist();
    assertThat(other).hasContent("precious");
  }

  @Test
  void theFirstUsableDirectoryIsChosenAndOnlyItsStaleSocketsAreDeleted() throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path tooLong = Files.createDirectory(directory.resolve("x".repeat(90)));
    List<Path> parents = List.of(directory.resolve("missing"), tooLong, directory);
    SocketFile killed = SocketFile.below(parents);
    killed.listener().close();
    try (SocketFile running = SocketFile.below(parents)) {
      for (SocketFile old : List.of(killed, running)) {
        Files.setLastModifiedTime(old.path().getParent(), FileTime.fromMillis(0));
      }

      SocketFile.below(parents).close();

      assertThat(directory.toFile().listFiles())
          .containsExactlyInAnyOrder(tooLong.toFile(), running.path().getParent().toFile());
    }
  }
}
