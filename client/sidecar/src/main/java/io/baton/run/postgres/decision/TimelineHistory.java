package io.baton.run.postgres.decision;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A timeline and its ancestors.
 *
 * @param ends the offset at which each of them ends. The newest has no end
 */
public record TimelineHistory(NavigableMap<Long, Long> ends) {
  /** Parses the history file of a timeline. The first timeline has none, so its text is empty. */
  public static TimelineHistory parse(long timeline, String file) {
    NavigableMap<Long, Long> ends = new TreeMap<>(Map.of(timeline, Long.MAX_VALUE));
    for (String line : file.lines().toList()) {
      String[] fields = line.strip().split("\\s+", -1);
      if (fields.length > 1
          && fields[0].matches("[0-9]+")
          && fields[1].matches("[0-9A-F]+/[0-9A-F]+")) {
        ends.put(Long.parseLong(fields[0]), Wal.parseLsn(fields[1]));
      }
    }
    return new TimelineHistory(Collections.unmodifiableNavigableMap(ends));
  }

  public long newest() {
    return ends.lastKey();
  }

  public boolean contains(long timeline) {
    return ends.containsKey(timeline);
  }

  /** Returns where the timeline ends, or -1 if it is not in this history. */
  public long endOf(long timeline) {
    return ends.getOrDefault(timeline, -1L);
  }

  /** Returns where the timeline begins, or 0 if no ancestor is known. */
  public long beginOf(long timeline) {
    Map.Entry<Long, Long> parent = ends.lowerEntry(timeline);
    return parent == null ? 0 : parent.getValue();
  }

  /** Returns the file from which recovery reads a segment: that of the last timeline within it. */
  public String fileOf(long segment, Wal wal) {
    for (long timeline : ends.descendingKeySet()) {
      if (wal.segmentAt(beginOf(timeline)) <= segment) {
        return wal.segmentName(timeline, segment);
      }
    }
    throw new IllegalArgumentException("negative segment number " + segment);
  }

  /**
   * Returns the segments in which more than one timeline begins after an offset. PostgreSQL streams
   * the end of a timeline from the next one's file, which the second promotion has renamed.
   */
  public List<Long> unstreamableSegments(long offset, Wal wal) {
    List<Long> begins =
        ends.headMap(newest()).values().stream()
            .filter(end -> end > offset)
            .map(wal::segmentAt)
            .toList();
    return begins.stream()
        .filter(each -> Collections.frequency(begins, each) > 1)
        .distinct()
        .toList();
  }

  /** Returns whether recovery along this history reads the file. */
  public boolean needs(String name, Wal wal) {
    return Wal.isHistory(name)
        ? contains(Wal.timelineOf(name))
        : Wal.isSegment(name) && fileOf(wal.segmentOf(name), wal).equals(name);
  }
}
