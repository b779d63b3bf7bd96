package io.baton.jepsen.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class CoordinatorReplacementTest {
  private static final int REPLACEMENT = 3;

  /**
   * Regression test for torture seed 465216033, storm 83. The leader stopped after it had changed
   * the voters but before it responded, and the new coordinator was elected. No request was sent to
   * the new leader for four minutes.
   */
  @Test
  void theLeaderCountsAsAMemberEvenIfTheListCannotBeRead() {
    assertThat(
            CoordinatorReplacement.hasJoined(
                REPLACEMENT,
                OptionalInt.of(REPLACEMENT),
                CoordinatorReplacementTest::failToReadList))
        .isTrue();
  }

  @Test
  void anyOtherCoordinatorCountsAsAMemberOnlyIfItIsListed() {
    assertThat(CoordinatorReplacement.hasJoined(REPLACEMENT, OptionalInt.of(0), () -> true))
        .isTrue();
    assertThat(CoordinatorReplacement.hasJoined(REPLACEMENT, OptionalInt.empty(), () -> false))
        .isFalse();
  }

  /**
   * Regression test for torture seed 8101, storm 11. A coordinator with a full disk exited just
   * after its disk had been freed and it had been seen running. The new coordinator could not be
   * added for four minutes.
   */
  @Test
  void runsTheRepairActionBetweenAttempts() throws InterruptedException {
    AtomicBoolean revived = new AtomicBoolean();

    CoordinatorReplacement.retry("add n4", revived::get, () -> revived.set(true));

    assertThat(revived).isTrue();
  }

  private static boolean failToReadList() {
    throw new AssertionError("no coordinator responds");
  }
}
