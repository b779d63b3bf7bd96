package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RoleDemandTest {
  private RoleDemand demand = new RoleDemand(false);

  @Test
  void theRoleIsUnusedOnlyAfterTheMemberHasBeenIdleForTheWholeLimit() {
    assertThat(isUnusedAt(0, true)).isFalse();
    assertThat(isUnusedAt(100, false)).isFalse();
    assertThat(isUnusedAt(130, true)).isFalse();
    assertThat(isUnusedAt(131, true)).isTrue();

    demand.onRoleRequested(0);

    assertThat(isUnusedAt(132, true)).isFalse();
  }

  @Test
  void aProgramThatUsesOnlyLocksAndJobsIsNotExpectedToAsk() {
    demand.onOtherGrantRequested();
    assertThat(isUnusedAt(0, true)).isFalse();
    assertThat(isUnusedAt(1_000, true)).isFalse();

    demand.onRoleRequested(0);

    assertThat(isUnusedAt(1_001, true)).isFalse();
    assertThat(isUnusedAt(1_032, true)).isTrue();
  }

  @Test
  void aHolderHasTimeToReplaceItsWorkerOnlyIfItHasUsedTheRole() {
    assertThat(isWantedAt(0, false, true)).isFalse();
    demand.onRoleRequested(0);
    assertThat(isWantedAt(100, true, true)).isTrue();
    assertThat(isWantedAt(130, false, true)).isTrue();
    assertThat(isWantedAt(131, false, true)).isFalse();
  }

  @Test
  void aStandbyIsACandidateBetweenItsPollsButNotAfterItsWaiterHasGone() {
    demand.onRoleRequested(0);
    assertThat(isWantedAt(30, false, false)).isTrue();
    assertThat(isWantedAt(100, true, false)).isTrue();
    assertThat(isWantedAt(103, false, false)).isFalse();
    assertThat(isWantedAt(104, false, true)).as("as the last resort").isFalse();
  }

  @Test
  void anOptionalRoleMayGoUnusedForAnyTimeAfterItsFirstRequest() {
    demand = new RoleDemand(true);
    assertThat(isWantedAt(0, false, true)).isFalse();
    demand.onRoleRequested(0);
    assertThat(isUnusedAt(0, true)).isFalse();
    assertThat(isWantedAt(1_000, false, true)).isTrue();
    assertThat(isUnusedAt(1_000, true)).isFalse();
  }

  private boolean isWantedAt(long seconds, boolean open, boolean active) {
    return demand.isWanted(TimeUnit.SECONDS.toNanos(seconds), open, active);
  }

  private boolean isUnusedAt(long seconds, boolean idle) {
    return demand.isUnused(TimeUnit.SECONDS.toNanos(seconds), idle);
  }
}
