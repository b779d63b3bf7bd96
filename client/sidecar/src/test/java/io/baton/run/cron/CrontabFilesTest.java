package io.baton.run.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class CrontabFilesTest {
  private Path file;
  private CrontabFiles files;

  @BeforeEach
  void writeFile(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("tab"), "@daily old\n");
    files = new CrontabFiles(List.of(file), false);
  }

  @Test
  void aChangeIsLoadedOnceItHasStoppedChanging() throws IOException {
    var _ = files.load();
    assertThat(files.loadIfChanged()).isEmpty();

    Files.writeString(file, "@daily rm -r /srv");
    assertThat(files.loadIfChanged()).isEmpty();
    Files.writeString(file, "@daily rm -r /srv/cache\n");
    assertThat(files.loadIfChanged()).isEmpty();

    assertThat(files.loadIfChanged().orElseThrow().lines().getFirst().command())
        .isEqualTo("rm -r /srv/cache");
    assertThat(files.loadIfChanged()).isEmpty();
  }

  @Test
  void aBadChangeIsReportedOnce() throws IOException {
    var _ = files.load();
    Files.delete(file);
    assertThat(files.loadIfChanged()).isEmpty();

    assertThatIllegalArgumentException()
        .isThrownBy(files::loadIfChanged)
        .withMessage(file + ": no such file");
    assertThat(files.loadIfChanged()).isEmpty();
  }

  @Test
  void variablesEndWithTheirFile() throws IOException {
    Path other = Files.writeString(file.resolveSibling("other"), "A=1\n@daily first\n");

    assertThat(new CrontabFiles(List.of(other, file), false).load().lines())
        .extracting(line -> line.variables().size())
        .containsExactly(1, 0);
  }

  @Test
  void aFileWhoseLinesWouldRunTwiceIsRefused() {
    assertRefused("cron reads this file too", Path.of("/etc/cron.d/backup"));
    assertRefused("given twice", file, file);
  }

  @Test
  void inputWithoutAnEndIsRefused() throws IOException {
    assertRefused("not a regular file", Path.of("/dev/zero"));
    assertRefused("larger than", Files.write(file, new byte[2 << 20]));
  }

  @Test
  void anUnknownUserIsReportedWithItsLine() throws IOException {
    Files.writeString(file, "\n@daily /usr/bin/backup --all\n");

    assertThatIllegalArgumentException()
        .isThrownBy(new CrontabFiles(List.of(file), true)::load)
        .withMessageStartingWith(file + ":2: this machine has no user '/usr/bin/backup'");
  }

  private static void assertRefused(String reason, Path... paths) {
    assertThatIllegalArgumentException()
        .isThrownBy(new CrontabFiles(List.of(paths), false)::load)
        .withMessageStartingWith(paths[0] + ": ")
        .withMessageContaining(reason);
  }
}
