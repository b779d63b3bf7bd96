package io.baton.run.postgres;

import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.SlotPlan;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.io.Views;
import io.baton.run.postgres.slots.SlotWatch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a copy of the primary's physical slots on a standby, so that a backup or a foreign standby
 * continues after a promotion. It carries out a {@link SlotPlan}.
 */
record SlotCopies(Node node) {
  // The state files with the two parts of the plan's memory.
  private static final String SHARED = SlotWatch.SHARED;
  private static final String OF_FORMER_PRIMARY = "former-slots";

  private static final String FOREIGN_SLOTS =
      """
      SELECT slot_name, CASE WHEN wal_status <> 'lost' THEN restart_lsn - '0/0' END, active,
          xmin IS NOT NULL OR catalog_xmin IS NOT NULL
        FROM %s WHERE slot_type = 'physical' AND NOT temporary AND NOT starts_with(slot_name, '%s')\
      """
          .formatted(Views.SLOTS, SlotNames.PREFIX);

  /** Notes the slots of a stopped server that last ran as a primary. */
  static void noteFormerPrimary(DataDirectory data) throws IOException {
    StateFiles.writeLines(
        data.state(OF_FORMER_PRIMARY), StateFiles.list(data.resolve("pg_replslot")));
  }

  /** Brings the copies up to date. Throws only if the slots cannot be read. */
  void update(PrimaryServer primary) throws IOException, InterruptedException {
    SlotPlan plan =
        SlotPlan.of(
            new SlotPlan.Memory(read(SHARED), read(OF_FORMER_PRIMARY)),
            parse(node.server.rows(FOREIGN_SLOTS)),
            parse(primary.query(FOREIGN_SLOTS)),
            names(primary.published(SHARED)),
            oldestOffset());
    String warning = plan.warning();
    try {
      StateFiles.writeLines(node.data.state(SHARED), plan.memory().shared());
      StateFiles.writeLines(node.data.state(OF_FORMER_PRIMARY), plan.memory().ofFormerPrimary());
      apply(plan, primary);
    } catch (IOException e) {
      warning = "the primary's replication slots cannot be copied: " + e.getMessage();
    }
    Notice.SLOTS.write(node.data.state(), warning);
  }

  /** A promotion may begin at any moment, so each statement checks the server's role. */
  private void apply(SlotPlan plan, PrimaryServer primary)
      throws IOException, InterruptedException {
    for (String name : plan.drop()) {
      node.server.execute(
          "SELECT pg_drop_replication_slot(slot_name) %s AND pg_is_in_recovery()"
              .formatted(unused(name)));
    }
    for (SlotPlan.Slot slot : plan.advanceHere()) {
      node.server.execute(
          """
          SELECT pg_create_physical_replication_slot('%s', %s)
            WHERE NOT EXISTS (SELECT FROM %s WHERE slot_name = '%1$s') \\; %4$s\
          """
              .formatted(
                  slot.name(),
                  slot.offset() != 0,
                  Views.SLOTS,
                  advance(slot, "pg_last_wal_replay_lsn()") + " AND pg_is_in_recovery()"));
    }
    for (SlotPlan.Slot slot : plan.advanceThere()) {
      var _ = primary.query(advance(slot, "pg_current_wal_flush_lsn()"));
    }
  }

  private static String unused(String name) {
    return "FROM %s WHERE slot_name = '%s' AND NOT active".formatted(Views.SLOTS, name);
  }

  private static String advance(SlotPlan.Slot target, String end) {
    String offset = "'0/0'::pg_lsn + " + target.offset();
    return "SELECT pg_replication_slot_advance(slot_name, %s) %s AND restart_lsn < least(%1$s, %3$s)"
        .formatted(offset, unused(target.name()), end);
  }

  private long oldestOffset() throws IOException, InterruptedException {
    Wal wal =
        new Wal(node.server.row("SELECT (pg_control_init()).bytes_per_wal_segment").number(0));
    return wal.segmentBytes()
        * StateFiles.list(node.data.wal()).stream()
            .filter(Wal::isSegment)
            .mapToLong(wal::segmentOf)
            .min()
            .orElse(0);
  }

  private static Map<String, SlotPlan.Slot> parse(List<Psql.Row> rows) {
    Map<String, SlotPlan.Slot> slots = new TreeMap<>();
    for (Psql.Row row : rows) {
      slots.put(
          row.text(0), new SlotPlan.Slot(row.text(0), row.number(1), row.flag(2), row.flag(3)));
    }
    return slots;
  }

  private Set<String> read(String file) throws IOException {
    return names(StateFiles.read(node.data.state(file)));
  }

  private static Set<String> names(String text) {
    return text.lines().filter(line -> !line.isEmpty()).collect(Collectors.toSet());
  }
}
