package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDirectoryTest {
  @TempDir Path directory;

  @Test
  void aNewDirectoryIsPrivate() throws IOException {
    assertThat(mode(PrivateDirectory.create(directory.resolve("a/b")))).isEqualTo("rwx------");
  }

  @Test
  void aDirectoryIsRestrictedOnlyIfItHasNoOtherContents() throws IOException {
    Files.setAttribute(directory, "unix:mode", Integer.parseInt("755", 8));
    Files.createDirectory(directory.resolve("lost+found"));
    Files.createFile(directory.resolve("own"));
    Path foreign = Files.createFile(directory.resolve("foreign"));

    PrivateDirectory.restrictUnlessShared(directory, "own"::equals);
    assertThat(mode(directory)).isEqualTo("rwxr-xr-x");

    Files.delete(foreign);
    PrivateDirectory.restrictUnlessShared(directory, "own"::equals);
    assertThat(mode(directory)).isEqualTo("rwx------");
  }

  @Test
  void anEmptyDirectoryForTemporaryFilesStaysOpen() throws IOException {
    Files.setAttribute(directory, "unix:mode", Integer.parseInt("1777", 8));

    PrivateDirectory.restrictUnlessShared(directory, name -> true);

    assertThat(mode(directory)).isEqualTo("rwxrwxrwx");
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
