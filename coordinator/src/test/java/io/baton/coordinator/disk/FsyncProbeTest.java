package io.baton.coordinator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Diagnostics;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FsyncProbeTest {
  @Test
  void aFewWritesAreTimedAndLeaveNothingBehind(@TempDir Path directory) {
    Diagnostics.Disk disk = FsyncProbe.in(directory);

    assertThat(disk.failure()).isEmpty();
    assertThat(disk.fsyncMicros()).hasSizeBetween(1, 5);
    assertThat(disk.freeBytes().orElseThrow()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFailureIsToldWithItsPlace(@TempDir Path directory) {
    Diagnostics.Disk disk = FsyncProbe.in(directory.resolve("gone"));

    assertThat(disk.failure()).contains(directory.resolve("gone").toString());
    assertThat(disk.fsyncMicros()).isEmpty();
  }
}
