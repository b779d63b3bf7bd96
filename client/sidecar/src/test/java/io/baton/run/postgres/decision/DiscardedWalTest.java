package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class DiscardedWalTest {
  private static final Wal WAL = new Wal(0x100000);
  private static final Promotions NONE = Promotions.parse("");

  /** The primary has left timeline 1 in segment 5. */
  private static final TimelineHistory PRIMARY = TimelineHistory.parse(3, "1 0/500100 x");

  private static DiscardedWal discarded(long walTimeline, TimelineHistory local) {
    return DiscardedWal.of(
        new LocalTimelines(walTimeline, local, NONE),
        new PrimaryState(1, PRIMARY, NONE, 3, WAL, 0, PrimaryState.Slot.IDLE));
  }

  @Test
  void aFormerPrimaryDiscardsItsTimelineFromTheSegmentOfTheFork() {
    DiscardedWal wal = discarded(1, TimelineHistory.parse(1, ""));

    assertThat(wal.fork()).isEqualTo(0x500100);
    assertThat(wal.isIn(WAL.segmentName(1, 4))).isFalse();
    assertThat(wal.isIn(WAL.segmentName(1, 5))).isTrue();
    assertThat(wal.isIn(Wal.historyName(1))).isFalse();
    assertThat(wal.script("/bin/pg_waldump")).contains("-t 1 -s 0/500100");
  }

  @Test
  void aFetchedHistoryFileDoesNotHideTheDiscardedWal() {
    assertThat(discarded(1, PRIMARY).starts()).isEqualTo(Map.of(1L, 0x500100L));
  }

  @Test
  void aTimelineThatThePrimaryLacksIsDiscardedAsAWhole() {
    assertThat(discarded(2, TimelineHistory.parse(2, "1 0/300000 x")).starts())
        .isEqualTo(Map.of(2L, 0x300000L));
    assertThat(discarded(2, TimelineHistory.parse(2, "1 0/700000 x")).starts())
        .isEqualTo(Map.of(1L, 0x500100L, 2L, 0x700000L));
  }

  @Test
  void savesLeaveAsMuchFreeAsTheyTake() {
    assertThat(new SaveBudget(0, 100).shortfall(50)).isZero();
    assertThat(new SaveBudget(0, 100).shortfall(51)).isEqualTo(2);
    assertThat(new SaveBudget(90, 100).shortfall(10)).isEqualTo(10);
  }
}
