package io.baton.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests issuing certificates on a simulated Windows file system. Like Windows, Jimfs cannot open a
 * directory, and in this configuration it has no POSIX attributes.
 */
final class WindowsFileSystemTest {
  @Test
  void certificatesAreIssuedAndRenewed() throws Exception {
    try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
      Instant until = Instant.now().plus(Duration.ofDays(1));
      Path issued = windows.getPath("C:\\baton\\n1");
      Authority authority = Authority.create(windows.getPath("C:\\baton\\ca"), until);

      var unused = authority.issue("n1", List.of("localhost"), until, issued);
      String first = Files.readString(issued.resolve("tls.crt"));
      unused = authority.issue("n1", List.of("localhost"), until, issued);

      assertThat(Files.readString(issued.resolve("tls.crt")))
          .startsWith("-----BEGIN CERTIFICATE-----")
          .isNotEqualTo(first);
    }
  }

  @Test
  void onOtherSystemsAFailedDirectorySyncIsNotIgnored() throws IOException {
    try (FileSystem unix = Jimfs.newFileSystem(Configuration.unix())) {
      assertThatIOException().isThrownBy(() -> Directories.sync(unix.getPath("/")));
    }
  }
}
