package io.baton.jepsen.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SlotRangeFormatTest {
  @Test
  void mergesAdjacentSlotsIntoOneRange() {
    assertThat(SlotRangeFormat.text(List.of(7, 0, 1, 3, 2))).isEqualTo("0-3,7");
    assertThat(SlotRangeFormat.text(List.of())).isEmpty();
  }
}
