package io.baton.coordinator.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleGcPolicyTest {
  private static final long MB = 1L << 20;

  private final IdleGcPolicy policy = new IdleGcPolicy();
  private long totalCpuNanos;

  private void advanceSeconds(int count, long cpuNanosPerSecond) {
    for (int i = 0; i < count; i++) {
      totalCpuNanos += cpuNanosPerSecond;
      policy.recordSample(totalCpuNanos);
    }
  }

  private boolean shouldFollowerCollect(long usedBytes, long liveBytes) {
    return policy.isTimeToCollect(usedBytes, liveBytes, false);
  }

  @Test
  void collectsOnceTheProcessIsIdle() {
    advanceSeconds(5, IdleGcPolicy.IDLE_CPU_NANOS + 1);
    assertThat(shouldFollowerCollect(300 * MB, 60 * MB)).isFalse();
    advanceSeconds(IdleGcPolicy.IDLE_SAMPLES, IdleGcPolicy.IDLE_CPU_NANOS);
    assertThat(shouldFollowerCollect(300 * MB, 60 * MB)).isTrue();
  }

  @Test
  void aLeaderWaitsLongerBeforeCollecting() {
    advanceSeconds(IdleGcPolicy.LEADER_IDLE_SAMPLES - 1, 0);
    assertThat(policy.isTimeToCollect(300 * MB, 60 * MB, true)).isFalse();
    advanceSeconds(1, 0);
    assertThat(policy.isTimeToCollect(300 * MB, 60 * MB, true)).isTrue();
  }

  @Test
  void doesNotCollectIfThereIsLittleGarbage() {
    advanceSeconds(IdleGcPolicy.IDLE_SAMPLES, 0);
    assertThat(shouldFollowerCollect(80 * MB, 60 * MB)).isFalse();
    assertThat(shouldFollowerCollect(400 * MB, 300 * MB)).isFalse();
  }

  @Test
  void waitsAMinimumIntervalBetweenCollections() {
    advanceSeconds(IdleGcPolicy.IDLE_SAMPLES, 0);
    totalCpuNanos += IdleGcPolicy.IDLE_CPU_NANOS * 5;
    policy.recordCollection(totalCpuNanos);
    advanceSeconds(IdleGcPolicy.MIN_SAMPLES_BETWEEN_GCS - 1, 0);
    assertThat(shouldFollowerCollect(300 * MB, 60 * MB)).isFalse();
    advanceSeconds(1, 0);
    assertThat(shouldFollowerCollect(300 * MB, 60 * MB)).isTrue();
  }

  @Test
  void aHeapThatFillsUpIsCollectedInTimeForAWarningButOnlyOnce() {
    assertThat(IdleGcPolicy.isLiveDataInDoubt(70 * MB, 0, 100 * MB)).isFalse();
    assertThat(IdleGcPolicy.isLiveDataInDoubt(80 * MB, 0, 100 * MB)).isTrue();
    assertThat(IdleGcPolicy.isLiveDataInDoubt(80 * MB, 79 * MB, 100 * MB)).isFalse();
  }
}
