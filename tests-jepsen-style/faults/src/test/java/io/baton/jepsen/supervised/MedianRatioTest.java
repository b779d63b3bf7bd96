package io.baton.jepsen.supervised;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class MedianRatioTest {
  private final Random random = new Random(7);

  @Test
  void anOutlierDoesNotMoveTheRatio() {
    assertThat(MedianRatio.of(List.of(10.0, 20.0, 40.0, 9_000.0), List.of(15.0)).ratio())
        .isEqualTo(2);
  }

  @Test
  void theConfidenceIntervalDistinguishesASlowdownFromNoise() {
    List<Double> baseline = noisy(10);

    MedianRatio same = MedianRatio.of(noisy(10), baseline);
    MedianRatio slower = MedianRatio.of(noisy(12), baseline);

    assertThat(1.0).isStrictlyBetween(same.low(), same.high());
    assertThat(slower.low()).isGreaterThan(1.05);
  }

  private List<Double> noisy(double median) {
    return random.doubles(100, median * 0.8, median * 1.2).boxed().toList();
  }
}
