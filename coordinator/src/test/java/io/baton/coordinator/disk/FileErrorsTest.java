package io.baton.coordinator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
  private static final Path DATA = Path.of("/var/lib/baton");

  private static String said(IOException failure) {
    return FileErrors.at(DATA, failure);
  }

  @Test
  void aReasonWithoutAPlaceGetsOne() {
    assertThat(said(new IOException("No space left on device")))
        .isEqualTo("/var/lib/baton: No space left on device");
  }

  @Test
  void aPlaceWithoutAReasonGetsOne() {
    assertThat(said(new AccessDeniedException("/var/lib/baton/baton.lock")))
        .isEqualTo("/var/lib/baton/baton.lock: permission denied");
    assertThat(said(new NoSuchFileException("/var/lib/baton")))
        .isEqualTo("/var/lib/baton: no such file or directory");
  }

  @Test
  void whatNamesBothStaysAsItIs() {
    assertThat(said(new FileSystemException("/var/lib/baton/x", null, "Read-only file system")))
        .isEqualTo("/var/lib/baton/x: Read-only file system");
    assertThat(said(new UnusableDirectoryException("/var/lib/baton is in use by another process")))
        .isEqualTo("/var/lib/baton is in use by another process");
  }
}
