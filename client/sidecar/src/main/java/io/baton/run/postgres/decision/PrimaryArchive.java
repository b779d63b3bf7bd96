package io.baton.run.postgres.decision;

import java.util.Optional;

/**
 * How far a primary has archived. A standby leaves every file to its primary if it can, because
 * many archive commands fail for a file that the archive already has.
 *
 * @param pending the first files that the primary has yet to archive
 * @param responsibleFrom the first files that the primary archives, if it has taken over those of
 *     its predecessor
 */
public record PrimaryArchive(
    TimelineHistory history, Wal wal, ArchiveMark pending, Optional<ArchiveMark> responsibleFrom) {
  /** What a standby does with a file that it did not archive while it was the primary. */
  public enum Duty {
    ARCHIVE,
    /** The primary will archive the file, unless it fails first. */
    KEEP,
    /** The primary has archived the file. */
    RELEASE
  }

  public Duty dutyFor(String name) {
    if (!history.needs(name, wal)
        || responsibleFrom.filter(mark -> mark.includes(name, wal)).isEmpty()) {
      return Duty.ARCHIVE;
    }
    return pending.includes(name, wal) ? Duty.KEEP : Duty.RELEASE;
  }
}
