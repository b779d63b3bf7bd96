package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ActiveIntervalsTest {
  private static final SlotName G = new SlotName("g", 0);
  private static final SlotName H = new SlotName("h", 0);

  private final ActiveIntervals intervals = new ActiveIntervals(5);

  @Test
  void acceptsConsecutiveIntervals() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(G, "m1", 1, 200);
    intervals.recordActive(G, "m2", 2, 201);

    assertThat(intervals.overlaps()).isEmpty();
    assertThat(intervals.sharedEpochs()).isEmpty();
  }

  @Test
  void detectsTwoMembersThatAreActiveAtTheSameTime() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(G, "m2", 2, 150);
    intervals.recordActive(G, "m1", 1, 190);

    assertThat(intervals.overlaps()).singleElement().matches(overlap -> overlap.nanos() == 40);
  }

  @Test
  void ignoresAnOverlapWithinTheClockTolerance() {
    intervals.recordActive(G, "m1", 1, 105);
    intervals.recordActive(G, "m2", 2, 100);

    assertThat(intervals.overlaps()).isEmpty();
  }

  @Test
  void detectsAnIntervalThatOverlapsTwoLaterOnes() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(G, "m1", 1, 500);
    intervals.recordActive(G, "m2", 2, 110);
    intervals.recordActive(G, "m3", 3, 300);

    assertThat(intervals.overlaps())
        .extracting(overlap -> overlap.newer().epoch())
        .containsExactly(2L, 3L);
  }

  @Test
  void checksGroupsIndependently() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(H, "m2", 2, 100);
    intervals.recordActive(G, "m1", 1, 200);

    assertThat(intervals.overlaps()).isEmpty();
  }

  @Test
  void checksSlotsOfAGroupIndependently() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(new SlotName("g", 1), "m2", 2, 110);
    intervals.recordActive(G, "m1", 1, 200);
    assertThat(intervals.overlaps()).isEmpty();

    intervals.recordActive(new SlotName("g", 1), "m1", 3, 120);
    intervals.recordActive(new SlotName("g", 1), "m2", 2, 130);
    assertThat(intervals.overlaps())
        .singleElement()
        .asString()
        .contains("g/1")
        .doesNotContain("g/0");
  }

  @Test
  void detectsAnEpochSharedByTwoMembers() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(G, "m2", 1, 200);

    assertThat(intervals.sharedEpochs()).singleElement().asString().contains("m1", "m2");
  }

  @Test
  void measuresTheLongestGapBetweenLeases() {
    intervals.recordActive(G, "m1", 1, 100);
    intervals.recordActive(G, "m2", 2, 150);
    intervals.recordActive(G, "m3", 3, 400);

    assertThat(intervals.longestGapNanos(List.of(G), OptionalLong.empty())).isEqualTo(250);
    assertThat(intervals.longestGapNanos(List.of(G), OptionalLong.of(900))).isEqualTo(500);
  }
}
