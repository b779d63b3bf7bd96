package io.baton.coordinator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ResourceUsage;
import org.junit.jupiter.api.Test;

final class ResourceWindowTest {
  private static final long INTERVAL_NANOS = ResourceWindow.INTERVAL_SECONDS * 1_000_000_000L;

  private final ResourceWindow window = new ResourceWindow();
  private long nanos;
  private long coreNanos;
  private ResourceUsage usage;

  private void run(int seconds, double load, long liveBytes) {
    for (int i = 0; i < seconds / ResourceWindow.INTERVAL_SECONDS; i++) {
      nanos += INTERVAL_NANOS;
      coreNanos += (long) (load / 2 * INTERVAL_NANOS);
      usage = window.add(new ResourceWindow.Sample(nanos, liveBytes, 1_000, load, coreNanos));
    }
  }

  @Test
  void theCpuSharesCoverTheLastTwoMinutes() {
    run(120, 1, 0);
    assertThat(usage.getProcessCpuPercent()).as("right after the start").isZero();

    run(10, 1, 0);
    assertThat(usage.getProcessCpuPercent()).isEqualTo(100);

    run(60, 0, 0);
    assertThat(usage.getProcessCpuPercent()).isEqualTo(50);
    assertThat(usage.getCoreThreadPercent()).isEqualTo(25);
  }

  @Test
  void garbageThatTheNextCollectionRemovesIsNotLive() {
    run(10, 0, 100);
    run(10, 0, 900);
    assertThat(usage.getLiveHeapBytes()).isEqualTo(100);

    run(10, 0, 800);
    assertThat(usage.getLiveHeapBytes()).isEqualTo(800);
  }
}
