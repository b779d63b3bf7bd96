package io.baton.coordinator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.ResourceUsage;
import org.junit.jupiter.api.Test;

final class CpuWindowTest {
  private static final long INTERVAL_NANOS = CpuWindow.INTERVAL_SECONDS * 1_000_000_000L;

  private final CpuWindow window = new CpuWindow();
  private long nanos;
  private long cpuNanos;

  /** Runs on one CPU. The core thread uses half of the process's time. */
  private ResourceUsage run(int seconds, double cpus, double jvmLoad) {
    ResourceUsage usage = null;
    for (int i = 0; i < seconds / CpuWindow.INTERVAL_SECONDS; i++) {
      nanos += INTERVAL_NANOS;
      cpuNanos += (long) (cpus * INTERVAL_NANOS);
      usage = window.add(new CpuWindow.Sample(nanos, cpuNanos, 1, jvmLoad, cpuNanos / 2));
    }
    return usage;
  }

  @Test
  void theSharesCoverTheLastTwoMinutes() {
    assertThat(run(120, 1, 1).getProcessCpuPercent()).as("right after the start").isZero();
    assertThat(run(10, 1, 1).getProcessCpuPercent()).isEqualTo(100);

    ResourceUsage usage = run(60, 0, 0);

    assertThat(usage.getProcessCpuPercent()).isEqualTo(50);
    assertThat(usage.getCoreThreadPercent()).isEqualTo(25);
  }

  @Test
  void aProcessThatIsPinnedToOneOfManyCpusCanUseItUp() {
    assertThat(run(130, 0.9, 0.1).getProcessCpuPercent()).isEqualTo(90);
  }

  @Test
  void aContainerCanUseUpAQuotaOfLessThanOneCpu() {
    assertThat(run(130, 0.45, 0.9).getProcessCpuPercent()).isEqualTo(90);
  }
}
