package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.SlotState.Use;
import org.junit.jupiter.api.Test;

/** Tests a primary whose timeline has begun in the middle of segment 1. */
final class InheritedSlotTest {
  private static final long FORK = 0x180000;
  private static final Wal WAL = new Wal(0x100000);
  private static final TimelineHistory HISTORY = TimelineHistory.parse(2, "1\t0/180000\tx");

  private static SlotState slot(boolean logical, Use use, long position) {
    return new SlotState("s", logical, use, position, 0, 0, 0);
  }

  private static String verdict(boolean streamed, long seen, SlotState now, boolean isOverdue) {
    return InheritedSlot.parse(new InheritedSlot("s", streamed, 1, seen).toString())
        .flatMap(slot -> slot.after(now, HISTORY, WAL))
        .map(slot -> slot.warning(now, HISTORY, WAL, isOverdue))
        .orElse("done");
  }

  @Test
  void aBackupInALaterSegmentIsAheadUntilItStreams() {
    assertThat(verdict(true, 0x300000, slot(false, Use.UNUSED, FORK), false))
        .contains("is ahead", "000000010000000000000002");
    assertThat(verdict(true, 0x300000, slot(false, Use.STREAMING, FORK), true)).isEqualTo("done");
  }

  @Test
  void aConsumerWithinTheForksSegmentGetsTimeToContinue() {
    SlotState diverged = slot(false, Use.UNUSED, FORK + 20);

    assertThat(verdict(true, FORK + 10, diverged, false)).isEmpty();
    assertThat(verdict(true, FORK + 10, diverged, true)).contains("is ahead");
  }

  @Test
  void onlyAConsumerThatWasStreamingIsExpectedToReturn() {
    assertThat(verdict(true, 100, slot(false, Use.UNUSED, 100), true)).contains("not returned");
    assertThat(verdict(true, 100, slot(false, Use.UNUSED, 200), true)).isEqualTo("done");
    assertThat(verdict(false, 100, slot(false, Use.UNUSED, 100), true)).isEqualTo("done");
  }

  @Test
  void aSubscriberThatIsAheadNeedsANewSlotAlthoughItStreams() {
    SlotState streaming = slot(true, Use.STREAMING, 0x900000);
    assertThat(verdict(true, FORK + 1, streaming, false)).contains("drop the slot");
    assertThat(verdict(true, FORK + 1, null, false)).contains("create it here");

    assertThat(
            new InheritedSlot("s", true, 1, FORK + 1)
                .after(null, HISTORY, WAL)
                .orElseThrow()
                .after(streaming, HISTORY, WAL))
        .isEmpty();
  }
}
