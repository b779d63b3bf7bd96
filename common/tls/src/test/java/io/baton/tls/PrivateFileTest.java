package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFileTest {
  @TempDir Path directory;

  @Test
  void writesThroughSymbolicLinksWhetherOrNotTheTargetExists() throws IOException {
    Path volume = Files.createDirectory(directory.resolve("volume"));
    Files.createSymbolicLink(volume.resolve("latest"), Path.of("file"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("volume/latest"));

    for (String text : List.of("created", "replaced")) {
      PrivateFile.write(link, text);
      assertThat(link).isSymbolicLink();
      assertThat(volume.resolve("file")).hasContent(text);
    }
  }

  @Test
  void refusesALoopOfLinks() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("link"));
    assertThatThrownBy(() -> PrivateFile.write(link, "text")).isInstanceOf(IOException.class);
  }
}
