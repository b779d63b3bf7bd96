package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CoreThreadWatchdogTest {
  private static final int TIMEOUT_TICKS = 6;

  private final Queue<Runnable> core = new ArrayDeque<>();
  private int stuckReports;
  private long applied;
  private long cpuNanos;
  private final CoreThreadWatchdog watchdog =
      new CoreThreadWatchdog(
          core::add, () -> applied, thread -> cpuNanos, () -> TIMEOUT_TICKS, () -> stuckReports++);

  @Test
  void aResponsiveCoreIsNotReported() {
    for (int i = 0; i < 10 * TIMEOUT_TICKS; i++) {
      tick(1);
      runCore();
    }

    assertThat(stuckReports).isZero();
  }

  @Test
  void aCoreThatRespondsJustInTimeIsNotReported() {
    tick(TIMEOUT_TICKS);
    runCore();
    tick(TIMEOUT_TICKS);

    assertThat(stuckReports).isZero();
  }

  @Test
  void aCoreThatIsApplyingABacklogIsNotReported() {
    for (int i = 0; i < 10 * TIMEOUT_TICKS; i++) {
      applied += 3;
      tick(1);
    }

    assertThat(stuckReports).isZero();
  }

  @Test
  void aCoreThatAppliesOnlyOneEntryPerTickIsReported() {
    for (int i = 0; i <= TIMEOUT_TICKS; i++) {
      applied++;
      tick(1);
    }

    assertThat(stuckReports).isEqualTo(1);
  }

  @Test
  void aLongComputationIsReportedOnlyAfterTenTimeouts() {
    tick(1);
    runCore();
    int ticks = 0;
    for (; stuckReports == 0 && ticks < 1_000; ticks++) {
      cpuNanos += 30_000_000;
      tick(1);
    }
    assertThat(ticks).isBetween(10 * TIMEOUT_TICKS, 12 * TIMEOUT_TICKS);
  }

  @Test
  void aStuckCoreIsReportedRepeatedly() {
    tick(TIMEOUT_TICKS);
    assertThat(stuckReports).isZero();
    tick(1);
    assertThat(stuckReports).isEqualTo(1);
    tick(4 * TIMEOUT_TICKS);
    assertThat(stuckReports).isEqualTo(5);

    runCore();
    tick(TIMEOUT_TICKS);
    assertThat(stuckReports).isEqualTo(5);
  }

  @Test
  void aStuckCoreGetsOnlyOnePing() {
    tick(100);

    assertThat(core).hasSize(1);
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      watchdog.tick();
    }
  }

  private void runCore() {
    while (!core.isEmpty()) {
      core.remove().run();
    }
  }
}
