package io.baton.coordinator.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.StoreStats;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Checks the RocksDB property names. An unknown property reads as -1, so a wrong name would
 * otherwise go unnoticed.
 */
final class RocksStatsTest extends StoreOnDisk {
  @Test
  void rocksDbTellsEveryFigure() throws IOException {
    write(3, session(1, 10));
    snapshot();

    StoreStats figures = RocksStats.of(store);

    assertThat(figures.snapshotIndex()).isEqualTo(3);
    assertThat(figures.fileBytes()).isPositive();
    assertThat(figures.memoryBytes()).isPositive();
    assertThat(figures.keys()).isPositive();
    assertThat(figures.cacheBytes()).isNotNegative();
    assertThat(figures.unmergedBytes()).isNotNegative();
    assertThat(figures.stalled()).isFalse();
  }
}
