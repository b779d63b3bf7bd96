package io.baton.jepsen.prove;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code scripts/lib.sh}, which the other scripts source. */
final class ScriptLibraryTest {
  @TempDir Path directory;

  /** Scripts call {@code stop_all} last, so its exit code becomes theirs. */
  @Test
  void stopAllSucceedsIfNothingWasStarted() throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
            "bash", "-euo", "pipefail", "-c", "source ../../scripts/lib.sh; stop_all; echo well");
    command.environment().put("dir", directory.toString());
    Process bash = command.redirectErrorStream(true).start();
    String output = new String(bash.getInputStream().readAllBytes(), UTF_8);

    assertThat(bash.waitFor()).as(output).isZero();
    assertThat(output).isEqualTo("well\n");
  }
}
