package io.baton.jepsen.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class CoordinatorReplacementTest {
  private static final int FRESH = 3;

  /**
   * Regression test for torture seed 465216033, storm 83. The leader stopped after it had changed
   * the voters but before it responded, and the new coordinator was elected. No request was sent to
   * the new leader for four minutes.
   */
  @Test
  void whoLeadsBelongsThoughNobodyCanReadTheList() {
    assertThat(
            CoordinatorReplacement.belongs(
                FRESH, OptionalInt.of(FRESH), CoordinatorReplacementTest::nobodyAnswers))
        .isTrue();
  }

  @Test
  void anyOtherBelongsWhereItIsListed() {
    assertThat(CoordinatorReplacement.belongs(FRESH, OptionalInt.of(0), () -> true)).isTrue();
    assertThat(CoordinatorReplacement.belongs(FRESH, OptionalInt.empty(), () -> false)).isFalse();
  }

  /**
   * Regression test for torture seed 8101, storm 11. A coordinator with a full disk exited just
   * after its disk had been freed and it had been seen running. The new coordinator could not be
   * added for four minutes.
   */
  @Test
  void whatAStepWaitsForIsDoneBetweenItsAttempts() throws InterruptedException {
    AtomicBoolean revived = new AtomicBoolean();

    CoordinatorReplacement.insist("add n4", revived::get, () -> revived.set(true));

    assertThat(revived).isTrue();
  }

  private static boolean nobodyAnswers() {
    throw new AssertionError("no coordinator responds");
  }
}
