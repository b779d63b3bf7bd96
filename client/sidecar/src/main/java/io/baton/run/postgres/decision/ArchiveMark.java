package io.baton.run.postgres.decision;

import java.util.Collection;
import java.util.Optional;

/**
 * A place in the sequence of files that a primary archives. It stands for all segments from one
 * number on, and for the history files from one timeline on.
 */
public record ArchiveMark(long segment, long timeline) {
  /** Returns the first files that a primary has yet to archive. */
  public static ArchiveMark firstPending(
      Collection<String> waitingFiles, String currentSegment, Wal wal) {
    ArchiveMark mark =
        new ArchiveMark(wal.segmentOf(currentSegment), Wal.timelineOf(currentSegment) + 1);
    for (String name : waitingFiles) {
      if (Wal.isSegment(name)) {
        mark = mark.min(new ArchiveMark(wal.segmentOf(name), mark.timeline));
      } else if (Wal.isHistory(name)) {
        mark = mark.min(new ArchiveMark(mark.segment, Wal.timelineOf(name)));
      }
    }
    return mark;
  }

  /** Parses the result of {@link #toString}. */
  public static Optional<ArchiveMark> parse(String text) {
    String[] fields = text.strip().split(" ", -1);
    return text.strip().matches("[0-9]+ [0-9]+")
        ? Optional.of(new ArchiveMark(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
        : Optional.empty();
  }

  public ArchiveMark min(ArchiveMark other) {
    return new ArchiveMark(Math.min(segment, other.segment), Math.min(timeline, other.timeline));
  }

  /** Returns whether a segment or a history file is at or after this mark. */
  public boolean includes(String name, Wal wal) {
    return Wal.isHistory(name) ? Wal.timelineOf(name) >= timeline : wal.segmentOf(name) >= segment;
  }

  @Override
  public String toString() {
    return segment + " " + timeline;
  }
}
