package io.baton.coordinator.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskSpaceGuardTest {
  private static final DiskSpaceGuard.Bounds BOUNDS = new DiskSpaceGuard.Bounds(2_000, 1_000);
  private static final Path DATA = Path.of("/data");

  private final AtomicLong free = new AtomicLong(5_000);

  @Test
  void eachLevelStartsBelowItsThreshold() {
    assertThat(BOUNDS.level(2_000)).isEqualTo(DiskSpaceGuard.Level.OK);
    assertThat(BOUNDS.level(1_999)).isEqualTo(DiskSpaceGuard.Level.READ_ONLY);
    assertThat(BOUNDS.level(1_000)).isEqualTo(DiskSpaceGuard.Level.READ_ONLY);
    assertThat(BOUNDS.level(999)).isEqualTo(DiskSpaceGuard.Level.FLOOR);
  }

  @Test
  void startupFailsOnAFullDisk() throws IOException {
    try (DiskSpaceGuard guard = new DiskSpaceGuard(free::get, BOUNDS)) {
      guard.requireFreeSpace(DATA);
      free.set(10);

      assertThatThrownBy(() -> guard.requireFreeSpace(DATA))
          .isInstanceOf(UnusableDirectoryException.class)
          .hasMessageStartingWith("/data: ")
          .hasMessageContaining("free up disk space");
    }
  }

  @Test
  void theProcessStopsBeforeTheDiskIsFull() {
    List<String> faults = new CopyOnWriteArrayList<>();
    try (DiskSpaceGuard guard = new DiskSpaceGuard(free::get, BOUNDS)) {
      guard.startMonitoring((message, cause) -> {
        faults.add(message);
        return new IllegalStateException(message, cause);
      });
      free.set(1_500);
      await().until(() -> guard.level() == DiskSpaceGuard.Level.READ_ONLY);
      assertThat(faults).isEmpty();

      free.set(500);

      await().until(() -> !faults.isEmpty());
    }
  }
}
