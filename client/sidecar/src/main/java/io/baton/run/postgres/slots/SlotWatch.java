package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.InheritedSlot;
import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.decision.SlotHealth;
import io.baton.run.postgres.decision.SlotState;
import io.baton.run.postgres.decision.SubscriptionHealth;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Sql;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches all slots and subscriptions of the local server, and limits the WAL that the recipe's own
 * slots retain. PostgreSQL's limit for that would apply to other programs' slots too.
 *
 * <p>One thread calls {@link #examine}, and another {@link #follow}, which can wait for the
 * primary.
 */
public final class SlotWatch {
  /** The state file with the slots that stand for the same consumer as the primary's. */
  public static final String SHARED = "shared-slots";

  /** The state file with the {@link InheritedSlot}s. */
  private static final String INHERITED = "inherited-slots";

  /** The status has room for only a few warnings. */
  private static final int MAX_WARNINGS = 3;

  private static final String LIMITS =
      """
      SELECT pg_size_bytes(current_setting('max_slot_wal_keep_size')),
        pg_size_bytes(coalesce(size, '%s')), size IS NULL,
        pg_size_bytes(current_setting('wal_segment_size')), current_setting('autovacuum_freeze_max_age'),
        current_setting('server_version_num')::int / 10000,
        CASE WHEN NOT pg_is_in_recovery() THEN pg_walfile_name(pg_current_wal_lsn() + 1) END
      FROM substring(coalesce(current_setting('%s', true), '%1$s'), '^[0-9]{1,6} ?[MGT]B$') AS size\
      """
          .formatted(ServerSettings.MEMBER_WAL_DEFAULT, ServerSettings.MEMBER_WAL);

  /** Brings a standby's copies of the primary's slots up to date. */
  public interface Copier {
    void copy() throws IOException, InterruptedException;
  }

  private final Path state;
  private final Sql local;
  private final Consumer<String> log;
  private final Leftovers leftovers;
  private final SlotHealth slotHealth = new SlotHealth();
  private final SubscriptionHealth subscriptionHealth = new SubscriptionHealth();
  private final Deadline start = Deadline.now();

  /** The timeline on which this server is the primary, or 0, and since when. */
  private long ownTimeline;

  private Deadline promotedAt = start;

  /**
   * Creates the watch.
   *
   * @param state the recipe's directory within the data directory
   */
  public SlotWatch(Path state, Sql local, Consumer<String> log) {
    this.state = state;
    this.local = local;
    this.log = log;
    leftovers = new Leftovers(state, local, log);
  }

  /**
   * Does a standby's work with the slots of its primary.
   *
   * @param ownSlot this member's slot on the primary
   */
  public void follow(Sql primary, String ownSlot, Copier copier)
      throws IOException, InterruptedException {
    leftovers.remove(primary, ownSlot);
    String digest = SlotHandover.digest(primary);
    long timeline =
        Wal.timelineOf(
            primary.rows("SELECT pg_walfile_name(pg_current_wal_lsn() + 1)").get(0).text(0));
    Map<String, SlotState> slots = Slots.read(primary);
    copier.copy();
    // The first copy of a table makes a new slot at each attempt.
    StateFiles.writeLines(
        state.resolve(INHERITED),
        slots.values().stream()
            .filter(slot -> !slot.isBatons() && !slot.name().matches("pg_[0-9]+_sync_[0-9_]+"))
            .map(slot ->
                new InheritedSlot(
                    slot.name(), slot.use() == SlotState.Use.STREAMING, timeline, slot.position()))
            .toList());
    SlotHandover.confirm(primary, digest);
  }

  /**
   * Samples the local server, and updates {@link Notice#CONSUMERS}.
   *
   * @param mayReadCatalogs if false, it only limits the WAL, and the previous warnings remain
   */
  public void examine(boolean mayReadCatalogs) throws IOException, InterruptedException {
    Psql.Row row = local.rows(LIMITS).get(0);
    Path walDirectory = state.resolveSibling("pg_wal");
    SlotHealth.Limits limits =
        new SlotHealth.Limits(
            row.number(0),
            row.number(1),
            walDirectory.toFile().getUsableSpace(),
            row.number(3),
            row.number(4));
    long timeline = row.text(6).isEmpty() ? 0 : Wal.timelineOf(row.text(6));
    if (timeline != ownTimeline) {
      ownTimeline = timeline;
      promotedAt = Deadline.now();
    }
    Map<String, SlotState> slots = Slots.read(local);
    for (SlotState slot : List.copyOf(slots.values())) {
      if (limits.isExceededBy(slot)) {
        dropOwn(slot);
        slots.remove(slot.name());
      }
    }
    if (!mayReadCatalogs) {
      return;
    }
    List<String> warnings = new ArrayList<>();
    List<SubscriptionHealth.Sample> subscriptions = List.of();
    if (timeline == 0) {
      // The primary reports the originals.
      StateFiles.readLines(state.resolve(SHARED)).forEach(slots::remove);
    } else {
      String history = StateFiles.read(walDirectory.resolve(Wal.historyName(timeline)));
      warnings.addAll(
          inherited(slots, TimelineHistory.parse(timeline, history), new Wal(row.number(3))));
      leftovers.remove(local, "");
      subscriptions = Subscriptions.read(local, row.number(5));
    }
    warnings.addAll(slotHealth.warnings(List.copyOf(slots.values()), limits, start.millisSince()));
    warnings.addAll(subscriptionHealth.warnings(subscriptions, start.millisSince()));
    if (row.flag(2)) {
      warnings.add(ServerSettings.MEMBER_WAL + " is ignored; give it a size such as 8GB");
    }
    int more = warnings.size() - MAX_WARNINGS;
    Notice.CONSUMERS.write(
        state,
        more > 0
            ? String.join("; ", warnings.subList(0, MAX_WARNINGS)) + "; and " + more + " more"
            : String.join("; ", warnings));
  }

  private void dropOwn(SlotState slot) throws IOException, InterruptedException {
    local.execute("SELECT pg_terminate_backend(active_pid, 2000) " + Slots.named(slot.name()));
    Slots.drop(local, slot.name());
    log.accept(
        "Dropped the slot %s, because its %d MB of WAL exceed %s"
            .formatted(slot.name(), slot.retainedBytes() >> 20, ServerSettings.MEMBER_WAL));
  }

  private List<String> inherited(Map<String, SlotState> slots, TimelineHistory history, Wal wal)
      throws IOException {
    boolean isOverdue = promotedAt.millisSince() >= SlotHealth.RECONNECT.toMillis();
    List<InheritedSlot> watched =
        StateFiles.readLines(state.resolve(INHERITED)).stream()
            .map(InheritedSlot::parse)
            .flatMap(Optional::stream)
            .flatMap(slot -> slot.after(slots.get(slot.name()), history, wal).stream())
            .toList();
    StateFiles.writeLines(state.resolve(INHERITED), watched);
    return watched.stream()
        .map(slot -> slot.warning(slots.get(slot.name()), history, wal, isOverdue))
        .filter(warning -> !warning.isEmpty())
        .toList();
  }
}
