package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RoleDemandTest {
  private final RoleDemand demand = new RoleDemand();

  @Test
  void theRoleIsUnusedOnlyAfterTheMemberHasBeenIdleForTheWholeLimit() {
    assertThat(isUnusedAt(0, true)).isFalse();
    assertThat(isUnusedAt(100, false)).isFalse();
    assertThat(isUnusedAt(130, true)).isFalse();
    assertThat(isUnusedAt(131, true)).isTrue();

    demand.onRoleRequested();

    assertThat(isUnusedAt(132, true)).isFalse();
  }

  @Test
  void aProgramThatUsesOnlyLocksAndJobsIsNotExpectedToAsk() {
    demand.onOtherGrantRequested();
    assertThat(isUnusedAt(0, true)).isFalse();
    assertThat(isUnusedAt(1_000, true)).isFalse();

    demand.onRoleRequested();

    assertThat(isUnusedAt(1_001, true)).isFalse();
    assertThat(isUnusedAt(1_032, true)).isTrue();
  }

  private boolean isUnusedAt(long seconds, boolean idle) {
    return demand.isUnused(TimeUnit.SECONDS.toNanos(seconds), idle);
  }
}
