package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {
  @TempDir Path directory;

  @Test
  void aFailureKeepsTheOldContentAndLeavesNoTemporaryFile() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    Path temporary = directory.resolve("file.tmp");
    AtomicFile.Step failing =
        next -> {
          throw new IOException("no such group");
        };

    assertThatIOException()
        .isThrownBy(
            () -> AtomicFile.replaceDurably(file, temporary, out -> out.write('n'), failing))
        .withMessage("no such group");

    assertThat(file).hasContent("old");
    assertThat(temporary).doesNotExist();
  }

  @Test
  void aTemporaryFileThatACrashLeftBehindIsOverwritten() throws IOException {
    Path file = directory.resolve("file");
    Path temporary = Files.writeString(directory.resolve("file.tmp"), "a longer text");

    AtomicFile.replaceDurably(file, temporary, out -> out.write('n'), next -> {});

    assertThat(file).hasContent("n");
  }
}
