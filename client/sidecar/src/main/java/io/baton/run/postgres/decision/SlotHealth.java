package io.baton.run.postgres.decision;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges a server's slots from a series of samples. That a slot is unused is no problem in itself,
 * because a backup may run only once a night.
 */
public final class SlotHealth {
  /** How long a consumer may take to reconnect. Barman's cron job tries once a minute. */
  public static final Duration RECONNECT = Duration.ofSeconds(90);

  /** Longer than the pause between two nightly runs, even on the day on which summer time ends. */
  private static final Duration STALL = Duration.ofHours(26);

  /** Less WAL than this is not what fills a disk. */
  private static final long NEGLIGIBLE_BYTES = 1L << 30;

  /**
   * What the slots are measured against.
   *
   * @param serverBytes {@code max_slot_wal_keep_size}, which is negative unless the user has set it
   * @param memberBytes the recipe's limit for its own slots, which applies otherwise
   * @param freeBytes the free space for WAL
   * @param freezeAge {@code autovacuum_freeze_max_age}
   */
  public record Limits(
      long serverBytes, long memberBytes, long freeBytes, long segmentBytes, long freezeAge) {
    /** Returns whether to drop a slot. A member that catches up keeps it while there is room. */
    public boolean isExceededBy(SlotState slot) {
      return slot.isBatons()
          && serverBytes < 0
          && slot.retainedBytes() > memberBytes
          && (!slot.isActive() || slot.retainedBytes() > freeBytes);
    }
  }

  private record Unchanged(long value, long sinceMillis) {}

  private Map<String, Unchanged> previous = Map.of();
  private Map<String, Unchanged> current = new HashMap<>();

  /** Takes the next sample, and returns at most one warning for each slot. */
  public List<String> warnings(List<SlotState> slots, Limits limits, long nowMillis) {
    previous = current;
    current = new HashMap<>();
    List<String> warnings = new ArrayList<>();
    for (SlotState slot : slots) {
      String warning = slot.name().equals(SlotNames.ARCHIVE) ? "" : judge(slot, limits, nowMillis);
      if (!warning.isEmpty()) {
        warnings.add(slot.use() == SlotState.Use.LOST ? 0 : warnings.size(), warning);
      }
    }
    return warnings;
  }

  private String judge(SlotState slot, Limits limits, long nowMillis) {
    String name = slot.name();
    boolean lost = slot.use() == SlotState.Use.LOST;
    // pg_receivewal confirms only whole segments.
    boolean stalled =
        slot.retainedBytes() >= 2 * limits.segmentBytes()
            && lasts("wal " + name, slot.position(), STALL, nowMillis);
    boolean blocksVacuum =
        slot.xmin() != 0
            && slot.xminAge() > 0
            && (slot.isActive()
                ? lasts("used " + name, slot.xmin(), STALL, nowMillis)
                : lasts("unused " + name, slot.xmin(), RECONNECT, nowMillis));
    boolean isServers = limits.serverBytes() >= 0;
    long limit =
        isServers ? limits.serverBytes() : slot.isBatons() ? limits.memberBytes() : Long.MAX_VALUE;
    String setting = isServers ? "max_slot_wal_keep_size" : ServerSettings.MEMBER_WAL;
    String remedy =
        slot.isActive()
            ? "check its consumer for a long transaction or an error"
            : slot.isBatons()
                ? "start its member, or run baton forget"
                : "start its consumer, or drop the slot with pg_drop_replication_slot";

    if (lost && !slot.isBatons()) {
      return "the slot %s is lost; drop it, and set up its consumer again from a new copy"
          .formatted(name);
    } else if (lost || slot.retainedBytes() > Math.max(limit / 4 * 3, limits.segmentBytes())) {
      return "the WAL for %s %s removed, which can force a new %s; raise %s"
          .formatted(
              name,
              lost ? "has been" : "will soon be",
              slot.isBatons() ? "clone" : "copy",
              setting);
    } else if (blocksVacuum || slot.xminAge() > limits.freezeAge()) {
      return "the slot %s keeps VACUUM from removing rows; %s".formatted(name, remedy);
    } else if (slot.retainedBytes() > Math.max(limits.freeBytes(), NEGLIGIBLE_BYTES)) {
      return "the slot %s retains more WAL than the disk has free space; %s"
          .formatted(name, remedy);
    }
    return stalled && !slot.isBatons()
        ? "the slot %s has not advanced for a day, and retains WAL; %s".formatted(name, remedy)
        : "";
  }

  /** Returns whether each sample of that period has asked about the same value. */
  private boolean lasts(String key, long value, Duration period, long nowMillis) {
    Unchanged old = previous.get(key);
    Unchanged known = old != null && old.value() == value ? old : new Unchanged(value, nowMillis);
    current.put(key, known);
    return nowMillis - known.sinceMillis() >= period.toMillis();
  }
}
