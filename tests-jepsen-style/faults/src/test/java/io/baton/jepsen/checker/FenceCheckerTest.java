package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FenceCheckerTest {
  private static final SlotName G = new SlotName("g", 0);
  private static final SlotName H = new SlotName("h", 0);

  private final FenceChecker checker = new FenceChecker();

  @Test
  void measuresALateWriteFromTheFirstWriteOfTheNewerEpoch() {
    checker.recordWrite(G, 1, 0, true);
    checker.recordWrite(G, 2, 1_000_000, true);
    checker.recordWrite(G, 2, 5_000_000, true);
    checker.recordWrite(H, 1, 6_000_000, true);
    assertThat(checker.staleWrites()).isZero();

    checker.recordWrite(G, 1, 8_000_000, false);

    assertThat(checker.staleWrites()).isEqualTo(1);
    assertThat(checker.describe()).contains("up to 7 ms");
    assertThat(checker.acceptedStaleWrites()).isEmpty();
  }

  @Test
  void detectsAFenceThatAcceptsAnOldEpoch() {
    checker.recordWrite(G, 2, 0, true);
    checker.recordWrite(G, 1, 1, true);

    assertThat(checker.acceptedStaleWrites())
        .containsExactly("g/0 accepted a write under epoch 1 after one under epoch 2");
  }

  @Test
  void eachSlotHasItsOwnFence() {
    checker.recordWrite(G, 2, 0, true);
    checker.recordWrite(new SlotName("g", 1), 1, 1, true);
    assertThat(checker.staleWrites()).isZero();
    assertThat(checker.acceptedStaleWrites()).isEmpty();
  }
}
