package io.baton.coordinator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Checkup;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrialWritesTest {
  @Test
  void aFewWritesAreTimedAndLeaveNothingBehind(@TempDir Path directory) {
    Checkup.Disk disk = TrialWrites.in(directory);

    assertThat(disk.failure()).isEmpty();
    assertThat(disk.fsyncMicros()).hasSizeBetween(1, 5);
    assertThat(disk.freeBytes().orElseThrow()).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFailureIsToldWithItsPlace(@TempDir Path directory) {
    Checkup.Disk disk = TrialWrites.in(directory.resolve("gone"));

    assertThat(disk.failure()).contains(directory.resolve("gone").toString());
    assertThat(disk.fsyncMicros()).isEmpty();
  }
}
