package io.baton.run.postgres.decision;

import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The timelines of the local copy, and how they relate to a primary's.
 *
 * @param walTimeline the newest timeline that has local WAL
 * @param history that of the newest timeline that has a history file
 */
public record LocalTimelines(long walTimeline, TimelineHistory history, Promotions promotions) {
  /** Returns whether the local WAL up to the offset has anything that the primary lacks. */
  public boolean hasDiverged(long offset, PrimaryState primary) {
    return !primary.history().contains(history.newest()) || hasDivergedWal(offset, primary);
  }

  /**
   * Like {@link #hasDiverged}, for a standby that is connected to the primary. It fetches all of
   * the primary's history files in turn, so the newest one can be that of an abandoned timeline.
   */
  public boolean hasDivergedWal(long offset, PrimaryState primary) {
    return offset > primary.history().endOf(walTimeline);
  }

  /**
   * Returns the first timeline number that means different timelines here and on the primary. The
   * history files also reveal promotions that Baton has not recorded, unless both began at the same
   * offset.
   */
  public OptionalLong firstCollision(PrimaryState primary) {
    TimelineHistory other = primary.history();
    LongStream differentBegins =
        history.ends().keySet().stream()
            .mapToLong(Long::longValue)
            .filter(timeline -> history.beginOf(timeline) != 0 && other.beginOf(timeline) != 0)
            .filter(other::contains)
            .filter(timeline -> history.beginOf(timeline) != other.beginOf(timeline));
    return LongStream.concat(
            differentBegins,
            promotions.upTo(history.newest()).firstCollision(primary.promotions()).stream())
        .min();
  }

  /**
   * Returns whether a local file may go to the group's archive. A file of an abandoned timeline may
   * not: a restore could follow that timeline, and its number may be used again.
   */
  public boolean mayArchive(String name, PrimaryState primary) {
    long timeline = Wal.timelineOf(name);
    return primary.history().contains(timeline)
        && timeline < firstCollision(primary).orElse(Long.MAX_VALUE);
  }
}
