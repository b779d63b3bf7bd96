package io.baton.run.postgres.decision;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Identifies the timelines of a copy. Two members that are promoted without knowing of each other
 * choose the same timeline number. Neither replication nor {@code pg_rewind} notices that, and both
 * would corrupt the data. So each promotion adds an entry, which replicas copy from their primary.
 *
 * @param entries each has the form {@code TIMELINE:RANDOM}
 */
public record Promotions(List<String> entries) {
  /** Parses the result of {@link #toString}. */
  public static Promotions parse(String text) {
    return new Promotions(
        Arrays.stream(text.strip().split("\\s+", -1))
            .filter(entry -> entry.matches("[0-9]+:.+"))
            .toList());
  }

  /** Removes the entries of later timelines, which this copy has not reached. */
  public Promotions upTo(long timeline) {
    return new Promotions(entries.stream().filter(entry -> timelineOf(entry) <= timeline).toList());
  }

  /** Returns a copy whose last entry is a new one for the timeline. */
  public Promotions with(long timeline, String random) {
    List<String> all = new ArrayList<>(upTo(timeline - 1).entries);
    all.add(timeline + ":" + random);
    return new Promotions(List.copyOf(all));
  }

  /** Returns the first timeline number that both know, but from different promotions. */
  public OptionalLong firstCollision(Promotions other) {
    return entries.stream()
        .filter(entry -> !other.entries.contains(entry))
        .mapToLong(Promotions::timelineOf)
        .filter(timeline -> other.entries.stream().anyMatch(each -> timelineOf(each) == timeline))
        .min();
  }

  private static long timelineOf(String entry) {
    return Long.parseLong(entry.substring(0, entry.indexOf(':')));
  }

  @Override
  public String toString() {
    return String.join(" ", entries);
  }
}
