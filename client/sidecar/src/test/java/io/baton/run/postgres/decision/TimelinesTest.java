package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TimelinesTest {
  private static final Wal WAL = new Wal(1 << 24);
  private static final String SECOND = "1\t0/3000100\tno recovery target specified\n";

  /** Timeline 3 was skipped. */
  private static final TimelineHistory HISTORY =
      TimelineHistory.parse(4, SECOND + "\n# a comment\n2\t1/5000200\treason\n");

  private static final PrimaryState PRIMARY =
      new PrimaryState(1, HISTORY, Promotions.parse("2:x 4:y"), 4, WAL, 5, PrimaryState.Slot.IDLE);

  private static LocalTimelines local(long timeline, String history, String promotions) {
    return new LocalTimelines(
        timeline, TimelineHistory.parse(timeline, history), Promotions.parse(promotions));
  }

  private static Repair repair(LocalTimelines local, String lsn) {
    return Repair.choose("", "7", local, Wal.parseLsn(lsn), PRIMARY);
  }

  @Test
  void aSegmentBelongsToTheLastTimelineThatBeginsInIt() {
    assertThat(HISTORY.fileOf(2, WAL)).isEqualTo("000000010000000000000002");
    assertThat(HISTORY.fileOf(3, WAL)).isEqualTo("000000020000000000000003");
    assertThat(HISTORY.fileOf(0x105, WAL)).isEqualTo("000000040000000100000005");
    assertThat(HISTORY.needs("000000020000000100000005", WAL)).isFalse();
    assertThat(HISTORY.needs("00000003.history", WAL)).isFalse();
  }

  @Test
  void onlyWalBeyondThePrimarysHistoryIsRewound() {
    assertThat(repair(local(1, "", ""), "0/3000100")).isEqualTo(Repair.NONE);
    assertThat(repair(local(1, "", ""), "0/3000101")).isEqualTo(Repair.REWIND);
    assertThat(repair(local(3, SECOND + "2\t0/4000000\t", "2:x 3:z"), "0/4000010"))
        .isEqualTo(Repair.REWIND);
  }

  @Test
  void aFetchedHistoryFileOfAnAbandonedTimelineIsNoDivergedWal() {
    LocalTimelines fetching =
        new LocalTimelines(
            2, TimelineHistory.parse(3, SECOND + "2\t0/4000000\t"), Promotions.parse("2:x"));

    assertThat(fetching.hasDiverged(Wal.parseLsn("1/5000200"), PRIMARY)).isTrue();
    assertThat(fetching.hasDivergedWal(Wal.parseLsn("1/5000200"), PRIMARY)).isFalse();
    assertThat(fetching.hasDivergedWal(Wal.parseLsn("1/5000201"), PRIMARY)).isTrue();
  }

  @Test
  void aTimelineOfAnotherPromotionIsClonedAndNotArchived() {
    LocalTimelines recorded = local(2, SECOND, "2:other");
    LocalTimelines unrecorded = local(2, "1\t0/3000080\t", "");

    assertThat(repair(recorded, "0/3000200")).isEqualTo(Repair.CLONE);
    assertThat(repair(unrecorded, "0/3000200")).isEqualTo(Repair.CLONE);
    assertThat(recorded.mayArchive("00000002.history", PRIMARY)).isFalse();
    assertThat(recorded.mayArchive("000000010000000000000002", PRIMARY)).isTrue();
  }

  @Test
  void aPromotionThatNeverHappenedIsNoCollision() {
    assertThat(repair(local(1, "", "2:other"), "0/3000000")).isEqualTo(Repair.NONE);
  }

  @Test
  void aRequestedRepairCountsOnlyForItsPrimary() {
    assertThat(Repair.choose("clone 7", "7", local(1, "", ""), 1, PRIMARY)).isEqualTo(Repair.CLONE);
    assertThat(Repair.choose("clone 6", "7", local(1, "", ""), 1, PRIMARY)).isEqualTo(Repair.NONE);
  }

  @Test
  void aStandbyArchivesOnlyWhatItsPrimaryHasNotTakenOver() {
    ArchiveMark pending =
        ArchiveMark.firstPending(
            List.of("000000020000000000000009", "00000004.history", "archive_status"),
            "000000040000000100000007",
            WAL);
    PrimaryArchive primary = new PrimaryArchive(HISTORY, WAL, pending, ArchiveMark.parse("6 3\n"));

    assertThat(pending).isEqualTo(new ArchiveMark(9, 4));
    assertThat(primary.dutyFor("000000020000000000000005")).isEqualTo(PrimaryArchive.Duty.ARCHIVE);
    assertThat(primary.dutyFor("000000020000000000000008")).isEqualTo(PrimaryArchive.Duty.RELEASE);
    assertThat(primary.dutyFor("000000020000000000000009")).isEqualTo(PrimaryArchive.Duty.KEEP);
    assertThat(primary.dutyFor("000000020000000100000005")).isEqualTo(PrimaryArchive.Duty.ARCHIVE);
    assertThat(primary.dutyFor("00000002.history")).isEqualTo(PrimaryArchive.Duty.ARCHIVE);
  }
}
