package io.baton.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleGcPolicyTest {
  private static final long MB = 1L << 20;

  private final IdleGcPolicy quiet = new IdleGcPolicy();
  private long taken;

  private void seconds(int count, long processorNanos) {
    for (int i = 0; i < count; i++) {
      taken += processorNanos;
      quiet.look(taken);
    }
  }

  private boolean follower(long used, long lived) {
    return quiet.isTimeToCollect(used, lived, false);
  }

  @Test
  void garbageIsCollectedOnceThereIsNothingToDo() {
    seconds(5, IdleGcPolicy.QUIET_NANOS + 1);
    assertThat(follower(300 * MB, 60 * MB)).isFalse();
    seconds(IdleGcPolicy.LOOKS, IdleGcPolicy.QUIET_NANOS);
    assertThat(follower(300 * MB, 60 * MB)).isTrue();
  }

  @Test
  void aLeaderWaitsForLonger() {
    seconds(IdleGcPolicy.LOOKS_OF_A_LEADER - 1, 0);
    assertThat(quiet.isTimeToCollect(300 * MB, 60 * MB, true)).isFalse();
    seconds(1, 0);
    assertThat(quiet.isTimeToCollect(300 * MB, 60 * MB, true)).isTrue();
  }

  @Test
  void littleGarbageIsLeft() {
    seconds(IdleGcPolicy.LOOKS, 0);
    assertThat(follower(80 * MB, 60 * MB)).isFalse();
    assertThat(follower(400 * MB, 300 * MB)).isFalse();
  }

  @Test
  void whatLivesIsNotLookedAtAgainSoon() {
    seconds(IdleGcPolicy.LOOKS, 0);
    taken += IdleGcPolicy.QUIET_NANOS * 5;
    quiet.collected(taken);
    seconds(IdleGcPolicy.LOOKS_BETWEEN - 1, 0);
    assertThat(follower(300 * MB, 60 * MB)).isFalse();
    seconds(1, 0);
    assertThat(follower(300 * MB, 60 * MB)).isTrue();
  }
}
