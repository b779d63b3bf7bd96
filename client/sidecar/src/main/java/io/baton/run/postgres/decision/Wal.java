package io.baton.run.postgres.decision;

import java.util.Locale;

/**
 * Converts between WAL offsets, segment numbers and the names of the files in {@code pg_wal}.
 *
 * @param segmentBytes the size of a segment, which {@code initdb} has chosen
 */
public record Wal(long segmentBytes) {
  /** Matches the name of a segment. */
  public static final String SEGMENT_NAME = "[0-9A-F]{24}";

  /** Matches every file that PostgreSQL archives, such as a partial segment or a history file. */
  public static final String ARCHIVED_NAME =
      "[0-9A-F]{8}\\.history|[0-9A-F]{24}(\\.partial|\\.[0-9A-F]{8}\\.backup)?";

  /** The smallest page size that PostgreSQL can be built with. Every page size is a multiple. */
  private static final long MIN_PAGE_BYTES = 1024;

  /** Parses a location such as {@code 0/3000060}. */
  public static long parseLsn(String lsn) {
    int slash = lsn.indexOf('/');
    return (Long.parseLong(lsn.substring(0, slash), 16) << 32)
        + Long.parseLong(lsn.substring(slash + 1), 16);
  }

  /**
   * Returns whether a flushed or received offset is certainly the end of a record. PostgreSQL stops
   * within a record only at the end of a page.
   */
  public static boolean endsRecord(long offset) {
    return offset % MIN_PAGE_BYTES != 0;
  }

  public static boolean isSegment(String name) {
    return name.matches(SEGMENT_NAME);
  }

  public static boolean isHistory(String name) {
    return name.matches("[0-9A-F]{8}\\.history");
  }

  /** Returns the timeline of any file that matches {@link #ARCHIVED_NAME}. */
  public static long timelineOf(String name) {
    return Long.parseLong(name.substring(0, 8), 16);
  }

  public static String historyName(long timeline) {
    return String.format(Locale.ROOT, "%08X.history", timeline);
  }

  /** Returns the number of the segment that contains the offset. */
  public long segmentAt(long offset) {
    return offset / segmentBytes;
  }

  /** Returns the number of the segment with this name. */
  public long segmentOf(String name) {
    return Long.parseLong(name.substring(8, 16), 16) * segmentsPerId()
        + Long.parseLong(name.substring(16, 24), 16);
  }

  public String segmentName(long timeline, long segment) {
    return String.format(
        Locale.ROOT,
        "%08X%08X%08X",
        timeline,
        segment / segmentsPerId(),
        segment % segmentsPerId());
  }

  private long segmentsPerId() {
    return (1L << 32) / segmentBytes;
  }
}
