package io.baton.run.postgres.decision;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The local WAL that the primary's history lacks, and that a rewind therefore discards.
 *
 * @param starts by timeline, the offset at which that WAL begins
 */
public record DiscardedWal(NavigableMap<Long, Long> starts, Wal wal) {
  public static DiscardedWal of(LocalTimelines local, PrimaryState primary) {
    NavigableMap<Long, Long> starts = new TreeMap<>();
    TimelineHistory own = local.history();
    for (long timeline : own.ends().headMap(local.walTimeline(), true).keySet()) {
      long start = Math.max(own.beginOf(timeline), primary.history().endOf(timeline));
      // The newest history file may be the primary's, which ends the timeline before its WAL does.
      boolean continues = timeline == local.walTimeline() || start < own.endOf(timeline);
      if (continues && start != Long.MAX_VALUE) {
        starts.put(timeline, start);
      }
    }
    return new DiscardedWal(Collections.unmodifiableNavigableMap(starts), primary.wal());
  }

  /** Returns the offset up to which both have the same WAL, or 0 if that is unknown. */
  public long fork() {
    return starts.isEmpty() ? 0 : starts.firstEntry().getValue();
  }

  /** Returns whether a file of {@code pg_wal} may have a part of this WAL. */
  public boolean isIn(String name) {
    if (!Wal.isSegment(name)) {
      return false;
    }
    Long start = starts.isEmpty() ? Long.valueOf(0) : starts.get(Wal.timelineOf(name));
    return start != null && wal.segmentOf(name) >= wal.segmentAt(start);
  }

  /** Returns a shell script that prints the records, if it is in the directory of the segments. */
  public String script(String waldump) {
    StringBuilder text =
        new StringBuilder(
            "# Prints the WAL that a rewind has discarded. Each timeline ends with an error.\n");
    starts.forEach((timeline, start) ->
        text.append(
            "'%s' -p \"$(dirname \"$0\")\" -t %d -s %X/%X \"$@\"\n"
                .formatted(
                    waldump.replace("'", "'\\''"), timeline, start >>> 32, start & 0xFFFFFFFFL)));
    return text.toString();
  }
}
