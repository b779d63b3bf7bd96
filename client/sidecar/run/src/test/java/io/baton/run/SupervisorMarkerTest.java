package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupervisorMarkerTest {
  @TempDir Path directory;

  @Test
  void anEarlierCommandCountsAsGoneOnlyIfItsGuardDeletedTheMarker() throws IOException {
    Files.delete(new SupervisorMarker(directory, false).file());
    assertThat(new SupervisorMarker(directory, false).haveEarlierCommandsExited()).isTrue();

    SupervisorMarker afterCrash = new SupervisorMarker(directory, false);
    assertThat(afterCrash.haveEarlierCommandsExited()).isFalse();

    afterCrash.deleteEarlier();
    assertThat(directory.toFile().list())
        .containsExactly(afterCrash.file().getFileName().toString());
  }
}
